package dev.inorder.producer.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.producer.RunningProducer;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.service.Migration;
import dev.inorder.storage.service.Storage;
import dev.inorder.storage.sqlite.FrozenFile;
import dev.inorder.storage.sqlite.Restore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A producer whose database was put back to an older state gives no number to a second event. */
@Tag("proof")
class RestoredProducerTest {
  private static final int APPLICATION_ID = 0x494E4F50;
  private static final String SIGNED = "{\"actor\":\"anna\",\"reason\":\"disk died\"}";

  private final Map<String, String> variables = new HashMap<>();
  private final RunningProducer producer;
  private final Path backup;

  RestoredProducerTest(@TempDir Path folder) {
    this.producer = RunningProducer.in(folder, variables);
    this.backup = folder.resolve("backup.db");
  }

  @AfterEach
  void stop() {
    producer.close();
  }

  @Test
  void aCopyThatIsServedAnswersWhatItKnowsAndCommitsNothingNew() {
    producer.commit("A", 1);
    back();
    advance("A", 2);
    restore();
    var rows = producer.rows();
    assertThat(advance("A", 1).status()).isEqualTo(200);
    advance("A", 2).isProblem(503, "restored");
    producer
        .post("/flows/advance", "{\"advances\":[%s]}".formatted(many("A", 2)))
        .json()
        .path("results")
        .forEach(result -> assertThat(result.path("code").asText()).isEqualTo("restored"));
    assertThat(producer.rows()).isEqualTo(rows);
    assertThat(producer.get("/overview").json().path("restored").path("why").asText())
        .isEqualTo("the database was restored from a copy");
    assertThat(producer.get("/flows/A/explain").json().path("holder").asText()).isEqualTo("relay");
    producer.report(producer.claim(), "A-1 accepted");
    tellApplied("A", 1);
    assertThat(producer.get("/flows/A/explain").json().path("moved_by").asText())
        .startsWith("Run ./inorder resume");
    await()
        .untilAsserted(
            () -> assertThat(producer.get("/metrics").body()).contains("inorder_restored 1.0"));
    producer.restart();
    advance("A", 2).isProblem(503, "restored");
  }

  @Test
  void whatTheConsumerHasIsCommittedAgainAndThenTheProducerGoesOn() {
    producer.commit("A", 1);
    back();
    producer.post("/flows/A/advance", RunningProducer.step("A", 2));
    restore();
    var again =
        producer.post(
            "/flows/advance?recovered=true", "{\"advances\":[%s]}".formatted(many("A", 2)));
    assertThat(again.json().path("results").get(0).path("result").asText()).isEqualTo("committed");
    var next = producer.post("/epoch", SIGNED);
    assertThat(next.json().path("epoch").asLong()).isGreaterThan(1);
    assertThat(next.json().has("restored")).isFalse();
    assertThat(advance("A", 3).status()).isEqualTo(201);
    await()
        .untilAsserted(
            () -> assertThat(producer.get("/metrics").body()).contains("inorder_restored 0.0"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.2.A-2", "1.1.other", "2.1.A-1"})
  void aMarkThatIsNotInTheOutboxShowsThatItIsOlder(String mark) {
    producer.commit("A", 1);
    assertThat(producer.get("/progress").json().path("awaited").asBoolean()).isTrue();
    compare(mark);
    assertThat(producer.get("/progress").json().path("awaited").asBoolean()).isFalse();
    advance("A", 2).isProblem(503, "restored");
    // What is later than all that was heard of cannot be taken for any of it.
    int epoch = producer.post("/epoch", SIGNED).json().path("epoch").asInt();
    assertThat(epoch).isGreaterThan(Character.digit(mark.charAt(0), 10));
    compare(mark);
    assertThat(advance("A", 2).status()).isEqualTo(201);
  }

  @Test
  void progressOfAnotherSourceIsRejectedAndChangesNothing() {
    producer.commit("A", 1);
    var rows = producer.rows();
    var foreign =
        """
        {"applied":[{"flow_id":"A","seq":1}],"stalls":[],"next":"n","from_start":false,\
        "mark":"1.7.B-1","source":"2ba75bdb-67d0-40af-965d-4caadd4c52d1"}\
        """;
    producer.post("/progress?after=", foreign).isInvalidAt("/source");
    assertThat(producer.rows()).isEqualTo(rows);
    assertThat(advance("A", 2).status()).isEqualTo(201);
  }

  /** Before there were epochs, copies did not say that they are copies. */
  @Test
  void aBackupFromBeforeThereWereEpochsIsKnownAsOne() throws SQLException {
    producer.commit("A", 1);
    back();
    try (var copy = DriverManager.getConnection("jdbc:sqlite:" + backup);
        var statement = copy.createStatement()) {
      statement.execute("DELETE FROM epoch");
    }
    restore();
    advance("A", 2).isProblem(503, "restored");
  }

  @Test
  void theNextEpochIsLaterThanAnyThatTheConsumerHasHeardOf() {
    producer.commit("A", 1);
    back();
    restore();
    compare("999999999998.1.A-1");
    assertThat(producer.post("/epoch", SIGNED).json().path("epoch").asLong())
        .isEqualTo(999_999_999_999L);
  }

  @Test
  void theMarkOfAClaimIsKnownAgain() {
    producer.commit("A", 2);
    var mark = producer.post("/outbox/claims", "{\"max\":9,\"wait_ms\":0}").json().path("mark");
    assertThat(mark.asText()).isEqualTo("1.2.A-2");
    compare(mark.asText());
    assertThat(advance("A", 3).status()).isEqualTo(201);
  }

  @Test
  void aProducerThatWasNotRestoredHasNoReasonForANewEpoch() {
    producer.post("/epoch", SIGNED).isProblem(409, "not_restored");
    producer.post("/epoch", "{}").isInvalidAt("/actor", "/reason");
    assertThat(producer.get("/epoch").json().path("epoch").asInt()).isOne();
  }

  private void tellApplied(String flow, int seq) {
    var told =
        """
        {"applied":[{"flow_id":"%s","seq":%d}],"stalls":[],"next":"n","from_start":false}\
        """
            .formatted(flow, seq);
    assertThat(producer.post("/progress?after=", told).status()).isEqualTo(200);
  }

  private void compare(String mark) {
    var next = producer.get("/progress").json().path("position").asText();
    var told =
        """
        {"applied":[],"stalls":[],"next":"%s","from_start":false,"mark":"%s"}\
        """
            .formatted(next, mark);
    assertThat(producer.post("/progress?after=" + next, told).status()).isEqualTo(200);
  }

  private RunningProducer.Answer advance(String flow, int seq) {
    return producer.post("/flows/" + flow + "/advance", RunningProducer.step(flow, seq));
  }

  private static String many(String flow, int seq) {
    return RunningProducer.step(flow, seq).replaceFirst("\\{", "{\"flow_id\":\"" + flow + "\",");
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void interruptedMigrationKeepsAResumedProducerWritable() {
    producer.commit("A", 1);
    back();
    restore();
    producer.post("/epoch", SIGNED);
    assertThat(advanceAfterInterruptedMigration(() -> {}).status()).isEqualTo(201);
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void interruptedMigrationKeepsAnUnservedCopyRestored() {
    producer.commit("A", 1);
    back();
    advanceAfterInterruptedMigration(this::putBack).isProblem(503, "restored");
  }

  /** Interrupts the migration once after every table. */
  private RunningProducer.Answer advanceAfterInterruptedMigration(Runnable beforehand) {
    var migration = new Migration(ProducerSchema.SQLITE, ProducerSchema.POSTGRES);
    var server = new Storage.Server(PostgresServer.newPlace());
    var seen = new HashSet<String>();
    producer.restart(() -> {
      beforehand.run();
      while (Files.exists(producer.database())) {
        try {
          migration.run(
              new Storage.LocalFile(producer.database()),
              server,
              line -> {
                if (seen.add(line)) {
                  throw new CancellationException();
                }
              });
        } catch (CancellationException e) {
          // Run it again.
        }
      }
      variables.put("PRODUCER_DB", server.url());
    });
    assertThat(seen).anyMatch(line -> line.startsWith("epoch: "));
    return advance("A", 2);
  }

  private void back() {
    try (var database = FrozenFile.open(producer.database(), APPLICATION_ID)) {
      database.copyTo(backup);
    }
  }

  private void restore() {
    producer.restart(this::putBack);
  }

  private void putBack() {
    Restore.one(backup, producer.database(), APPLICATION_ID);
  }
}
