package dev.inorder.producer.store;

import dev.inorder.storage.Dialect;
import dev.inorder.storage.Snapshot;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;

/** The database's time, on which all replicas and the SQL functions agree. */
public final class SqlClock {
  private static final String NOW =
      "SELECT CAST(extract(epoch FROM clock_timestamp()) * 1000 AS bigint)";

  private SqlClock() {}

  /** In whole milliseconds. SQLite runs in this process, so it goes by the local clock. */
  public static Instant now(Snapshot view, InstantSource local) {
    return view.dialect() == Dialect.SQLITE
        ? local.instant().truncatedTo(ChronoUnit.MILLIS)
        : view.one(NOW, row -> row.time(1)).orElseThrow();
  }
}
