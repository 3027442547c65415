package dev.inorder.system.crash;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.event.Limits;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.fixtures.TestSize;
import dev.inorder.fixtures.kafka.KafkaBroker;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * A backlog of the largest events, larger than the heap, drains. A service that runs out of memory
 * exits. {@code -Dinorder.backlog=5000} changes the number of events.
 */
@Tag("proof")
class LargeBacklogIT extends StackTest {
  /** 1,200 events exceed the heap as bytes, and 600 as strings. */
  private static final int EVENTS = Integer.getInteger("inorder.backlog", TestSize.of(1_200, 600));

  private static final int FLOWS = 20;

  /** One character beyond Latin-1 doubles the size of a Java string. */
  private static final String TEXT = "€" + "x".repeat(Limits.TYPED_EVENT_BYTES - 120);

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void drainsFromPostgresOverHttp() throws IOException {
    commitBacklog(settings(Engine.POSTGRES));
    stack.start(Service.RELAY);
    awaitDrained();
  }

  /** Compressed, a single fetch can hold hundreds of these events. */
  @Test
  void drainsFromSqliteOverKafka() throws IOException {

    var client = Files.writeString(folder.resolve("kafka.properties"), "compression.type=gzip");
    commitBacklog(settings(Engine.SQLITE));
    try (var broker = KafkaBroker.begin()) {
      stack.start(
          Service.RELAY,
          Map.of(
              "RELAY_TRANSPORT",
              "kafka",
              "RELAY_KAFKA",
              broker.address(),
              "RELAY_KAFKA_PROPERTIES",
              client.toString()));
      awaitDrained();
      stack.close();
    }
  }

  @Test
  void largestBatchFitsTheHeapWhileARelayClaims() throws IOException {
    var settings = settings(Engine.SQLITE);
    stack.start(Service.PRODUCER, settings);
    stack.start(Service.CONSUMER, settings);
    stack.start(Service.RELAY);
    for (int first = 0; first < 3 * 64; first += 64) {
      var batch =
          IntStream.range(first, first + 64)
              .mapToObj(i -> "{\"flow_id\":\"f0\"," + members(i, TEXT) + "}")
              .collect(joining(",", "{\"advances\":[", "]}"));
      assertThat(producer().post("/flows/advance", batch).body().findValuesAsText("status"))
          .hasSize(64)
          .containsOnly("201");
    }
  }

  /** Hashing and parsing need the optimising compiler. */
  @Override
  public Surroundings surroundings() {
    return Surroundings.closed(HOME, folder);
  }

  private Map<String, String> settings(Engine engine) throws IOException {
    var types = Files.createDirectory(folder.resolve("flows"));
    Files.writeString(types.resolve("blob.yaml"), "type: blob");
    Map<String, String> settings = new HashMap<>();
    for (var prefix : List.of("PRODUCER_", "CONSUMER_")) {
      settings.put(prefix + "FLOWS", types.toString());
      if (engine == Engine.POSTGRES) {
        settings.put(prefix + "DB", PostgresServer.newPlace());
      }
    }
    return settings;
  }

  private void commitBacklog(Map<String, String> settings) {
    stack.start(Service.PRODUCER, settings);
    stack.start(Service.CONSUMER, settings);
    var producer = producer();
    for (int i = 0; i < EVENTS; i++) {
      var reply = producer.post("/flows/f" + i % FLOWS + "/advance", "{" + members(i, TEXT) + "}");
      assertThat(reply.status()).isEqualTo(201);
    }
    assertReusedIdsConflict();
  }

  /** A small request that names up to 250 MiB of recorded events. */
  private void assertReusedIdsConflict() {
    int reused = Math.min(EVENTS, Limits.BATCH_EVENTS);
    var batch =
        IntStream.range(0, reused)
            .mapToObj(i -> "{\"flow_id\":\"f0\"," + members(i, "") + "}")
            .collect(joining(",", "{\"advances\":[", "]}"));
    assertThat(producer().post("/flows/advance", batch).body().path("results"))
        .hasSize(reused)
        .allMatch(result -> result.path("status").asInt() == 409);
  }

  private static String members(int event, String text) {
    return "\"event_id\":\"e%d\",\"kind\":\"blob.put\",\"payload\":{\"text\":\"%s\"}"
        .formatted(event, text);
  }

  private void awaitDrained() {
    await()
        .atMost(Duration.ofMinutes(10))
        .pollInterval(Duration.ofMillis(250))
        .until(() -> {
          assertThat(Service.values())
              .as("%s", log)
              .allMatch(each -> stack.process(each).isAlive());
          return producer().get("/flows").body().findValues("applied").stream()
                  .mapToInt(JsonNode::asInt)
                  .sum()
              == EVENTS;
        });
  }
}
