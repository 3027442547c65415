package dev.inorder.producer;

import dev.inorder.flowtypes.FlowTypeTable;
import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.producer.append.Flows;
import dev.inorder.producer.append.SqlFlows;
import dev.inorder.producer.feed.Numbering;
import dev.inorder.producer.feed.postgres.SharedNumbering;
import dev.inorder.producer.relay.Dispatch;
import dev.inorder.producer.relay.Outbox;
import dev.inorder.producer.relay.postgres.SharedDispatch;
import dev.inorder.producer.relay.sqlite.LocalDispatch;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.producer.store.ServerClock;
import dev.inorder.storage.Database;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.postgres.PostgresDatabase;
import dev.inorder.storage.service.Storage;
import dev.inorder.storage.sqlite.SqliteDatabase;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * An open database, and the parts of the producer that differ between SQLite and PostgreSQL.
 *
 * @param sharedClock the clock that all processes on the database go by
 * @param dispatch makes the dispatcher from the outbox and the duration of a lease
 * @param numbering numbers the feed; on SQLite the positions do that
 * @param activity shows what other processes write; a SQLite file has none
 */
record ProducerEngine(
    Database database,
    Flows flows,
    InstantSource sharedClock,
    BiFunction<Outbox, Duration, Dispatch> dispatch,
    Optional<Numbering> numbering,
    Optional<SqlActivity> activity) {

  /** Stores what makes appends cheaper on PostgreSQL. They are correct without it. */
  void prepareAppends(BiConsumer<Transaction, Instant> ofMode) {
    if (activity.isPresent()) {
      var now = sharedClock.instant();
      database.writeReadCommitted(tx -> {
        FlowTypeTable.refreshRules(tx);
        ofMode.accept(tx, now);
        return true;
      });
    }
  }

  static ProducerEngine open(Storage storage, InstantSource clock, Consumer<DatabaseEvent> events) {
    return switch (storage) {
      case Storage.LocalFile(var file) -> {
        var database = SqliteDatabase.open(file, ProducerSchema.SQLITE, clock, events);
        yield new ProducerEngine(
            database,
            SqlFlows.onSqlite(database, clock),
            clock,
            (outbox, lease) ->
                new LocalDispatch(outbox, clock, RandomGenerator.getDefault(), lease),
            Optional.empty(),
            Optional.empty());
      }
      case Storage.Server(var url, var pools) -> {
        var database = PostgresDatabase.open(url, pools, ProducerSchema.POSTGRES, clock, events);
        var serverClock = new ServerClock(database);
        yield new ProducerEngine(
            database,
            SqlFlows.onPostgres(database, clock),
            serverClock,
            (ignored, lease) -> new SharedDispatch(database, serverClock, lease),
            Optional.of(new SharedNumbering(database)),
            Optional.of(new SqlActivity(database)));
      }
    };
  }
}
