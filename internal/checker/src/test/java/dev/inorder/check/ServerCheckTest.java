package dev.inorder.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.check.LedgerCheck.Answered;
import dev.inorder.check.Report.Count;
import dev.inorder.consumer.inbox.SqlInboxArchive;
import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.event.Digest;
import dev.inorder.event.EventId;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.producer.store.SqlOutboxArchive;
import dev.inorder.storage.Database;
import dev.inorder.storage.Schema;
import dev.inorder.storage.postgres.PostgresDatabase;
import dev.inorder.storage.service.Storage;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class ServerCheckTest {
  private final String producerUrl = PostgresServer.newPlace();
  private final String consumerUrl = PostgresServer.newPlace();
  private final Database producer = open(producerUrl, ProducerSchema.POSTGRES);
  private final Database consumer = open(consumerUrl, ConsumerSchema.POSTGRES);

  @BeforeEach
  void fill() {
    Databases.fill(producer, consumer);
  }

  @AfterEach
  void close() {
    producer.close();
    consumer.close();
  }

  @Test
  void databasesOnAServerAreCheckedWhileTheyAreInUse() {
    var report = check(producerUrl, consumerUrl);
    assertThat(report.faults()).isEmpty();
    assertThat(report.counted(Count.APPLIED)).isEqualTo(4);
  }

  @Test
  void whatIsArchivedOnAServerIsCheckedAsWell() {
    var flows = List.of("A");
    producer.write(tx -> SqlOutboxArchive.ARCHIVE.rules().getFirst().move(tx, flows));
    consumer.write(tx -> SqlInboxArchive.ARCHIVE.rules().getFirst().move(tx, flows));
    var report = check(producerUrl, consumerUrl);
    assertThat(report.faults()).isEmpty();
    assertThat(report.counted(Count.APPLIED)).isEqualTo(4);
  }

  @Test
  void whatIsNotInOrderOnAServerIsFound() {
    consumer.write(tx -> tx.change("DELETE FROM effect WHERE event_id = 'A2'"));
    assertThat(check(producerUrl, consumerUrl).faults()).isNotEmpty();
  }

  @Test
  void whatClientsWereAnsweredIsLookedForOnAServer() {
    var lost = new Answered.Committed(new EventId("L1"), Digest.of("{}"));
    var report =
        LedgerCheck.of(
            new Storage.Server(producerUrl), new Storage.Server(consumerUrl), List.of(lost));
    assertThat(report.faults())
        .extracting(Fault::kind)
        .containsExactly(Fault.Kind.ANSWERED_AND_LOST);
  }

  @Test
  void theDatabaseOfAnotherServiceAndOneWithoutTablesAreNotChecked() {
    assertThatThrownBy(() -> check(consumerUrl, consumerUrl))
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessageEndingWith("belongs to another service");
    assertThatThrownBy(() -> check(PostgresServer.newPlace(), consumerUrl))
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessageContainingAll("contains no Inorder tables", "currentSchema");
  }

  private static Report check(String producer, String consumer) {
    return LedgerCheck.of(new Storage.Server(producer), new Storage.Server(consumer), List.of());
  }

  private static Database open(String url, Schema schema) {
    return PostgresDatabase.open(url, schema, InstantSource.system(), ignored -> {});
  }
}
