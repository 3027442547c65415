package dev.inorder.storage.service;

import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.kit.service.Loop;
import dev.inorder.storage.Database;
import dev.inorder.storage.service.Archive.RowPosition;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Moves what is finished into an archive, once it is old enough, and gives the room back to the
 * disk. It goes from the oldest on, a few rows at a time, and rests longer than it works, so that
 * others can write.
 */
public final class Archiving implements AutoCloseable {
  /** Rows that are looked at in one go. */
  private static final int ROWS = 300;

  /** How many times as long as it worked it rests. */
  private static final int REST = 9;

  private static final Duration ROUND = Duration.ofMinutes(10);
  private static final Duration AFTER_FAILURE = Duration.ofMinutes(1);

  private final Database database;
  private final Archive archive;
  private final Duration age;
  private final InstantSource clock;
  private final Consumer<DatabaseEvent> events;
  private final Loop loop;

  /** Up to where the ledger was looked at in this round. */
  private long looked;

  /**
   * Starts to look.
   *
   * @param age how old all of it must be
   * @param events told of what was moved
   */
  public Archiving(
      Database database,
      Archive archive,
      Duration age,
      InstantSource clock,
      Consumer<DatabaseEvent> events) {
    this.database = database;
    this.archive = archive;
    this.age = age;
    this.clock = clock;
    this.events = events;
    this.loop = Loop.start("archiving", this::step, this::failed);
  }

  @Override
  public void close() {
    loop.close();
  }

  private Duration step() {
    try {
      return lookFurther();
    } catch (RuntimeException e) {
      failed(e);
      return AFTER_FAILURE;
    }
  }

  private Duration lookFurther() {
    long start = System.nanoTime();
    var now = clock.instant();
    var before = now.minus(age);
    var last = database.read(view -> archive.last(view, looked, ROWS));
    boolean isDone =
        move(
            new Archive.Window(
                looked, last.map(RowPosition::position).orElse(Long.MAX_VALUE), before));
    database.shrink();
    // Rows from the future were written while the clock was ahead, so older ones may follow them.
    var next =
        isDone
            ? last.filter(
                    place -> place.at().isBefore(before) || place.at().isAfter(now.plus(ROUND)))
                .map(RowPosition::position)
            : Optional.of(looked);
    looked = next.orElse(0L);
    return next.isPresent() ? Duration.ofNanos((System.nanoTime() - start) * REST) : ROUND;
  }

  /** Reads first, since mostly there is nothing to write. False if the byte budget left some. */
  private boolean move(Archive.Window window) {
    if (!database.read(view -> archive.hasDue(view, window))) {
      return true;
    }
    events.accept(new DatabaseEvent.Archived(database.write(tx -> archive.move(tx, window))));
    return !database.read(view -> archive.hasDue(view, window));
  }

  private void failed(Throwable cause) {
    events.accept(new DatabaseEvent.ArchivingFailed(cause));
  }
}
