package dev.inorder.consumer.program;

import dev.inorder.consumer.InboxLimits;
import dev.inorder.consumer.subscription.WebhookHosts;
import dev.inorder.kit.http.Entrance;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.program.Rehearsal;
import dev.inorder.kit.program.Storage;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What a consumer is for: an event is received, its step is applied, and the result is shown. */
final class ConsumerRehearsal {
  private static final String BATCH =
      """
      {"events":[{"event_id":"E","flow_id":"F","kind":"reserved","payload":{"amount":1},\
      "schema":1,"seq":1}]}\
      """;

  private ConsumerRehearsal() {}

  static void play(Path folder) {
    var settings =
        new ConsumerSettings(
            Entrance.open(Rehearsal.HOST, 0),
            new Storage.LocalFile(folder.resolve("consumer.db")),
            ApplyMode.AUTO,
            Set.of(1),
            InboxLimits.DEFAULT,
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Map.of(),
            List.of(),
            WebhookHosts.LOOPBACK);
    try (var service =
        ConsumerService.start(settings, InstantSource.system(), KitTelemetry.silent())) {
      int port = service.port();
      Rehearsal.require(Rehearsal.post(port, "/inbox/batch", BATCH), "\"result\":\"accepted\"");
      // The apply loop applies it, or this does: the way is the same.
      Rehearsal.post(port, "/projection/F/apply", "{}");
      Rehearsal.require(Rehearsal.get(port, "/projection/F"), "\"last_seq\":1");
      Rehearsal.require(Rehearsal.get(port, "/progress?wait_ms=1000"), "\"seq\":1");
    }
  }
}
