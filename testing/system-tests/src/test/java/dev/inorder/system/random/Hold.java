package dev.inorder.system.random;

import dev.inorder.fixtures.FreePort;
import dev.inorder.launcher.client.Client;
import dev.inorder.system.handlers.Receiver;
import java.io.IOException;

/**
 * Keeps a service from deleting what a restore will need, by means of a reader or subscription that
 * makes no progress. It stands for a retention that is longer than the backup is old.
 */
record Hold(Stage stage, Client service, String path, String farewell) {
  static Hold atProducer(Stage stage, Client producer) {
    var path = "/readers/backup";
    stage.post(
        producer, path + "/fetch", "{\"consumer\":\"backup\",\"from\":\"beginning\",\"max\":1}");
    return new Hold(stage, producer, path, Stage.SIGNED_AND_FORCED);
  }

  /** It holds what is applied from now on. */
  static Hold atConsumer(Stage stage, Client consumer) throws IOException {
    var path = "/subscriptions/backup";
    int port = FreePort.find();
    try (var ignored = new Receiver(port, stage.file("refused.log"), _ -> false)) {
      stage.put(consumer, path, "{\"from\":\"now\"," + Receiver.webhook(port) + "}");
      stage.post(consumer, path + "/pause", Stage.SIGNATURE);
    }
    return new Hold(stage, consumer, path, Stage.FORCED);
  }

  void release() {
    stage.delete(service, path, farewell);
  }
}
