package dev.inorder.consumer;

import dev.inorder.consumer.continuity.SqlConsumerId;
import dev.inorder.consumer.inbox.SqlInbox;
import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.consumer.subscription.Subscriptions;
import dev.inorder.consumer.subscription.activity.Activity;
import dev.inorder.consumer.subscription.activity.LocalSenderLeases;
import dev.inorder.consumer.subscription.activity.SenderLeases;
import dev.inorder.consumer.subscription.activity.SqlSenderLeases;
import dev.inorder.consumer.subscription.activity.SqlWorkerSessions;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.definition.WorkerRoleStore;
import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.storage.Database;
import dev.inorder.storage.postgres.PostgresDatabase;
import dev.inorder.storage.service.OwnNameTable;
import dev.inorder.storage.service.Storage;
import dev.inorder.storage.sqlite.SqliteDatabase;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One source's open database, and the parts of the consumer that differ between SQLite and
 * PostgreSQL.
 *
 * @param storage where the database is; a URL names its schema
 * @param id see {@link SqlConsumerId}
 * @param activity shows what other processes write; a SQLite file has none
 */
record ConsumerEngine(
    Storage storage,
    Database database,
    SqlInbox inbox,
    Supplier<String> id,
    Subscriptions.Policy policy,
    SenderLeases leases,
    Optional<SqlActivity> activity) {

  static ConsumerEngine open(
      Storage storage,
      ConsumerSettings settings,
      InstantSource clock,
      Consumer<DatabaseEvent> events) {
    return switch (storage) {
      case Storage.LocalFile(var file) -> {
        var database = SqliteDatabase.open(file, ConsumerSchema.SQLITE, clock, events);
        OwnNameTable.claim(database, storage, settings.upstreams().reader());
        try {
          yield new ConsumerEngine(
              storage,
              database,
              SqlInbox.onSqlite(database, settings.limits(), clock),
              SqlConsumerId.inFile(database, file),
              new Subscriptions.Policy(
                  settings.webhookHosts(), settings.kafka().isPresent(), Optional.empty()),
              new LocalSenderLeases(),
              Optional.empty());
        } catch (RuntimeException e) {
          database.close();
          throw e;
        }
      }
      case Storage.Server(var url, var pools) -> {
        var database = PostgresDatabase.open(url, pools, ConsumerSchema.POSTGRES, clock, events);
        OwnNameTable.claim(database, storage, settings.upstreams().reader());
        yield new ConsumerEngine(
            new Storage.Server(database.place(), pools),
            database,
            SqlInbox.onPostgres(database, settings.limits(), clock),
            SqlConsumerId.onServer(database),
            new Subscriptions.Policy(
                settings.webhookHosts(),
                settings.kafka().isPresent(),
                Optional.of(new WorkerRoleStore(database, clock))),
            new SqlSenderLeases(database),
            Optional.of(new SqlActivity(database)));
      }
    };
  }

  /** What may still handle events of a paused subscription. */
  List<Activity> activityOf(Subscription paused) {
    return paused.definition().destination().isPresent()
        ? leases.activity(paused)
        : new SqlWorkerSessions(database).activity(paused);
  }
}
