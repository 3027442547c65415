package dev.inorder.test;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.event.Event;
import dev.inorder.types.FlowType;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Events that commit and roll back with Spring transactions, as rows do at READ COMMITTED. Callers
 * synchronize on the log to make several calls atomic.
 */
final class EventLog {
  private static final int LOCK_SECONDS = 10;
  private static final Savepoint BEGIN = new Savepoint(0, 0);

  private final List<StoredEvent> committed = new ArrayList<>();
  private final Set<Transaction> open = new HashSet<>();
  private final Map<Thread, Transaction> waitsFor = new HashMap<>();

  /** How far a transaction had come: its events and its failed appends. */
  record Savepoint(int events, int failures) {}

  /** The committed events, and then those of the current transaction. */
  synchronized List<StoredEvent> visible() {
    List<StoredEvent> events = new ArrayList<>(committed);
    find().ifPresent(own -> events.addAll(own.events));
    return events;
  }

  synchronized Optional<StoredEvent> latest(Predicate<StoredEvent> matches) {
    return find().flatMap(own -> latest(own.events, matches)).or(() -> latest(committed, matches));
  }

  private static Optional<StoredEvent> latest(
      List<StoredEvent> events, Predicate<StoredEvent> matches) {
    for (int i = events.size() - 1; i >= 0; i--) {
      if (matches.test(events.get(i))) {
        return Optional.of(events.get(i));
      }
    }
    return Optional.empty();
  }

  synchronized void add(StoredEvent event) {
    current().events.add(event);
  }

  synchronized void preventCommit() {
    current().failures++;
  }

  synchronized Savepoint savepoint() {
    return current().position();
  }

  synchronized void rollBackTo(Savepoint savepoint) {
    current().rollBackTo(savepoint);
  }

  /** Forgets all events, also those of transactions that are still open. */
  synchronized void clear() {
    committed.clear();
    open.forEach(transaction -> transaction.rollBackTo(BEGIN));
  }

  /** Waits until no other transaction has an uncommitted event of this flow or with this ID. */
  synchronized void awaitLock(String flowId, @Nullable String eventId) throws SQLException {
    var self = Thread.currentThread();
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(LOCK_SECONDS);
    try {
      for (Transaction holder; (holder = holder(flowId, eventId)) != null; ) {
        requireNoDeadlock(flowId, holder);
        long left = deadline - System.nanoTime();
        if (left <= 0) {
          throw new SQLException(
              "Flow %s is still locked by a transaction of thread %s after %d seconds"
                  .formatted(flowId, holder.thread.getName(), LOCK_SECONDS),
              "55P03");
        }
        waitsFor.put(self, holder);
        TimeUnit.NANOSECONDS.timedWait(this, left);
        waitsFor.remove(self);
      }
    } catch (InterruptedException e) {
      waitsFor.remove(self);
      self.interrupt();
      throw new SQLException("Interrupted while waiting for flow " + flowId, "57014", e);
    }
  }

  private @Nullable Transaction holder(String flowId, @Nullable String eventId) {
    var own = find().orElse(null);
    Predicate<StoredEvent> locks =
        event -> event.flowId().equals(flowId) || event.eventId().equals(eventId);
    return open.stream()
        .filter(other -> !other.equals(own) && other.events.stream().anyMatch(locks))
        .findAny()
        .orElse(null);
  }

  private void requireNoDeadlock(String flowId, Transaction holder) throws SQLException {
    for (var next = holder; next != null; next = waitsFor.get(next.thread)) {
      if (next.thread.equals(Thread.currentThread())) {
        throw new SQLException(
            "Deadlock: flow %s is locked by a transaction that waits for this one, or that this one has suspended"
                .formatted(flowId),
            "40P01");
      }
    }
  }

  /** Spring lists no synchronization of a suspended transaction. */
  private Optional<Transaction> find() {
    return TransactionSynchronizationManager.isSynchronizationActive()
        ? TransactionSynchronizationManager.getSynchronizations().stream()
            .filter(open::contains)
            .map(Transaction.class::cast)
            .findAny()
        : Optional.empty();
  }

  private Transaction current() {
    return find()
        .orElseGet(() -> {
          var begun = new Transaction();
          TransactionSynchronizationManager.registerSynchronization(begun);
          open.add(begun);
          return begun;
        });
  }

  private final class Transaction implements TransactionSynchronization {
    private final Thread thread = Thread.currentThread();
    private final List<StoredEvent> events = new ArrayList<>();
    private final IdentityHashMap<Object, Savepoint> savepoints = new IdentityHashMap<>();
    private int failures;

    Savepoint position() {
      return new Savepoint(events.size(), failures);
    }

    void rollBackTo(Savepoint savepoint) {
      events.subList(Math.min(savepoint.events(), events.size()), events.size()).clear();
      failures = savepoint.failures();
      wakeWaiters();
    }

    private void wakeWaiters() {
      waitsFor.values().removeIf(this::equals);
      EventLog.this.notifyAll();
    }

    /** The application's own callbacks must see the events as committed. */
    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }

    @Override
    public void savepoint(Object savepoint) {
      synchronized (EventLog.this) {
        savepoints.put(savepoint, position());
      }
    }

    /** An unknown savepoint is older than the first append. */
    @Override
    public void savepointRollback(Object savepoint) {
      synchronized (EventLog.this) {
        rollBackTo(savepoints.getOrDefault(savepoint, BEGIN));
      }
    }

    /** Spring itself refuses the commit, unless the append failed in the commit's own flush. */
    @Override
    public void afterCommit() {
      afterCompletion(STATUS_COMMITTED);
      if (failures > 0) {
        throw new InvalidDataAccessApiUsageException(
            "InorderOutbox.append failed, so this transaction cannot commit");
      }
    }

    @Override
    public void afterCompletion(int status) {
      synchronized (EventLog.this) {
        if (open.remove(this) && status == STATUS_COMMITTED && failures == 0) {
          committed.addAll(events);
        }
        wakeWaiters();
      }
    }
  }

  /**
   * An event in the outbox.
   *
   * @param state the flow's state after it
   * @param hasTimedOut whether that state's timeout has fired since the flow entered it
   */
  record StoredEvent(
      Event event,
      FlowType type,
      String state,
      boolean hasTimedOut,
      @Nullable String traceparent,
      Instant at) {

    String flowId() {
      return event.flowId().value();
    }

    String eventId() {
      return event.eventId().value();
    }

    ReceivedEvent received(String source, int attempt) {
      return new ReceivedEvent(
          source,
          flowId(),
          event.seq(),
          eventId(),
          event.kind().value(),
          event.schema(),
          event.data().text(),
          at,
          traceparent,
          attempt);
    }
  }
}
