package dev.inorder.storage;

import dev.inorder.kit.database.CommitUnknown;
import dev.inorder.kit.database.StorageUnavailable;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A database of a service. Callers may be virtual threads. */
public interface Database extends AutoCloseable {

  /**
   * Does the work in one transaction and returns what it returned, once that is on disk.
   *
   * @param work does everything by the transaction it is given, since it may have to run several
   *     times, of which the last one counts
   * @throws StorageUnavailable if nothing of it is on disk and it may succeed later
   * @throws CommitUnknown if it may or may not be on disk
   * @throws RuntimeException whatever the work threw; then nothing of it is on disk
   */
  <T> T write(Function<Transaction, T> work);

  /** Like {@link #write}, but each statement sees what other processes have committed by then. */
  default <T> T writeReadCommitted(Function<Transaction, T> work) {
    return write(work);
  }

  /**
   * Tries a {@link #writeReadCommitted} for which the caller has a slower alternative. If the work
   * only defers its statements, PostgreSQL gets them and the commit in one round trip.
   *
   * @param work returns nothing only if it has written nothing
   * @return nothing if the work did, if a {@linkplain Transaction#guard guard} failed, or after a
   *     conflict or a lost connection. In the last case it may have committed, so the alternative
   *     must decide by what is stored
   */
  default <T> Optional<T> tryWrite(Function<Transaction, Optional<T>> work) {
    return write(work);
  }

  /**
   * Does the work on one consistent state and returns what it returned.
   *
   * @throws StorageUnavailable if the storage cannot be read
   */
  <T> T read(Function<Snapshot, T> work);

  /**
   * Like {@link #read}, which waits until a synchronous standby has what was read. This waits only
   * for a result that is reported to a client.
   */
  default <T> T poll(Function<Snapshot, T> work, Predicate<T> isReported) {
    return read(work);
  }

  /**
   * The first row of a query, as a hint that something is worth reading. This is the cheapest way
   * to poll. The row may not have reached a standby, so it must not be reported to a client.
   */
  default <T> Optional<T> peek(String sql, Row.Reader<T> reader, Object... arguments) {
    return read(view -> view.find(sql, reader, arguments));
  }

  /**
   * Keeps older releases from starting on this database, once the transaction has committed. Call
   * it in every write that stores something which they would get wrong, because a restore can undo
   * an earlier call.
   *
   * @throws ReplicaTooOld if one of them is serving the database
   */
  void requireRelease(Transaction tx, OldestRelease needed);

  /**
   * Runs a hook after each restart, failover or restore of the server, before any other
   * transaction. The hook must be quick and repeatable, and use only the given READ COMMITTED
   * transaction.
   */
  default void onReconnect(Consumer<Transaction> hook) {}

  /**
   * Sends a notification to other processes, in the background and in a transaction of its own. It
   * may be lost, so those who listen must poll as well.
   */
  default void announce(String channel, String text) {}

  /**
   * Passes on the notifications of one channel from now on, if a connection can be spared for that.
   * Only the first call counts. The text is empty when some may have been missed.
   */
  default void listen(String channel, Consumer<String> listener) {}

  /** What tells this database from every other, its copies excepted. */
  String identity();

  /** An ID that changes whenever this database notices that it was restored to an older state. */
  String incarnation();

  /** The same for frequent calls, without a read for each. */
  default Supplier<String> incarnations() {
    return this::incarnation;
  }

  /** What the other databases of the service are for that were ever served beside this one. */
  List<String> others();

  /** Why the database cannot be written, if that is so as far as is known. */
  Optional<String> fault();

  /** How many writes wait for their turn. */
  int waitingWrites();

  /**
   * What the database takes of this machine's disk; nothing where it lies on another one.
   *
   * @throws java.io.UncheckedIOException if that cannot be found out
   */
  Optional<DiskUse> diskUse();

  /**
   * Gives a little room back to the disk, where much of it is empty.
   *
   * @throws StorageUnavailable if the storage cannot be read or written
   */
  void shrink();

  /**
   * Removes from the database's files what is left of rows that were deleted or overwritten before
   * the call, where the files are this process's own. This reads all of them, so call it once for
   * many rows, on a platform thread.
   *
   * @throws StorageUnavailable if it cannot finish now
   */
  default void scrub() {}

  /** Commits what is waiting and lets the database go. */
  @Override
  void close();

  /** A write must wait until a rollout has finished; nothing of it is stored. */
  final class ReplicaTooOld extends StorageUnavailable {
    private static final long serialVersionUID = 1;

    public ReplicaTooOld(String message) {
      super(message);
    }
  }

  /**
   * What a database takes of its disk, in bytes.
   *
   * @param database the file itself
   * @param log the write-ahead log beside it
   * @param free what is left to this process
   */
  record DiskUse(long database, long log, long free) {

    /** What this one and another take together; they lie on one disk. */
    public DiskUse with(DiskUse other) {
      return new DiskUse(database + other.database, log + other.log, Math.min(free, other.free));
    }
  }
}
