package dev.inorder.consumer.subscription.queue;

import static java.util.stream.Collectors.toSet;

import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.kit.service.Loop;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Keeps one {@link SubscriptionRunner} for each stored subscription, and removes the rows of
 * deleted ones.
 */
public final class SubscriptionRunners implements AutoCloseable {
  /** Every change wakes the loop, so it need not poll. */
  private static final Duration IDLE = Duration.ofHours(1);

  private static final Duration AWAIT_WORKER = Duration.ofSeconds(1);

  private final Map<Long, SubscriptionRunner> runners = new ConcurrentHashMap<>();
  private volatile Optional<Loop> loop = Optional.empty();
  private volatile Optional<Sources> started = Optional.empty();
  private volatile Consumer<String> workers = ignored -> {};

  /**
   * Starts the background work. Until then, notifications are ignored.
   *
   * @param workers wakes the SQL workers of the named subscription
   */
  public void start(SubscriptionRunner.Context context, Consumer<String> workers) {
    this.workers = workers;
    started = Optional.of(context.sources());
    loop =
        Optional.of(
            Loop.start(
                "subscriptions",
                () -> reconcile(context),
                failure -> context.events().accept(new SubscriptionEvent.LoopFailed(failure))));
    changed();
  }

  /** How many sources are open; 0 before the start. */
  public int sourceCount() {
    return started.map(all -> all.queues().size()).orElse(0);
  }

  /** Events were applied, and already queued for some subscriptions. */
  public void applied(List<QueueStore.CaughtUp> caughtUp) {
    var waiting = new HashMap<>(runners);
    for (var each : caughtUp) {
      if (each.hasNews()) {
        queued(each.subscription());
      }
      if (!each.hasNews() || each.subscription().definition().destination().isEmpty()) {
        waiting.remove(each.subscription().id());
      }
    }
    waiting.values().forEach(SubscriptionRunner::wake);
  }

  /** A subscription has new events to handle. */
  public void queued(Subscription subscription) {
    if (subscription.definition().destination().isEmpty()) {
      workers.accept(subscription.name());
    }
  }

  /** A subscription may have been created, changed or deleted, here or by another consumer. */
  public void changed() {
    runners.values().forEach(SubscriptionRunner::reload);
    loop.ifPresent(Loop::wake);
  }

  @Override
  public void close() {
    loop.ifPresent(Loop::close);
    runners.values().forEach(SubscriptionRunner::beginStop);
    runners.values().forEach(SubscriptionRunner::close);
  }

  private Duration reconcile(SubscriptionRunner.Context context) {
    // Read before the definitions, so that a new subscription's rows are never taken for garbage.
    var sources = context.sources();
    var used = sources.each(sources.queues(), queue -> Map.entry(queue, queue.subscriptionIds()));
    var stored = context.store().list();
    var ids = stored.stream().map(Subscription::id).collect(toSet());
    for (var runner : List.copyOf(runners.values())) {
      if (stored.stream().noneMatch(runner::canRun)) {
        runners.remove(runner.subscription().id());
        runner.close();
        // It may have written rows since they were read.
        return Duration.ZERO;
      }
    }
    for (var each : stored) {
      if (!runners.containsKey(each.id())) {
        var runner = new SubscriptionRunner(each, context);
        runners.put(each.id(), runner);
        // It was already running, but could not yet be told of a change such as a pause.
        runner.reload();
      }
    }
    context.events().accept(new SubscriptionEvent.Loaded(stored));
    var wait = IDLE;
    for (var source : used) {
      for (long id : source.getValue().stream().filter(each -> !ids.contains(each)).toList()) {
        boolean hasPurged =
            sources
                .attempt(source.getKey(), queue -> sources.recordLost(queue) && queue.purge(id))
                .orElse(false);
        wait = hasPurged || wait.isZero() ? Duration.ZERO : AWAIT_WORKER;
      }
    }
    return wait;
  }
}
