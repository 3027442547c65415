package dev.inorder.producer;

import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.producer.append.SqlFlows;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.Database;
import dev.inorder.storage.postgres.PostgresDatabase;
import dev.inorder.storage.sqlite.SqliteDatabase;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.function.Consumer;

/** A producer's database, empty at first, for tests of the stores. */
public final class StoreFolder {
  private StoreFolder() {}

  public static Database open(Engine engine, Path folder) {
    return open(engine, folder, ignored -> {});
  }

  public static Database open(Engine engine, Path folder, Consumer<DatabaseEvent> events) {
    var clock = InstantSource.system();
    return switch (engine) {
      case SQLITE ->
          SqliteDatabase.open(folder.resolve("producer.db"), ProducerSchema.SQLITE, clock, events);
      case POSTGRES ->
          PostgresDatabase.open(PostgresServer.newPlace(), ProducerSchema.POSTGRES, clock, events);
    };
  }

  public static SqlFlows flows(Database database, InstantSource clock) {
    return database instanceof SqliteDatabase
        ? SqlFlows.onSqlite(database, clock)
        : SqlFlows.onPostgres(database, clock);
  }
}
