package dev.inorder.producer.append;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.event.StoredBody;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.producer.RunningProducer;
import dev.inorder.producer.append.AppendFixture.Call;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Without a relay an event has no pending row, but it is unaccepted, and a later relay gets it. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class RelayAddedLaterTest {
  private static final Call A = Call.of("A", "log.line");
  private static final String COUNTS =
      "SELECT format('%s unaccepted, %s unsent, %s pending', (SELECT count(*) FROM outbox WHERE accepted = 0), (SELECT count(*) FROM unsent), count(*)) FROM outbox_pending";

  private final AppendFixture fixture;
  private final RunningProducer withRelay;
  private final List<String> delivered = new ArrayList<>();

  RelayAddedLaterTest(@TempDir Path folder) throws SQLException {
    fixture = new AppendFixture(folder, PostgresServer.newPlace(), "off");
    withRelay = RunningProducer.in(folder, Map.of("PRODUCER_DB", fixture.url));
    fixture.bySql(A.id("first"));
  }

  @AfterEach
  void close() throws SQLException {
    withRelay.close();
    fixture.close();
  }

  @Test
  void noWayOfAppendingLeavesAPendingRow() throws SQLException {
    fixture.bySql(A);
    fixture.byHttp(A);
    assertThat(fixture.column(COUNTS)).containsExactly("3 unaccepted, 3 unsent, 0 pending");
    assertThat(fixture.producer.get("/outbox?accepted=false").json().path("items")).hasSize(3);

    assertThat(fixture.column("SELECT erase('A')")).containsExactly("4");
    assertThat(fixture.column("SELECT seq FROM outbox_pending")).isEmpty();
  }

  @Test
  void relayWaitsForAnOpenAppendAndGetsThatOfAnOldSnapshot() throws SQLException {
    var old = fixture.begin(fixture.url, Connection.TRANSACTION_REPEATABLE_READ);
    AppendFixture.column(old, "SELECT 1");
    var open = fixture.begin();
    fixture.bySql(open, Call.of("B", "log.line"));

    deliver();
    assertThat(fixture.bySql(A)).isEqualTo("2");
    deliver();
    assertThat(delivered).isEmpty();
    assertThat(withRelay.get("/flows/A/explain").json().toString())
        .contains("waits for the transactions", "pg_stat_activity")
        .doesNotContain("Fix the consumer");
    assertThat(
            withRelay
                .post(
                    "/outbox/receipts",
                    "{\"receipts\":[{\"event_id\":\"first\",\"result\":\"returned\"}]}")
                .status())
        .isEqualTo(503);

    open.commit();
    awaitDelivered(3);
    assertThat(fixture.bySql(old, Call.of("C", "log.line"))).isEqualTo("1");
    old.commit();
    awaitDelivered(4);

    assertThat(delivered).containsOnly("A1", "A2", "B1", "C1").containsSubsequence("A1", "A2");
    assertThat(fixture.column(COUNTS)).containsExactly("0 unaccepted, 0 unsent, 0 pending");
  }

  @Test
  void severalPagesAreQueuedInOrderAlsoAfterARestoreOnAnotherServer() throws SQLException {
    fixture.column(
        "SELECT count(append_validated('F' || n / 3, 'log.line', '{}', NULL, NULL, 1, NULL, '')) FROM generate_series(1, 10100) AS n");
    fixture.column("UPDATE outbox_unqueued SET is_closed = true, writers_below = '999999999999'");
    fixture.bySql(A);

    awaitDelivered(10_102);

    assertThat(Set.copyOf(delivered)).hasSize(10_102);
    assertThat(delivered).containsSubsequence("A1", "A2");
    assertThat(fixture.column(COUNTS)).containsExactly("0 unaccepted, 0 unsent, 0 pending");
  }

  @Test
  void rowsAreLeftOutAgainOnlyADayAfterTheLastRelay() throws SQLException {
    awaitDelivered(1);
    fixture.producer.restart();
    fixture.bySql(A);
    fixture.column("UPDATE outbox_acceptance SET accepted_at = accepted_at - 25 * 3600000");
    fixture.producer.restart();
    fixture.bySql(A);

    assertThat(fixture.column(COUNTS)).containsExactly("2 unaccepted, 2 unsent, 1 pending");
    awaitDelivered(3);
    assertThat(delivered).containsExactly("A1", "A2", "A3");
  }

  private void awaitDelivered(int events) {
    await()
        .untilAsserted(() -> {
          deliver();
          assertThat(delivered).hasSize(events);
        });
  }

  private void deliver() {
    var claim = withRelay.post("/outbox/claims", "{\"max\":1000,\"wait_ms\":0}").json();
    List<String> receipts = new ArrayList<>();
    for (var event : claim.path("events")) {
      var body = StoredBody.parse(event.path("body").asText()).orElseThrow();
      delivered.add(body.flowId().value() + body.seq());
      receipts.add(
          "{\"event_id\":%s,\"digest\":%s,\"result\":\"accepted\"}"
              .formatted(event.path("event_id"), event.path("digest")));
    }
    if (!receipts.isEmpty()) {
      var report = "{\"claim\":%s,\"receipts\":%s}".formatted(claim.path("claim"), receipts);
      assertThat(withRelay.post("/outbox/receipts", report).status()).isEqualTo(200);
    }
  }
}
