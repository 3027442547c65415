package dev.inorder.producer.store;

import dev.inorder.storage.Database;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * The clock of a database's server, by which all processes agree when a lease is over. It is asked
 * for every ten seconds; in between what has passed is measured here, whatever this machine's clock
 * says.
 */
public final class ServerClock implements InstantSource {
  private static final Duration TRUSTED = Duration.ofSeconds(10);

  private final Database database;
  private volatile TimeSample reading =
      new TimeSample(Instant.EPOCH, System.nanoTime() - TRUSTED.toNanos());

  public ServerClock(Database database) {
    this.database = database;
    // After a failover it is another server's clock.
    database.onReconnect(tx ->
        reading = new TimeSample(SqlClock.now(tx, InstantSource.system()), System.nanoTime()));
  }

  /** What time it was at the server, and when that was asked here. */
  private record TimeSample(Instant server, long at) {}

  @Override
  public Instant instant() {
    if (System.nanoTime() - reading.at >= TRUSTED.toNanos()) {
      reading = read();
    }
    return reading.server.plusNanos(System.nanoTime() - reading.at);
  }

  private TimeSample read() {
    var now = database.read(view -> SqlClock.now(view, InstantSource.system()));
    return new TimeSample(now, System.nanoTime());
  }
}
