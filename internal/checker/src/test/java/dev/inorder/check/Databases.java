package dev.inorder.check;

import dev.inorder.check.LedgerCheck.Answered;
import dev.inorder.consumer.apply.SchemaStore;
import dev.inorder.consumer.apply.SqlApplier;
import dev.inorder.consumer.continuity.Provenance;
import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.consumer.inbox.SqlInbox;
import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import dev.inorder.event.Payload;
import dev.inorder.event.ReceiveWord;
import dev.inorder.producer.append.SqlFlows;
import dev.inorder.producer.model.Advance;
import dev.inorder.producer.model.Receipt;
import dev.inorder.producer.relay.SqlOutbox;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.Database;
import dev.inorder.storage.Schema;
import dev.inorder.storage.service.Storage.LocalFile;
import dev.inorder.storage.sqlite.SqliteDatabase;
import dev.inorder.types.FlowType;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Both databases, written by the real stores. */
record Databases(Path producer, Path consumer) {
  static final long AMOUNT = 3;

  private static final List<String> KINDS = List.of("reserved", "confirmed", "released");

  Databases(Path folder) {
    this(folder.resolve("producer.db"), folder.resolve("consumer.db"));
  }

  /** Files that have been {@linkplain #fill filled}. */
  static Databases inOrder(Path folder) {
    var databases = new Databases(folder);
    try (var producer = open(databases.producer, ProducerSchema.SQLITE);
        var consumer = open(databases.consumer, ConsumerSchema.SQLITE)) {
      fill(producer, consumer);
    }
    return databases;
  }

  /** A is applied; B1 is applied and B2 accepted; C1 and C2 are committed, C2 set aside. */
  static void fill(Database producer, Database consumer) {
    new SchemaStore(consumer).supportUndecided(Set.of(1));
    for (var event :
        List.of(
            step("A", 1),
            step("B", 1),
            step("A", 2),
            step("B", 2),
            step("A", 3),
            step("C", 1),
            step("C", 2))) {
      commit(producer, event);
      if (!event.flowId().value().equals("C")) {
        deliver(producer, consumer, event);
      }
    }
    var refused = new Receipt.Quarantine(new EventId("C2"), ReceiveWord.ID_CONFLICT);
    new SqlOutbox(producer).keep(List.of(refused), Instant.EPOCH);
    apply(consumer, "A", 2);
    apply(consumer, "B", 1);
    apply(consumer, "A", 2);
  }

  /** A copy of databases that are not in use. */
  Databases copiedTo(Path folder) throws IOException {
    var copy = new Databases(folder);
    Files.copy(producer, copy.producer);
    Files.copy(consumer, copy.consumer);
    return copy;
  }

  static Database open(Path file, Schema schema) {
    return SqliteDatabase.open(file, schema, InstantSource.system(), ignored -> {});
  }

  /** A step of a flow: A1, A2, A3. */
  static Event step(String flow, int seq) {
    return new Event(
        new EventId(flow + seq),
        new FlowId(flow),
        seq,
        new Kind(KINDS.get(seq - 1)),
        1,
        Payload.of("amount", AMOUNT));
  }

  static void commit(Database producer, Event event) {
    var clock = InstantSource.system();
    var flows =
        producer instanceof SqliteDatabase
            ? SqlFlows.onSqlite(producer, clock)
            : SqlFlows.onPostgres(producer, clock);
    flows.advance(
        new Advance(
            event, Advance.Placement.EXPECTED, FlowType.BUILT_IN, AMOUNT, Optional.empty()));
  }

  static void deliver(Database producer, Database consumer, Event event) {
    var clock = InstantSource.system();
    var inbox =
        consumer instanceof SqliteDatabase
            ? SqlInbox.onSqlite(consumer, InboxLimits.DEFAULT, clock)
            : SqlInbox.onPostgres(consumer, InboxLimits.DEFAULT, clock);
    inbox.receive(List.of(event), Map.of(), Provenance.UNKNOWN);
    var receipt = new Receipt.Delivered(event.eventId(), event.digest());
    new SqlOutbox(producer).keep(List.of(receipt), Instant.EPOCH);
  }

  static void apply(Database consumer, String flow, int most) {
    new SqlApplier(consumer, InstantSource.system(), ignored -> {}).apply(new FlowId(flow), most);
  }

  /** Changes a database behind the back of its program. */
  static void change(Path file, String sql) throws SQLException {
    try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        var statement = connection.createStatement()) {
      statement.executeUpdate(sql);
    }
  }

  /** Has each row of flow A in a table twice, which its keys would not allow. */
  static void doubleA(Path file, String table) throws SQLException {
    change(
        file,
        """
        DROP VIEW IF EXISTS ledgers;
        DROP VIEW IF EXISTS unsent;
        DROP VIEW IF EXISTS feed_run;
        CREATE TABLE twice AS SELECT * FROM %1$s UNION ALL SELECT * FROM %1$s WHERE flow_id = 'A';
        DROP TABLE %1$s;
        ALTER TABLE twice RENAME TO %1$s\
        """
            .formatted(table));
  }

  /** Writes over the first page of a table or an index. */
  static void overwrite(Path file, String name) throws SQLException, IOException {
    int page;
    try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        var statement = connection.createStatement();
        var result =
            statement.executeQuery(
                "SELECT (rootpage - 1) * 4096 FROM sqlite_schema WHERE name = '" + name + "'")) {
      page = result.getInt(1);
    }
    try (var bytes = new RandomAccessFile(file.toFile(), "rw")) {
      bytes.seek(page);
      bytes.write(new byte[4096]);
    }
  }

  Report check() {
    return check(List.of());
  }

  Report check(List<Answered> history) {
    return LedgerCheck.of(new LocalFile(producer), new LocalFile(consumer), history);
  }
}
