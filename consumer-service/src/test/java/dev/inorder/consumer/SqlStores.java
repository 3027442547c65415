package dev.inorder.consumer;

import dev.inorder.consumer.apply.SchemaStore;
import dev.inorder.consumer.apply.SqlApplier;
import dev.inorder.consumer.continuity.SqlProgressPositions;
import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.consumer.inbox.SqlInbox;
import dev.inorder.consumer.inspect.OverviewStore;
import dev.inorder.consumer.inspect.ProjectionStore;
import dev.inorder.consumer.progress.SqlChanges;
import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.consumer.store.OperatorActionStore;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.storage.Database;
import dev.inorder.storage.postgres.PostgresDatabase;
import dev.inorder.storage.sqlite.SqliteDatabase;
import java.nio.file.Path;
import java.time.InstantSource;

/** The stores of one consumer's database, which is there for as long as its test. */
public final class SqlStores {
  private final Engine engine;
  private final String place;

  public SqlStores(Engine engine, Path folder) {
    this(
        engine,
        switch (engine) {
          case SQLITE -> folder.resolve("consumer.db").toString();
          case POSTGRES -> PostgresServer.newPlace();
        });
  }

  public SqlStores(Engine engine, String place) {
    this.engine = engine;
    this.place = place;
  }

  public Store open(InstantSource clock, InboxLimits limits) {
    var database = database();
    return new Store(
        inbox(database, limits, clock),
        new SqlApplier(database, clock, ignored -> {}),
        new ProjectionStore(database),
        new SqlChanges(new SqlProgressPositions(database)),
        new SchemaStore(database),
        new OverviewStore(database),
        new OperatorActionStore(database),
        database::close);
  }

  public static SqlInbox inbox(Database database, InboxLimits limits, InstantSource clock) {
    return database instanceof SqliteDatabase
        ? SqlInbox.onSqlite(database, limits, clock)
        : SqlInbox.onPostgres(database, limits, clock);
  }

  public Database database() {
    var clock = InstantSource.system();
    return switch (engine) {
      case SQLITE ->
          SqliteDatabase.open(Path.of(place), ConsumerSchema.SQLITE, clock, ignored -> {});
      case POSTGRES -> PostgresDatabase.open(place, ConsumerSchema.POSTGRES, clock, ignored -> {});
    };
  }
}
