package dev.inorder.producer.timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.inorder.event.Base;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Standing;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.producer.timeout.TimedProducer.Way;
import dev.inorder.storage.service.Migration;
import dev.inorder.storage.service.Storage;
import dev.inorder.storage.sqlite.FrozenFile;
import dev.inorder.storage.sqlite.Restore;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Timeouts after a restore, and after a move to PostgreSQL. */
@Tag("proof")
class RestoredTimeoutTest {
  private static final int APPLICATION_ID = ProducerSchema.SQLITE.applicationId();

  private final Path backup;
  private final TimedProducer producer;

  RestoredTimeoutTest(@TempDir Path folder) {
    this.backup = folder.resolve("backup.db");
    this.producer = new TimedProducer(Way.SQLITE, folder, Map.of());
  }

  @AfterEach
  void stop() {
    producer.close();
  }

  @Test
  void nothingFiresBeforeResumeAndARecoveredTimeoutDoesNotFireAgain() {
    producer.append("reminded", "placed", "paid");
    producer.append("waiting", "placed");
    backUp();
    producer.pass(Duration.ofDays(2));
    producer.awaitNoneRunning();
    var lost = producer.running.get("/outbox?flow_id=reminded").json().at("/items/2/event");

    restore();
    await().until(() -> producer.metric("inorder_timeouts_overdue_seconds") > 0);
    var advance = (ObjectNode) lost.deepCopy();
    recover(advance.put("expected_seq", advance.remove("seq").asLong() - 1));

    assertThat(producer.events("waiting")).containsExactly("placed");
    assertThat(producer.why("waiting"))
        .contains("overdue since 2030-01-01T00:15:00Z. A restored producer");
    producer.running.post("/epoch", "{\"actor\":\"a\",\"reason\":\"r\"}");
    producer.awaitEvents("waiting", "placed", "expired");
    assertThat(producer.events("reminded")).containsExactly("placed", "paid", "reminded");
    assertThat(producer.dueAt("reminded")).isEmpty();
  }

  @Test
  void recoveredEventCountsFromItsFirstCommitAndABaseFromNow() {
    backUp();
    restore();

    recover(advance("A", "A1", "order.placed").put("committed_at", "2029-12-31T23:50:00Z"));
    recover(base("B", "placed"));
    recover(base("C", "paid"));

    assertThat(producer.dueAt("A")).contains(Instant.parse("2030-01-01T00:05:00Z"));
    assertThat(producer.dueAt("B")).contains(Instant.parse("2030-01-01T00:15:00Z"));
    assertThat(producer.dueAt("C")).as("its timeout may have fired").isEmpty();
  }

  @Test
  void newEventCannotBeBackdated() {
    var advance = advance("A", "A1", "order.placed").put("committed_at", "2029-12-31T23:50:00Z");

    var response = producer.running.post("/flows/advance?recovered=true", batch(advance));

    assertThat(response.json().at("/results/0/errors/0/pointer").asText())
        .isEqualTo("/committed_at");
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void dueTimesMoveToPostgres() {
    // PostgreSQL has the real time, and a step back to it would restart the timeout.
    var now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    producer.pass(Duration.between(producer.running.clock.instant(), now));
    producer.append("A", "placed");
    var due = producer.dueAt("A").orElseThrow();
    assertThat(due).isEqualTo(now.plus(Duration.ofMinutes(15)));
    var url = PostgresServer.newPlace();

    producer.running.restart(() -> {
      new Migration(ProducerSchema.SQLITE, ProducerSchema.POSTGRES)
          .run(
              new Storage.LocalFile(producer.running.database()),
              new Storage.Server(url),
              ignored -> {});
      producer.variables.put("PRODUCER_DB", url);
    });

    assertThat(producer.dueAt("A")).contains(due);
    producer.running.column(
        "UPDATE flow SET due_at = extract(epoch FROM now()) * 1000 RETURNING 1");
    producer.awaitEvents("A", "placed", "expired");
  }

  private static ObjectNode advance(String flow, String id, String kind) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("flow_id", flow)
        .put("event_id", id)
        .put("kind", kind);
  }

  private static ObjectNode base(String flow, String state) {
    var event =
        new Base(
                new FlowId(flow),
                Optional.of("order"),
                5,
                new Standing(state, 0),
                History.UNKNOWN,
                false)
            .event();
    return advance(flow, event.eventId().value(), event.kind().value())
        .put("expected_seq", 4)
        .putRawValue("payload", new RawValue(event.data().text()));
  }

  private static String batch(ObjectNode advance) {
    return "{\"advances\":[" + advance + "]}";
  }

  private void recover(ObjectNode advance) {
    var response = producer.running.post("/flows/advance?recovered=true", batch(advance));
    assertThat(response.json().at("/results/0/result").asText())
        .as(response.body())
        .isEqualTo("committed");
  }

  private void backUp() {
    try (var database = FrozenFile.open(producer.running.database(), APPLICATION_ID)) {
      database.copyTo(backup);
    }
  }

  private void restore() {
    var file = producer.running.database();
    producer.running.restart(() -> Restore.one(backup, file, APPLICATION_ID));
  }
}
