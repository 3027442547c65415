package dev.inorder.producer.program;

import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.program.Rehearsal;
import dev.inorder.kit.program.Settings;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * What a producer is for: a relay waits, a step is committed, the relay hears of it, claims it, and
 * reports that it is accepted.
 */
final class ProducerRehearsal {
  private static final String STEP =
      """
      {"event_id":"E","expected_seq":0,"kind":"reserved","payload":{"amount":1}}\
      """;
  private static final String CLAIMS = "/outbox/claims";
  private static final String WAITING_CLAIM = "{\"max\":1,\"wait_ms\":1000}";
  private static final String CLAIM = "{\"max\":1,\"wait_ms\":0}";

  private ProducerRehearsal() {}

  static void play(Path folder) {
    var settings =
        ProducerSettings.from(
            new Settings(
                Map.of(
                    "PRODUCER_PORT",
                    "0",
                    "PRODUCER_DB",
                    folder.resolve("producer.db").toString())));
    try (var service =
        ProducerService.start(settings, InstantSource.system(), KitTelemetry.silent())) {
      int port = service.port();
      var relay = CompletableFuture.supplyAsync(() -> Rehearsal.post(port, CLAIMS, WAITING_CLAIM));
      Rehearsal.post(port, "/flows/F/advance", STEP);
      // The claim that waited may or may not have the event already.
      var claims = List.of(relay.join(), Rehearsal.post(port, CLAIMS, CLAIM));
      Rehearsal.post(port, "/outbox/receipts", receipt(claims));
      Rehearsal.require(Rehearsal.get(port, "/flows/F"), "\"accepted\":1");
    }
  }

  private static String receipt(List<String> claims) {
    var claim =
        claims.stream()
            .filter(answer -> answer.contains("\"event_id\":\"E\""))
            .findFirst()
            .orElseThrow(
                () -> new IllegalStateException("the warm-up event is in no claim: " + claims));
    return """
    {"claim":"%s","receipts":[{"event_id":"E","result":"accepted","digest":"%s"}]}\
    """
        .formatted(member("claim", claim), member("digest", claim));
  }

  private static String member(String name, String json) {
    var member = Pattern.compile("\"" + name + "\":\"([^\"]+)\"").matcher(json);
    if (!member.find()) {
      throw new IllegalStateException("no " + name + " in " + json);
    }
    return member.group(1);
  }
}
