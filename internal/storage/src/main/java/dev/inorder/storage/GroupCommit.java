package dev.inorder.storage;

import dev.inorder.kit.database.CommitUnknown;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.storage.Transaction.RowsLocked;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets those who write at the same time share a transaction: who comes while one is under way is in
 * the next one. A server has less to do for that than for a transaction each.
 *
 * <p>Callers tend to return as soon as they have their response. So the next transaction lingers
 * until as many are waiting as were there during the last one, but for no longer than that one
 * took. A lone caller never waits.
 *
 * @param <Q> what one of them wants
 * @param <A> what one of them is answered
 */
public final class GroupCommit<Q, A> {
  private static final int LARGEST_GROUP = 100;

  /** A request that waits for a lock holds a connection, and other requests need some. */
  private static final int LOCK_WAITERS = 4;

  private static final long LONGEST_LINGER_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  private final Function<List<Q>, List<A>> together;
  private final Duration lockTimeout;
  private final Queue<Member<Q, A>> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicInteger unanswered = new AtomicInteger();
  private final Semaphore lockWaiters = new Semaphore(LOCK_WAITERS, true);
  private volatile int expected;
  private volatile long lingerUntil = System.nanoTime();
  private volatile @Nullable Thread lingering;

  /**
   * Nobody waits yet.
   *
   * @param together one transaction for all, and the answers in their order; it ends soon by {@link
   *     RowsLocked} where others hold what it needs
   * @param lockTimeout how long a single request is retried while others hold what it needs
   */
  public GroupCommit(Function<List<Q>, List<A>> together, Duration lockTimeout) {
    this.together = together;
    this.lockTimeout = lockTimeout;
  }

  private record Member<Q, A>(Q wish, CompletableFuture<Supplier<A>> answer) {}

  /** Does what is wanted, and returns once that is on disk; throws what the transaction threw. */
  public A commit(Q wish) {
    var mine = new Member<>(wish, new CompletableFuture<Supplier<A>>());
    waiting.add(mine);
    int present = unanswered.incrementAndGet();
    if (present == 1) {
      Thread.startVirtualThread(this::commitUntilNobodyWaits);
    } else if (present == expected) {
      LockSupport.unpark(lingering);
    }
    return mine.answer.join().get();
  }

  private void commitUntilNobodyWaits() {
    int answered;
    do {
      linger();
      answered = commit(next(LARGEST_GROUP));
    } while (unanswered.addAndGet(-answered) > 0);
  }

  private void linger() {
    lingering = Thread.currentThread();
    for (long left = lingerUntil - System.nanoTime();
        left > 0 && unanswered.get() < expected;
        left = lingerUntil - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
    lingering = null;
  }

  private List<Member<Q, A>> next(int most) {
    List<Member<Q, A>> group = new ArrayList<>();
    while (group.size() < most && !waiting.isEmpty()) {
      group.add(waiting.remove());
    }
    return group;
  }

  /** How many it answered. */
  private int commit(List<Member<Q, A>> group) {
    try {
      long start = System.nanoTime();
      var answers = together.apply(group.stream().map(Member::wish).toList());
      long end = System.nanoTime();
      expected = Math.min(unanswered.get(), LARGEST_GROUP);
      lingerUntil = end + Math.min(end - start, LONGEST_LINGER_NANOS);
      for (int i = 0; i < group.size(); i++) {
        var answer = answers.get(i);
        group.get(i).answer.complete(() -> answer);
      }
    } catch (RuntimeException | Error e) {
      fail(group, e);
    }
    return group.size();
  }

  private void fail(List<Member<Q, A>> group, Throwable failure) {
    switch (failure) {
      case RowsLocked ignored -> goAlone(group);
      case StorageUnavailable e -> {
        // Those who wait would each wait as long again, to learn the same.
        group.addAll(next(Integer.MAX_VALUE));
        refuse(group, e);
      }
      case CommitUnknown e -> refuse(group, e);
      default -> goAlone(group);
    }
  }

  private void goAlone(List<Member<Q, A>> group) {
    group.forEach(member -> member.answer.complete(() -> commitAlone(member.wish)));
  }

  /**
   * Like {@link #commit}, in a transaction of its own. Requests for locked rows take turns at short
   * attempts, so those behind a long transaction do not keep the others waiting.
   */
  public A commitAlone(Q wish) {
    long deadline = System.nanoTime() + lockTimeout.toNanos();
    try {
      return together.apply(List.of(wish)).getFirst();
    } catch (RowsLocked locked) {
      while (awaitTurn(deadline)) {
        try {
          return together.apply(List.of(wish)).getFirst();
        } catch (RowsLocked e) {
          // The next waiter's turn.
        } finally {
          lockWaiters.release();
        }
      }
      throw locked;
    }
  }

  private boolean awaitTurn(long deadline) {
    long left = deadline - System.nanoTime();
    try {
      return left > 0 && lockWaiters.tryAcquire(left, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void refuse(List<Member<Q, A>> group, RuntimeException failure) {
    group.forEach(member ->
        member.answer.complete(() -> {
          throw failure;
        }));
  }
}
