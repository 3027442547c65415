package dev.inorder.storage.postgres;

import dev.inorder.kit.database.CommitUnknown;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.SqlFailure;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.Transaction.RowsLocked;
import dev.inorder.storage.postgres.Continuity.Verified;
import dev.inorder.storage.postgres.Identity.Stamp;
import dev.inorder.storage.postgres.OpenTransaction.Mode;
import java.sql.Connection;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * Runs transactions on the verified database, retries conflicts, and waits for the standby.
 *
 * @param hadStandby whether the last transaction's server had a synchronous one
 */
record Transactions(
    Pool.Share pool,
    SchemaChoice home,
    Continuity continuity,
    Monitor monitor,
    AtomicBoolean hadStandby) {
  /** Each time at least one other has gone on, so only a crowd at one flow needs many. */
  private static final int MOST_ATTEMPTS = 100;

  private static final int LONGEST_PAUSE_MS = 20;
  private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(5);

  /** A committed transaction, and how long its commit took. */
  record Done<T>(T result, Duration commit, Stamp stamp, boolean mayBeUnreplicated) {}

  <T> Done<T> run(Mode mode, Function<? super Transaction, T> work) {
    pool.requireNoRefusal();
    var incarnation = continuity.verified().identity().incarnation();
    for (int attempt = 1; attempt <= MOST_ATTEMPTS; attempt++) {
      var verified = continuity.verified();
      if (!verified.identity().incarnation().equals(incarnation)) {
        // The caller decided on what it knew before the restore.
        break;
      }
      try {
        var done = pool.use(connection -> attempt(connection, mode, verified, work));
        if (done.isPresent()) {
          return done.get();
        }
        monitor.reconnect();
        monitor.confirm(CONFIRM_TIMEOUT);
      } catch (SqlFailure e) {
        if (!mayPass(e) || attempt == MOST_ATTEMPTS) {
          throw refusal(e, SqlState.of(e));
        }
        pause(attempt);
      }
    }
    throw new StorageUnavailable("the database was replaced during the request");
  }

  /**
   * Makes one attempt, and leaves it to the caller's next transaction to find out why it failed.
   */
  <T> Optional<Done<T>> tryOnce(Function<? super Transaction, T> work) {
    pool.requireNoRefusal();
    var mode = hadStandby.get() ? Mode.READ_COMMITTED : Mode.AT_ONCE;
    var verified = continuity.verified();
    try {
      return pool.use(connection -> attempt(connection, mode, verified, work));
    } catch (SqlFailure e) {
      if (String.valueOf(e.refusal().getMessage()).contains(Dialect.GUARD_FAILED) || mayPass(e)) {
        return Optional.empty();
      }
      throw refusal(e, SqlState.of(e));
    }
  }

  /** After a timeout, the server may still be running the statement. */
  private static boolean mayPass(SqlFailure failure) {
    var state = SqlState.of(failure);
    return state.isConflict()
        || RewriteCheck.hasFailed(failure)
        || (state.isOfTheServer() && !Diagnosis.isTimeout(failure));
  }

  /**
   * Returns once the synchronous standby has what a transaction has read. Rows are visible without
   * being replicated after a restart of the primary, or after a cancelled wait.
   *
   * @throws CommitUnknown if that is not confirmed
   */
  void awaitReplication(Done<?> done) {
    try {
      if (done.mayBeUnreplicated && !monitor.confirm(CONFIRM_TIMEOUT).equals(done.stamp)) {
        throw new StorageUnavailable("the server changed during the request");
      }
    } catch (StorageUnavailable e) {
      throw new CommitUnknown(e);
    }
  }

  /** Nothing if the connection leads to another database than the expected one. */
  private <T> Optional<Done<T>> attempt(
      Connection connection, Mode mode, Verified verified, Function<? super Transaction, T> work) {
    var expected = verified.stamp();
    var tx = new OpenTransaction(connection, mode, Optional.of(home));
    try (tx) {
      T result = tx.run(verified, work);
      long start = System.nanoTime();
      boolean mayBeUnreplicated = tx.commit();
      hadStandby.set(tx.hasStandby());
      return Optional.of(
          new Done<>(
              result, Duration.ofNanos(System.nanoTime() - start), expected, mayBeUnreplicated));
    } catch (OpenTransaction.WrongDatabase e) {
      retireUnlessOnlyTablesDiffer(tx.stamp(), expected);
      return Optional.empty();
    } catch (SqlFailure e) {
      // A first statement that fails takes the stamp with it, and the stamp may explain the
      // failure.
      var found = tx.hasBegun() || SqlState.of(e).isOfTheServer() ? expected : stampOf(connection);
      if (found.equals(expected)) {
        throw e;
      }
      retireUnlessOnlyTablesDiffer(found, expected);
      return Optional.empty();
    }
  }

  /** A schema whose tables are gone must not keep closing the connections of the others. */
  private void retireUnlessOnlyTablesDiffer(Stamp found, Stamp expected) {
    if (!found.isSameServer(expected)) {
      pool.retire();
    }
  }

  private Stamp stampOf(Connection connection) {
    try (var tx = new OpenTransaction(connection, Mode.SINGLE_QUERY, Optional.of(home))) {
      return tx.stamp();
    }
  }

  private static RuntimeException refusal(SqlFailure failure, SqlState state) {
    if (state.isOfTheStatement() && !RewriteCheck.hasFailed(failure)) {
      return failure;
    }
    return state.isLocked()
        ? new RowsLocked(failure)
        : new StorageUnavailable("storage failure; nothing was written", failure);
  }

  /** The jitter keeps those who were in each other's way from meeting again. */
  private static void pause(int attempt) {
    long most = Duration.ofMillis(Math.min(attempt, LONGEST_PAUSE_MS)).toNanos();
    LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(most));
  }
}
