package dev.inorder.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.launcher.stack.RunningService;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two producers with flows and events of the same ids, and one consumer. */
@Tag("proof")
@Processes({})
class TwoProducersIT extends StackTest {
  private static final int OTHER_AMOUNT = 5;

  @Test
  void theSecondIsRefusedUntilItIsAddedAndThenKeptApart() {
    stack.startAll();
    var first = Step.of("A", AMOUNT).getFirst();
    assertThat(advance(first).status()).isEqualTo(201);
    await().until(() -> consumer().get("/projection/A").status() == 200);
    try (var producer = start(Service.PRODUCER, Map.of("PRODUCER_DB", folder + "/other.db"));
        var relay = start(Service.RELAY, between(producer))) {
      var second = new Client(producer.url());
      var same = Step.of("A", OTHER_AMOUNT).getFirst();
      assertThat(second.post(same.advancePath(), same.advance()).status()).isEqualTo(201);
      await()
          .untilAsserted(() ->
              assertThat(second.get("/flows/A/explain").body().toString())
                  .contains("is not registered; add it with PUT /sources/"));
      var source = second.get("/epoch").body().path("source").asText();
      assertThat(consumer().put("/sources/" + source, "{}").status()).isEqualTo(200);
      await()
          .until(() -> second.get("/flows/A").body().path("ledgers").path("applied").asInt() == 1);
      assertThat(held("")).isEqualTo(AMOUNT);
      assertThat(held("?source=" + source)).isEqualTo(OTHER_AMOUNT);
      assertThat(relay.isAlive()).isTrue();
    }
  }

  private int held(String source) {
    return consumer().get("/projection/A" + source).body().path("held").asInt();
  }

  private Map<String, String> between(RunningService producer) {
    return Map.of(
        "RELAY_PORT", "0",
        "RELAY_PRODUCER_URL", producer.url().toString(),
        "RELAY_CONSUMER_URL", consumer().url().toString());
  }

  private RunningService start(Service service, Map<String, String> settings) {
    var environment = new HashMap<>(settings);
    environment.putIfAbsent(service.prefix() + "PORT", "0");
    return RunningService.start(
        service, surroundings().with(environment), line -> log.add("second | " + line));
  }
}
