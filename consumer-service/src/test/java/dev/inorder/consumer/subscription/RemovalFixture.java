package dev.inorder.consumer.subscription;

import dev.inorder.consumer.RunningConsumer;
import java.io.IOException;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;

/** A consumer and its replicas, whose files list some subscriptions. */
abstract class RemovalFixture extends SubscriptionFixture {
  static final String FILE = "CONSUMER_SUBSCRIPTIONS";

  void restartWith(String... names) throws IOException {
    settings.put(FILE, file(names));
    restart();
  }

  RunningConsumer replicaWith(String name) throws IOException {
    var other = new HashMap<>(settings);
    other.put(FILE, file(name));
    return RunningConsumer.with(other, InstantSource.system());
  }

  String file(String... names) throws IOException {
    var entries =
        List.of(names).stream().map(name -> name + ": {" + receiver.webhook("") + "}").toList();
    return Files.write(folder.resolve("subscriptions.yaml"), entries).toString();
  }
}
