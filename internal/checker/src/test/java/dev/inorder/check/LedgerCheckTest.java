package dev.inorder.check;

import static dev.inorder.check.Databases.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.check.Fault.Kind;
import dev.inorder.check.LedgerCheck.Answered;
import dev.inorder.check.LedgerCheck.Answered.Committed;
import dev.inorder.check.LedgerCheck.Answered.NeverCommitted;
import dev.inorder.check.Report.Count;
import dev.inorder.consumer.inbox.SqlInboxArchive;
import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.event.Digest;
import dev.inorder.event.EventId;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.producer.store.SqlOutboxArchive;
import dev.inorder.storage.service.AuditTable;
import dev.inorder.storage.service.Storage.LocalFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** On databases that the real stores wrote. */
class LedgerCheckTest {
  @TempDir static Path written;
  private static Databases original = new Databases(Path.of(""));

  @TempDir Path folder;
  private Databases databases = original;

  @BeforeAll
  static void write() {
    original = Databases.inOrder(written);
  }

  @BeforeEach
  void copy() throws IOException {
    databases = original.copiedTo(folder);
  }

  @Test
  void whatTheStoresWroteIsInOrder() {
    var report = databases.check();
    assertThat(report.faults()).isEmpty();
    assertThat(report.isInOrder()).isTrue();
    assertThat(Arrays.stream(Count.values()).map(report::counted))
        .containsExactly(3L, 7L, 5L, 1L, 5L, 1L, 0L, 4L, 0L, 0L, 0L, 0L);
    assertThat(report.lines())
        .containsExactly(
            "producer: 3 flows, 7 committed, 5 accepted, 1 quarantined",
            "consumer: 5 in the inbox: 4 applied, 1 pending, 0 blocked",
            "No inconsistencies found.");
  }

  @Test
  void flowsThatAreOlderThanTheirHistoryAreInOrder() throws Exception {
    Databases.change(databases.producer(), "UPDATE flow SET history = NULL");
    Databases.change(databases.consumer(), "ALTER TABLE projection DROP COLUMN history");
    Databases.change(databases.consumer(), "DROP TABLE projection_data; DROP TABLE deletion");
    Databases.change(databases.producer(), "DROP TABLE flow_base; DROP TABLE deletion");
    assertThat(databases.check().isInOrder()).isTrue();
  }

  @Test
  void flowIsCheckedFromItsBaseAndNothingMayStayBelowIt() throws Exception {
    Databases.change(
        databases.producer(), "INSERT INTO flow_base VALUES ('A', 1, 1, 0, 'reserved', NULL)");
    assertThat(databases.check().faults()).extracting(Fault::kind).containsExactly(Kind.BELOW_BASE);

    Databases.change(databases.producer(), "DELETE FROM outbox WHERE event_id = 'A1'");
    var deleted = new Answered.Committed(new EventId("A1"), Digest.of("{}"));
    var lost = new Answered.Committed(new EventId("L1"), Digest.of("{}"));
    assertThat(databases.check(List.of(deleted, deleted)).faults()).isEmpty();
    assertThat(databases.check(List.of(deleted, lost)).count(Kind.ANSWERED_AND_LOST)).isOne();
  }

  @Test
  void archivedEventsAreCheckedLikeTheOthers() throws Exception {
    try (var database = Databases.open(databases.producer(), ProducerSchema.SQLITE)) {
      int moved =
          database.write(tx -> SqlOutboxArchive.ARCHIVE.rules().getFirst().move(tx, List.of("A")));
      assertThat(moved).isEqualTo(3);
    }
    assertThat(databases.check().isInOrder()).isTrue();
    try (var database = Databases.open(databases.consumer(), ConsumerSchema.SQLITE)) {
      int moved =
          database.write(tx -> SqlInboxArchive.ARCHIVE.rules().getFirst().move(tx, List.of("A")));
      assertThat(moved).isEqualTo(3);
    }
    assertThat(databases.check().isInOrder()).isTrue();
    Databases.change(databases.consumer(), "UPDATE archive SET steps = replace(steps, 'A2', 'X2')");
    assertFound(
        databases.check(),
        "ACCEPTED_AND_NOT_RECEIVED A 2, NEVER_COMMITTED A 2, MARK_UNLIKE_EFFECT A 2,"
            + " PROJECTION_UNLIKE_EFFECTS A");
  }

  @Test
  void databasesThatAreOlderThanTheArchiveAreInOrder() throws Exception {
    for (var database : List.of(databases.producer(), databases.consumer())) {
      Databases.change(database, "DROP VIEW archived");
      Databases.change(database, "DROP TABLE archive");
    }
    assertThat(databases.check().isInOrder()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UPDATE audit SET entry = replace(entry, 'anna', 'ben') WHERE position = 1 | 1
          DELETE FROM audit WHERE position = 2                                      | 3
          UPDATE audit SET digest = 'x' WHERE position = 3                          | 3
          """)
  void anEntryOfTheAuditThatWasChangedOrRemovedIsFound(String planted, int found) throws Exception {
    try (var database = Databases.open(databases.consumer(), ConsumerSchema.SQLITE)) {
      for (var subject : List.of("schema 1", "schema 2", "flow A")) {
        var entry = new AuditTable.Entry("support_schema", subject, "anna", "it is time");
        database.write(tx -> {
          AuditTable.add(tx, Instant.EPOCH, entry);
          return entry;
        });
      }
    }
    assertThat(databases.check().isInOrder()).isTrue();
    Databases.change(databases.consumer(), planted);
    assertFound(databases.check(), "BROKEN_AUDIT " + databases.consumer() + " " + found);
  }

  @Test
  void databasesOfNothingAreInOrder(@TempDir Path another) {
    var empty = new Databases(another);
    Databases.open(empty.producer(), ProducerSchema.SQLITE).close();
    Databases.open(empty.consumer(), ConsumerSchema.SQLITE).close();
    assertThat(empty.check().isInOrder()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UPDATE outbox SET body = replace(body, ':3', ': 3') WHERE event_id = 'C1'     | OTHER_BODY C 1
          UPDATE outbox SET body = replace(body, 'C1', 'C9') WHERE event_id = 'C1'      | OTHER_BODY C 1
          UPDATE outbox SET body = 'gone' WHERE event_id = 'C1'                         | OTHER_BODY C 1
          UPDATE outbox SET body = replace(body, ':3', ':4') WHERE event_id = 'C2'      | ILLEGAL_STEP C 2
          DELETE FROM outbox WHERE event_id = 'C1'                                      | ILLEGAL_STEP C 2
          DELETE FROM outbox WHERE event_id = 'C2'                                      | FLOW_UNLIKE_OUTBOX C
          UPDATE flow SET amount = 4 WHERE flow_id = 'C'                                | FLOW_UNLIKE_OUTBOX C
          UPDATE flow SET state = 'released' WHERE flow_id = 'C'                        | FLOW_UNLIKE_OUTBOX C
          DELETE FROM flow WHERE flow_id = 'A'                                          | FLOW_UNLIKE_OUTBOX A
          INSERT INTO flow (flow_id, seq, state, amount) VALUES ('D', 1, 'reserved', 3) | FLOW_UNLIKE_OUTBOX D
          UPDATE flow SET history = 'sha256:0' WHERE flow_id = 'C'                      | FLOW_UNLIKE_OUTBOX C
          UPDATE flow SET applied = 2 WHERE flow_id = 'B'                               | TOLD_AND_NOT_DONE B
          UPDATE flow SET applied = 1 WHERE flow_id = 'C'                               | TOLD_AND_NOT_DONE C
          UPDATE outbox SET accepted = 1 WHERE event_id = 'C1'                          | ACCEPTED_AND_NOT_RECEIVED C 1
          UPDATE outbox SET accepted = 1 WHERE event_id = 'C2'                          | ACCEPTED_AND_NOT_RECEIVED C 2, ACCEPTED_AND_SET_ASIDE C 2
          DELETE FROM outbox WHERE event_id = 'A3'                                      | NEVER_COMMITTED A 3, FLOW_UNLIKE_OUTBOX A
          """)
  void aFaultOfTheProducerIsFound(String planted, String found) throws Exception {
    Databases.change(databases.producer(), planted);
    assertFound(databases.check(), found);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DELETE FROM inbox WHERE event_id = 'B2'                                       | ACCEPTED_AND_NOT_RECEIVED B 2
          UPDATE inbox SET body = replace(body, ':3', ':4') WHERE event_id = 'B2'       | ACCEPTED_AND_NOT_RECEIVED B 2, NEVER_COMMITTED B 2
          INSERT INTO inbox (event_id, flow_id, seq, body) VALUES ('X', 'X', 1, 'gone') | NEVER_COMMITTED X 1, OTHER_BODY X 1
          UPDATE inbox SET state = 'pending' WHERE event_id = 'A3'                      | MARK_UNLIKE_EFFECT A 3
          UPDATE inbox SET state = 'applied' WHERE event_id = 'B2'                      | MARK_UNLIKE_EFFECT B 2
          DELETE FROM effect WHERE event_id = 'A3'                                      | MARK_UNLIKE_EFFECT A 3, PROJECTION_UNLIKE_EFFECTS A
          DELETE FROM effect WHERE event_id = 'A2'                                      | MARK_UNLIKE_EFFECT A 2, OUT_OF_ORDER A 3
          UPDATE effect SET position = position + 90 WHERE event_id = 'A1'              | OUT_OF_ORDER A 2
          INSERT INTO effect VALUES (9, 'B3', 'B', 3, 'released', 0, 1, NULL, NULL)     | MARK_UNLIKE_EFFECT B 3, OUT_OF_ORDER B 3
          UPDATE effect SET event_id = 'A9' WHERE event_id = 'A2'                       | MARK_UNLIKE_EFFECT A 2
          UPDATE effect SET held = 7 WHERE event_id = 'A2'                              | OTHER_EFFECT A 2
          UPDATE effect SET kind = 'released' WHERE event_id = 'A2'                     | OTHER_EFFECT A 2
          UPDATE projection SET held = 3 WHERE flow_id = 'A'                            | PROJECTION_UNLIKE_EFFECTS A
          UPDATE projection SET last_seq = 2 WHERE flow_id = 'A'                        | PROJECTION_UNLIKE_EFFECTS A
          UPDATE projection SET state = 'confirmed' WHERE flow_id = 'A'                 | PROJECTION_UNLIKE_EFFECTS A
          DELETE FROM projection WHERE flow_id = 'A'                                    | PROJECTION_UNLIKE_EFFECTS A
          INSERT INTO projection (flow_id, last_seq, state, held, amount) VALUES ('C', 1, 'reserved', 3, 3)                | PROJECTION_UNLIKE_EFFECTS C
          UPDATE projection SET history = 'sha256:0' WHERE flow_id = 'A'                | PROJECTION_UNLIKE_EFFECTS A
          """)
  void aFaultOfTheConsumerIsFound(String planted, String found) throws Exception {
    Databases.change(databases.consumer(), planted);
    assertFound(databases.check(), found);
  }

  @Test
  void whatClientsWereAnsweredMustBeThere() {
    var told = new Committed(new EventId("C1"), step("C", 1).digest());
    assertThat(databases.check(List.of(told, new NeverCommitted(new EventId("R1")))).isInOrder())
        .isTrue();
    assertFound(
        databases.check(
            List.of(
                new Committed(new EventId("L1"), step("C", 1).digest()),
                new Committed(new EventId("C2"), step("C", 1).digest()),
                new NeverCommitted(new EventId("A1")))),
        "ANSWERED_AND_LOST L1, ANSWERED_AND_LOST C2, REFUSED_AND_KEPT A1");
  }

  @Test
  void ofManyFaultsOfAKindTheFirstAreToldAndTheOthersCounted() throws Exception {
    try (var producer = Databases.open(databases.producer(), ProducerSchema.SQLITE)) {
      for (int flow = 0; flow < Report.TOLD; flow++) {
        Databases.commit(producer, step("F" + flow + "-", 1));
      }
    }
    Databases.change(databases.producer(), "UPDATE outbox SET accepted = 1 WHERE event_id <> 'C2'");
    var report = databases.check();
    assertThat(report.faults()).hasSize(Report.TOLD);
    assertThat(report.lines())
        .contains("accepted but not in inbox: and 1 more")
        .endsWith("21 inconsistencies found.");
  }

  /** One changed bit in the id of a row is enough, and SQLite's quick check does not see it. */
  @ParameterizedTest
  @ValueSource(strings = {"flow", "outbox", "inbox", "effect", "projection"})
  @Timeout(value = 30, threadMode = ThreadMode.SEPARATE_THREAD)
  void aRowThatIsThereTwiceIsAFaultAndTheCheckEnds(String table) throws Exception {
    boolean isOfProducer = table.equals("flow") || table.equals("outbox");
    Databases.doubleA(isOfProducer ? databases.producer() : databases.consumer(), table);
    assertThat(databases.check().faults()).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"outbox", "flow", "outbox_to_send_of_flow"})
  void aDamagedFileIsSaidToBeSoAndNothingElseOfIt(String damaged) throws Exception {
    Databases.overwrite(databases.producer(), damaged);
    var report = databases.check();
    assertFound(report, "DAMAGED_FILE " + databases.producer());
    assertThat(String.join("\n", report.lines()).lines())
        .hasSize(2)
        .endsWith("1 inconsistency found.");
  }

  @Test
  void databasesThatAreNotInUseStayAsTheyAreByteForByte() throws Exception {
    byte[] producer = Files.readAllBytes(databases.producer());
    byte[] consumer = Files.readAllBytes(databases.consumer());
    databases.check();
    assertThat(databases.producer()).hasBinaryContent(producer);
    assertThat(databases.consumer()).hasBinaryContent(consumer);
  }

  @Test
  void databasesInUseAreInOrderAtEveryMoment() throws Exception {
    var isOver = new AtomicBoolean();
    try (var producer = Databases.open(databases.producer(), ProducerSchema.SQLITE);
        var consumer = Databases.open(databases.consumer(), ConsumerSchema.SQLITE)) {
      var work =
          CompletableFuture.runAsync(() -> {
            for (int flow = 0; !isOver.get(); flow++) {
              for (int seq = 1; seq <= 3; seq++) {
                var event = step("F%d-".formatted(flow), seq);
                Databases.commit(producer, event);
                Databases.deliver(producer, consumer, event);
                Databases.apply(consumer, event.flowId().value(), 1);
              }
            }
          });
      for (int i = 0; i < 20; i++) {
        assertThat(databases.check().faults()).isEmpty();
      }
      isOver.set(true);
      work.join();
    }
  }

  @Test
  void aDatabaseThatIsNotThereIsNotMade(@TempDir Path empty) {
    var missing = new Databases(empty);
    assertThatThrownBy(missing::check)
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessage(missing.producer() + " does not exist");
    assertThat(empty).isEmptyDirectory();
  }

  @Test
  void theTwoDatabasesAreNotTakenForEachOther() {
    var theOther = databases.consumer();
    assertThatThrownBy(
            () -> LedgerCheck.of(new LocalFile(theOther), new LocalFile(theOther), List.of()))
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessageStartingWith(databases.consumer() + " is another kind of database");
  }

  @Test
  void whatIsNoDatabaseIsSaidToBeSo() throws Exception {
    Files.writeString(databases.consumer(), "not a database, but long enough to be taken for one");
    assertThatThrownBy(databases::check)
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessageStartingWith(databases.consumer() + " cannot be read: ");
  }

  private static void assertFound(Report report, String found) {
    assertThat(report.isInOrder()).isFalse();
    assertThat(report.faults().stream().map(fault -> fault.kind() + " " + fault.where()))
        .containsExactlyInAnyOrder(found.split(", "));
  }
}
