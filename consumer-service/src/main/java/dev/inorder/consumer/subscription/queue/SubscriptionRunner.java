package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.subscription.activity.SenderLeases;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.definition.Subscription.Condition;
import dev.inorder.consumer.subscription.definition.SubscriptionStore;
import dev.inorder.event.Signature;
import dev.inorder.kit.service.Loop;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The background work of one subscription, on a thread of its own: it queues applied events, and
 * sends them or watches SQL workers.
 */
public final class SubscriptionRunner implements AutoCloseable {
  private static final Duration TICK = Duration.ofSeconds(1);
  private static final Duration AWAIT_WORKER = Duration.ofMillis(100);

  /** How long after its last wake-up a runner looks whether it is idle. */
  private static final Duration QUIET = Duration.ofSeconds(5);

  /** Every new event wakes an idle runner, except in a source that it does not know yet. */
  private static final Duration IDLE_TICK = Duration.ofSeconds(15);

  private static final Duration TEMPORARY_OUTAGE = Duration.ofMinutes(1);

  private final Context context;
  private final Optional<Sender> sender;
  private volatile @Nullable Loop loop;
  private final AtomicLong changes = new AtomicLong(1);

  /** The queues in which this runner may have recorded failures of a replaced destination. */
  private final Set<QueueStore> outdated = ConcurrentHashMap.newKeySet();

  private volatile long changesRead;
  private volatile Subscription subscription;
  private volatile long leaseEnd = System.nanoTime();
  private volatile boolean isStopping;
  private volatile long activeAt = System.nanoTime();
  private long nextTick = System.nanoTime();

  /** Whether it has taken the lease and not released it, even if that has expired. */
  private boolean mayOwnLease;

  /** The pause, and the flows in flight, that {@link #reportPause} has last reported. */
  private Optional<Condition> reportedPause = Optional.empty();

  private int reportedInFlight;

  /**
   * What all runners share.
   *
   * @param senders makes the sender of a subscription with a destination
   * @param changed run after a runner has deleted its subscription
   */
  public record Context(
      SubscriptionStore store,
      SenderLeases leases,
      Sources sources,
      Function<SubscriptionRunner, Sender> senders,
      Consumer<SubscriptionEvent> events,
      Runnable changed) {}

  SubscriptionRunner(Subscription subscription, Context context) {
    this.context = context;
    this.subscription = subscription;
    this.sender =
        subscription.definition().destination().map(ignored -> context.senders.apply(this));
    this.loop =
        Loop.start(
            "subscription " + subscription.name(),
            this::step,
            failure -> context.events.accept(new SubscriptionEvent.LoopFailed(failure)));
  }

  public Subscription subscription() {
    return subscription;
  }

  /** Reads the next events of some flows, or none if the source is unusable. */
  public List<List<QueuedEvent>> next(QueueStore queue, QueueStore.Wanted wanted) {
    return context
        .sources
        .attempt(queue, ignored -> queue.next(subscription, wanted))
        .orElse(List.of());
  }

  /** Whether a request may start now. It may not while a change, such as a pause, is unread. */
  public boolean maySend() {
    return !isStopping
        && changesRead == changes.get()
        && holdsLease()
        && subscription.pause().isEmpty();
  }

  public void wake() {
    activeAt = System.nanoTime();
    // The first step can run before the constructor has returned.
    Optional.ofNullable(loop).ifPresent(Loop::wake);
  }

  /** A renamed subscription keeps the ID, but may switch between a destination and SQL. */
  boolean canRun(Subscription stored) {
    return stored.id() == subscription.id()
        && stored.definition().destination().isPresent() == sender.isPresent();
  }

  void reload() {
    changes.incrementAndGet();
    wake();
  }

  /** Starts no more requests. */
  void beginStop() {
    if (!isStopping) {
      isStopping = true;
      sender.ifPresent(Sender::beginStop);
    }
  }

  /** Records the requests that end in time, so that they are not repeated. */
  @Override
  public void close() {
    beginStop();
    Objects.requireNonNull(loop).close();
    try {
      sender.ifPresent(own -> {
        own.close();
        recordDoubts(own);
        if (holdsLease()) {
          context.sources.each(context.sources.queues(), this::advance);
          context.leases.release(subscription);
        }
      });
    } catch (RuntimeException e) {
      context.events.accept(new SubscriptionEvent.LoopFailed(e));
    }
  }

  private Duration step() {
    sender.ifPresent(this::recordDoubts);
    if (isIdle()) {
      return IDLE_TICK;
    }
    if (System.nanoTime() - nextTick >= 0) {
      tick();
      nextTick = System.nanoTime() + TICK.toNanos();
    }
    if (!readChanges()) {
      return TICK;
    }
    var wait = Duration.ofNanos(nextTick - System.nanoTime());
    if (sender.isPresent() && !holdsLease()) {
      return wait;
    }
    var queues = context.sources.queues();
    var left = context.sources.each(queues, this::advance);
    if (left.contains(QueueProgress.AWAITING_WORKER)) {
      wait = AWAIT_WORKER;
    }
    if (sender.isPresent()) {
      sender.get().takeGone().ifPresent(this::pause);
      reportOutage(sender.get().outage());
      wait = Collections.min(List.of(wait, sender.get().send(queues)));
      reportPause(sender.get());
    }
    return left.contains(QueueProgress.BEHIND) || left.contains(QueueProgress.RESTORED)
        ? Duration.ZERO
        : wait;
  }

  /** An operator waits for a pause to be seen and to become idle, so neither awaits a tick. */
  private void reportPause(Sender own) {
    var pause = subscription.pause();
    if (pause.isEmpty() || !holdsLease()) {
      return;
    }
    int inFlight = own.inFlight();
    if (!pause.equals(reportedPause) || (inFlight == 0 && reportedInFlight > 0)) {
      context.leases.take(subscription, inFlight);
      reportedPause = pause;
      reportedInFlight = inFlight;
    }
  }

  private void recordDoubts(Sender own) {
    own.doubts()
        .removeIf(doubt ->
            context
                .sources
                .attempt(
                    doubt.queue(),
                    queue -> {
                      queue.accounting(subscription).add(doubt.miss());
                      return true;
                    })
                .isPresent());
  }

  /** An idle runner lets its lease expire, so whichever consumer has the next event takes it. */
  private boolean isIdle() {
    if (System.nanoTime() - activeAt < QUIET.toNanos() || changesRead != changes.get()) {
      return false;
    }
    var queues = context.sources.discoverQueues();
    var idle = context.sources.each(queues, queue -> queue.isIdle(subscription));
    if (Collections.frequency(idle, true) == queues.size()
        && sender.flatMap(Sender::outage).isEmpty()) {
      return true;
    }
    activeAt = System.nanoTime();
    return false;
  }

  private void tick() {
    var queues = context.sources.discoverQueues();
    if (sender.isEmpty() || holdsLease()) {
      context.sources.each(
          queues,
          queue -> {
            queue.endFutureBackoffs(subscription);
            return true;
          });
    }
    if (sender.isEmpty()) {
      context.sources.each(
          queues,
          queue -> {
            queue.countRollbacks(subscription);
            var accounting = queue.accounting(subscription);
            return accounting.hasOrphans()
                && context.store.followsWorkers(subscription)
                && accounting.missOrphans();
          });
      return;
    }
    // Once the refusal is recorded, a replica whose settings allow the destination can take over.
    if (sender.get().isRefused() && subscription.outage().isPresent()) {
      if (mayOwnLease) {
        leaseEnd = System.nanoTime();
        context.leases.release(subscription);
        mayOwnLease = false;
      }
      return;
    }
    long start = System.nanoTime();
    if (context.leases.take(subscription, sender.get().inFlight())) {
      if (!holdsLease()) {
        // Another consumer may have sent the buffered events, or paused the subscription.
        changes.incrementAndGet();
        sender.get().setOutage(context.store.find(subscription.id()).flatMap(Subscription::outage));
      }
      leaseEnd = start + SenderLeases.LEASE.toNanos();
      mayOwnLease = true;
      // Without an event to probe with, an outage could never end.
      if (sender.get().outage().isPresent()
          && !context.sources.each(queues, queue -> queue.isEmpty(subscription)).contains(false)) {
        sender.get().setOutage(Optional.empty());
      }
    } else {
      // The new owner sends these again. Recorded later, they could remove the rows of a replay.
      queues.forEach(queue -> sender.get().recorded(queue, sender.get().finished(queue)));
    }
  }

  private boolean holdsLease() {
    return System.nanoTime() - leaseEnd < 0;
  }

  /** Returns false if the subscription was deleted, or needs another runner. */
  private boolean readChanges() {
    long seen = changes.get();
    if (seen != changesRead) {
      var stored = context.store.find(subscription.id()).filter(this::canRun);
      if (stored.isEmpty()) {
        return false;
      }
      if (holdsLease()
          && stored.get().definition().hasOtherEndpointThan(subscription.definition())) {
        outdated.addAll(context.sources.queues());
      }
      subscription = stored.get();
      sender.ifPresent(Sender::reset);
      changesRead = seen;
    }
    return true;
  }

  private QueueProgress advance(QueueStore queue) {
    if (outdated.contains(queue)) {
      queue.forgetFailures(subscription);
      outdated.remove(queue);
    }
    var attempts = sender.map(own -> own.finished(queue)).orElse(List.of());
    var feed = queue.advance(subscription, attempts, this::storedDefinition, context.sources);
    sender.ifPresent(own -> own.recorded(queue, attempts));
    if (feed == QueueProgress.RESTORED) {
      // What SQL workers wrote is in the same database, and was restored with it.
      if (sender.isPresent()) {
        pause(Subscription.RESTORED);
      }
      queue.acceptRestore(subscription);
    }
    return feed;
  }

  /** Read anew, because this consumer learns late of a change at another one. */
  private Optional<Definition> storedDefinition() {
    return context.store.definition(subscription);
  }

  private void pause(String reason) {
    reload();
    if (context.store.pause(subscription, new Signature("consumer-service", reason))) {
      context.events.accept(new SubscriptionEvent.Paused(subscription.name(), reason));
    }
  }

  private void reportOutage(Optional<Condition> outage) {
    if (!outage.equals(subscription.outage())) {
      context.store.setOutage(subscription, outage);
      context.events.accept(
          new SubscriptionEvent.OutageChanged(subscription.name(), outage.map(Condition::reason)));
      subscription = subscription.withOutage(outage);
    }
    if (subscription.isTemporary()
        && sender.orElseThrow().hasBeenDownFor(TEMPORARY_OUTAGE)
        && storedDefinition().equals(Optional.of(subscription.definition()))
        && context.store.delete(subscription)) {
      context.changed.run();
    }
  }
}
