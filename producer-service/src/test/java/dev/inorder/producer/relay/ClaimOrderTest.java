package dev.inorder.producer.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.fixtures.Engine;
import dev.inorder.producer.RunningProducer;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Neither a flow that is stuck nor a long one keeps others waiting. The flows here are longer than
 * any that can be committed today, so their steps are written past the producer.
 */
@Timeout(60)
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class ClaimOrderTest {
  private static final String CLAIM = "{\"max\":500,\"wait_ms\":0}";
  private static final String STEP =
      """
      INSERT INTO outbox (event_id, flow_id, seq, body)
      WITH RECURSIVE step (flow, seq) AS (SELECT ?, 1 UNION ALL SELECT flow, seq + 1 FROM step WHERE seq < ?)
      SELECT flow || '-' || seq, flow, seq,
        '{"event_id":"' || flow || '-' || seq || '","flow_id":"' || flow
        || '","kind":"step","payload":{},"schema":1,"seq":' || seq || '}'
      FROM step
      """;

  private final Engine engine;
  private final RunningProducer producer;

  ClaimOrderTest(Engine engine, @TempDir Path folder) {
    this.engine = engine;
    this.producer = RunningProducer.on(engine, folder);
  }

  @AfterEach
  void stop() {
    producer.close();
  }

  @Test
  void healthyFlowsPassThoseThatAreStuckHoweverMuchThoseHave() {
    List<String> flows = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      flows.add("stuck" + i + " 50");
    }
    for (int i = 0; i < 100; i++) {
      flows.add("healthy" + i + " 1");
    }
    write(flows);
    // 2,000 events are ahead, and half of each claim goes forward.
    // On PostgreSQL backoffs end by the server's clock, so retries may take every other claim.
    int claims = engine == Engine.SQLITE ? 8 : 16;
    carry(claims, event -> event.startsWith("healthy") ? "accepted" : stuck(event));
    assertThat(
            producer.column("SELECT DISTINCT accepted FROM outbox WHERE flow_id LIKE 'healthy%'"))
        .containsExactly("1");
  }

  @Test
  void manySmallFlowsPassALongOneThatGoesOnAllTheTime() {
    List<String> flows = new ArrayList<>(List.of("hot 100000"));
    for (int i = 0; i < 1_000; i++) {
      flows.add("small" + i + " 1");
    }
    write(flows);
    // Ten claims to pass the long flow, each with its share of it, and three for the small ones.
    carry(13, ignored -> "accepted");
    assertThat(
            producer.column("SELECT count(*) FROM outbox WHERE accepted = 0 AND flow_id <> 'hot'"))
        .containsExactly("0");
    assertThat(
            producer.column("SELECT count(*) FROM outbox WHERE accepted = 1 AND flow_id = 'hot'"))
        .containsExactly("1300");
  }

  @Test
  void aReportThatComesAfterItsLeaseIsToldSoAndKept() {
    producer.commit("A", 1);
    var late = producer.claim();
    producer.clock.pass(Duration.ofSeconds(10));
    // On PostgreSQL, leases follow the server's clock.
    var present =
        await()
            .atMost(Duration.ofSeconds(50))
            .until(() -> producer.post("/outbox/claims", CLAIM).json(), c -> !ids(c).isEmpty());
    producer.report(late, "A-1 accepted").is(200, reported("stale_lease"));
    producer.report(present.path("claim").asText(), "A-1 duplicate").is(200, reported("kept"));
    assertThat(producer.get("/metrics").body()).contains("inorder_stale_leases_total 1.0");
  }

  @Test
  void afterAnHourOfNothingAStepIsHandedOutAtOnce() {
    producer.claim();
    producer.clock.pass(Duration.ofHours(1));
    producer.commit("A", 1);
    assertThat(ids(producer.post("/outbox/claims", CLAIM).json())).containsExactly("A-1");
  }

  private static String reported(String result) {
    return "{\"result\":\"" + result + "\",\"kept\":1,\"left_out\":[]}";
  }

  /** Carries so many claims, and reports of each event what the function says. */
  private void carry(int claims, Function<String, String> result) {
    for (int i = 0; i < claims; i++) {
      var claim = producer.post("/outbox/claims", CLAIM).json();
      List<String> receipts = new ArrayList<>();
      for (var event : claim.path("events")) {
        receipts.add(
            """
            {"event_id":"%s","result":"%s","digest":"%s"}\
            """
                .formatted(
                    event.path("event_id").asText(),
                    result.apply(event.path("event_id").asText()),
                    event.path("digest").asText()));
      }
      producer.post(
          "/outbox/receipts",
          "{\"claim\":%s,\"receipts\":[%s]}"
              .formatted(claim.path("claim"), String.join(",", receipts)));
    }
  }

  /** A flow can be stuck in each of these ways. */
  private static String stuck(String event) {
    var ways = List.of("id_conflict", "invalid_event", "deferred", "returned");
    return ways.get(event.substring(0, event.indexOf('-')).hashCode() & 3);
  }

  private static List<String> ids(JsonNode claim) {
    return claim.path("events").findValuesAsText("event_id");
  }

  /** Writes flows, each given as its id and its number of steps, while the producer is stopped. */
  private void write(List<String> flows) {
    producer.stop().join();
    try (var connection = DriverManager.getConnection(producer.url());
        var statement = connection.prepareStatement(STEP)) {
      connection.setAutoCommit(false);
      for (var flow : flows) {
        int space = flow.indexOf(' ');
        statement.setString(1, flow.substring(0, space));
        statement.setLong(2, Long.parseLong(flow.substring(space + 1)));
        statement.executeUpdate();
      }
      connection.commit();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
    producer.restart();
  }
}
