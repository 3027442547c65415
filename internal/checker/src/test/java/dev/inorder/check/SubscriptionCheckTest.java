package dev.inorder.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.Database;
import dev.inorder.storage.Schema;
import dev.inorder.storage.postgres.PostgresDatabase;
import dev.inorder.storage.service.AuditTable;
import dev.inorder.storage.service.Storage;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The effects are A1, A2, B1 and A3, at positions 1 to 4. Only A1 is handled. */
@Tag("proof")
class SubscriptionCheckTest {
  private static final String SOURCE = "00000000-0000-4000-8000-000000000002";
  private static final String RESET =
      """
      DELETE FROM subscription_feed; DELETE FROM subscription_cursor; DELETE FROM subscription_event;
      DELETE FROM act WHERE act = 'skip';
      INSERT INTO subscription_feed (subscription, position, incarnation) VALUES (7, 4, 'x');
      INSERT INTO subscription_cursor (subscription, flow_id, seq) VALUES (7, 'A', 1);
      INSERT INTO subscription_event (subscription, flow_id, seq, position, ready, retry_at)
      VALUES (7, 'A', 2, 2, 1, NULL), (7, 'A', 3, 4, 0, NULL), (7, 'B', 1, 3, 0, 1)\
      """;
  private static final String LOSE_B = "DELETE FROM subscription_event WHERE flow_id = 'B'";
  private static final String STRAND_A = "UPDATE subscription_event SET ready = 0";

  private static final Map<String, String> DAMAGES =
      Map.of(
          "UPDATE subscription_feed SET position = 5",
          "subscription does not match effects: mail: the feed is at position 5, but the last effect is at 4",
          "UPDATE subscription_feed SET position = 3",
          "subscription does not match effects: mail A 3: the queued event is at position 4, but the feed is at 3",
          "UPDATE subscription_event SET position = 1 WHERE seq = 3",
          "subscription does not match effects: mail A 3: the queued event has position 1, but its effect has 4",
          "INSERT INTO subscription_event (subscription, flow_id, seq, position, ready) VALUES (7, 'B', 2, 4, 0)",
          "subscription does not match effects: mail B 2: the queued event has no effect",
          "INSERT INTO subscription_cursor (subscription, flow_id, seq) VALUES (7, 'C', 1)",
          "subscription does not match effects: mail C 1: the event at the cursor has no effect",
          "UPDATE subscription_cursor SET seq = 2",
          "handled but still queued: mail A 2: the cursor is already at seq 2",
          STRAND_A,
          "stranded in subscription: mail A 2: the first queued event of the flow is neither ready nor waiting for a retry",
          LOSE_B,
          "missing from subscription: mail B 1: this reserved event is not queued, handled or skipped",
          "DELETE FROM subscription_cursor",
          "missing from subscription: mail A 1: this reserved event is not queued, handled or skipped");

  @Nested
  class OnSqlite extends Cases {
    OnSqlite(@TempDir Path folder) {
      super(Engine.SQLITE, folder);
    }

    @Test
    void furtherSourceWithoutTheFirstDatabaseGetsAWarning() {
      var alone = newStorage().beside(SOURCE);
      var producerDb = newStorage();
      var consumer = open(alone, ConsumerSchema.SQLITE, ConsumerSchema.POSTGRES);
      Databases.fill(open(producerDb, ProducerSchema.SQLITE, ProducerSchema.POSTGRES), consumer);
      assertThat(LedgerCheck.of(producerDb, alone, List.of()).warnings()).isEmpty();
      change(consumer, RESET);
      var report = LedgerCheck.of(producerDb, alone, List.of());
      assertThat(report.faults()).isEmpty();
      assertThat(report.warnings()).singleElement().asString().contains("not verified");
    }
  }

  @Nested
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  class OnPostgres extends Cases {
    OnPostgres(@TempDir Path folder) {
      super(Engine.POSTGRES, folder);
    }
  }

  abstract static class Cases {
    private final List<Database> opened = new ArrayList<>();
    private final Engine engine;
    private final Path folder;
    private final Source first;

    private record Source(Storage producerDb, Storage consumerDb, Database consumer) {
      List<String> faultsAfter(String sql) {
        change(consumer, RESET + ";" + sql);
        return LedgerCheck.of(producerDb, consumerDb, List.of()).faults().stream()
            .map(Fault::line)
            .toList();
      }
    }

    Cases(Engine engine, Path folder) {
      this.engine = engine;
      this.folder = folder;
      this.first = fill(newStorage());
      change(
          first.consumer,
          """
          INSERT INTO subscription (name, id, definition, declared, starts)
          VALUES ('mail', 7, '{"kinds":["re*","confirmed"]}', 0, '{}')\
          """);
      audit("create", "mail");
      audit("update", "mail");
      audit("change_kinds", "mail2");
    }

    @AfterEach
    void close() {
      opened.forEach(Database::close);
    }

    @Test
    void eachDamageIsNamedInEverySource() {
      for (var source : List.of(first, fill(first.consumerDb.beside(SOURCE)))) {
        assertThat(source.faultsAfter("")).isEmpty();
        DAMAGES.forEach((sql, line) -> assertThat(source.faultsAfter(sql)).containsExactly(line));
      }
      assertThat(first.faultsAfter("UPDATE effect SET voided_to = 'reserved' WHERE flow_id = 'B'"))
          .contains("subscription does not match effects: mail B 1: the queued event is voided");
      assertThat(first.faultsAfter("UPDATE subscription SET definition = '{'"))
          .contains("invalid subscription: mail: its stored definition cannot be read");
    }

    @Test
    void eventsThatNeedNotBeQueuedAreNotMissing() {
      var skip =
          """
          ;INSERT INTO act (at, act, flow_id, seq, subscription, actor, reason)
          VALUES (0, 'skip', 'B', 1, 'mail', 'tester', 'a test')\
          """;
      assertThat(first.faultsAfter(LOSE_B + skip)).isEmpty();
      var late = ";UPDATE subscription SET starts = '{\"%s\":3}'";
      assertThat(first.faultsAfter(LOSE_B + late.formatted(first.consumer.identity()))).isEmpty();
      assertThat(first.faultsAfter(LOSE_B + late.formatted("another"))).hasSize(1);
      var narrow = ";UPDATE subscription SET definition = '{\"kinds\":[\"rel*\",\"reserve\"]}'";
      assertThat(first.faultsAfter(LOSE_B + narrow)).isEmpty();
    }

    @Test
    void subscriptionWithChangedKindsIsCheckedExceptForMissingEvents() {
      audit("change_kinds", "mail");
      assertThat(first.faultsAfter(LOSE_B)).isEmpty();
      assertThat(first.faultsAfter(STRAND_A)).hasSize(1);
      audit("create", "mail");
      assertThat(first.faultsAfter(LOSE_B)).hasSize(1);
    }

    @Test
    void rowsOfADeletedSubscriptionAreIgnored() {
      assertThat(first.faultsAfter(STRAND_A + ";" + LOSE_B + ";DELETE FROM subscription"))
          .isEmpty();
    }

    private Source fill(Storage consumerDb) {
      var producerDb = newStorage();
      var consumer = open(consumerDb, ConsumerSchema.SQLITE, ConsumerSchema.POSTGRES);
      Databases.fill(open(producerDb, ProducerSchema.SQLITE, ProducerSchema.POSTGRES), consumer);
      return new Source(producerDb, consumerDb, consumer);
    }

    private void audit(String action, String name) {
      var entry = new AuditTable.Entry(action, "subscription " + name, "", "");
      first.consumer.write(tx -> {
        AuditTable.add(tx, Instant.EPOCH, entry);
        return entry;
      });
    }

    final Storage newStorage() {
      return switch (engine) {
        case SQLITE -> new Storage.LocalFile(folder.resolve(UUID.randomUUID() + ".db"));
        case POSTGRES -> new Storage.Server(PostgresServer.newPlace());
      };
    }

    final Database open(Storage storage, Schema ofFile, Schema ofServer) {
      opened.add(
          switch (storage) {
            case Storage.LocalFile(var file) -> Databases.open(file, ofFile);
            case Storage.Server(var url, var pools) ->
                PostgresDatabase.open(url, ofServer, InstantSource.system(), ignored -> {});
          });
      return opened.getLast();
    }

    static void change(Database database, String statements) {
      for (var sql : statements.split(";", -1)) {
        if (!sql.isBlank()) {
          database.write(tx -> tx.change(sql));
        }
      }
    }
  }
}
