package dev.inorder.consumer.subscription.webhook;

import dev.inorder.consumer.subscription.Definition.Webhook;
import dev.inorder.consumer.subscription.Subscription.Condition;
import dev.inorder.consumer.subscription.SubscriptionEvent;
import dev.inorder.consumer.subscription.queue.Attempt;
import dev.inorder.consumer.subscription.queue.QueuedEvent;
import dev.inorder.consumer.subscription.queue.Runner;
import dev.inorder.consumer.subscription.queue.Sender;
import dev.inorder.consumer.subscription.queue.SourceQueue;
import dev.inorder.consumer.subscription.queue.SourceQueue.Selection;
import dev.inorder.consumer.subscription.webhook.Response.Result;
import dev.inorder.event.SourceId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Sends one subscription's events on up to {@code concurrency} virtual threads. A flow's next event
 * is read only after the success of its predecessor is on disk. No lock is held during I/O.
 */
final class WebhookSender implements Sender {
  /** Events are read ahead, so that requests do not wait for the database. */
  private static final int READ_AHEAD = 256;

  /** Retries get at most this fraction of the concurrency, so that healthy flows keep the rest. */
  private static final int RETRY_SHARE = 2;

  /** How soon attempts are recorded and due retries are read, if nothing wakes the runner. */
  private static final Duration BUSY_POLL = Duration.ofMillis(100);

  private static final Duration IDLE_POLL = Duration.ofSeconds(1);
  private static final Duration GRACE = Duration.ofSeconds(2);

  private final Runner runner;
  private final Webhooks webhooks;
  private final RandomGenerator random = new Random();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Window window = new Window();
  private volatile WebhookClient client;
  private volatile long stopAt = System.nanoTime();
  private CircuitBreaker breaker;
  private Optional<String> gone = Optional.empty();
  private Instant lastRetryAt = Instant.EPOCH;
  private int workers;
  private int turn;

  WebhookSender(Runner runner, Webhooks webhooks) {
    this.runner = runner;
    this.webhooks = webhooks;
    this.client = new WebhookClient(webhook(), webhooks.clock());
    this.breaker = new CircuitBreaker(runner.subscription().outage(), random);
  }

  @Override
  public Duration send(List<SourceQueue> queues) {
    var order = new ArrayList<>(queues);
    Collections.rotate(order, turn++);
    for (var selection : selections()) {
      order.forEach(queue -> read(queue, selection));
    }
    synchronized (this) {
      boolean isBusy =
          window.size() > 0 || breaker.isOpen() || webhooks.clock().instant().isBefore(lastRetryAt);
      return isBusy ? BUSY_POLL : IDLE_POLL;
    }
  }

  private synchronized List<Selection> selections() {
    return List.of(Selection.RETRIES, breaker.nextTrial());
  }

  private void read(SourceQueue queue, Selection selection) {
    wanted(queue, selection)
        .map(wanted -> runner.next(queue, wanted))
        .filter(events -> !events.isEmpty())
        .ifPresent(events -> start(queue, queue.source(), selection, events));
  }

  private synchronized Optional<SourceQueue.Wanted> wanted(SourceQueue queue, Selection selection) {
    return runner.maySend() && gone.isEmpty()
        ? window.wanted(queue, selection, capacity(selection))
        : Optional.empty();
  }

  private int capacity(Selection selection) {
    if (breaker.isOpen()) {
      return mayProbe(selection) ? 1 : 0;
    }
    return selection == Selection.RETRIES
        ? Math.max(1, webhook().concurrency() / RETRY_SHARE) - window.retries()
        : READ_AHEAD - window.waiting();
  }

  private boolean mayProbe(Selection selection) {
    var now = webhooks.clock().instant();
    boolean isDue = !breaker.untilProbe(now).isPositive();
    if (breaker.isUnreachable()) {
      return isDue && window.size() == 0;
    }
    return selection == Selection.RETRIES
        ? isDue && window.retries() == 0
        : breaker.isTrialDue(now) && window.size() < webhook().concurrency();
  }

  private synchronized void start(
      SourceQueue queue, Optional<SourceId> source, Selection selection, List<QueuedEvent> events) {
    if (breaker.isOpen()) {
      // It may have opened during the read.
      if (events.size() > 1 || !mayProbe(selection)) {
        return;
      }
      if (selection != Selection.RETRIES) {
        breaker.trialStarted(webhooks.clock().instant());
      }
    }
    events.forEach(event -> window.add(new Outgoing(queue, source, event)));
    for (int left = window.waiting(); left > 0 && workers < webhook().concurrency(); left--) {
      workers++;
      threads.execute(this::work);
    }
  }

  private void work() {
    for (var next = poll(); next.isPresent(); next = poll()) {
      var attempt = finish(next.get(), deliver(next.get()));
      webhooks.events().accept(new SubscriptionEvent.Sent(runner.subscription().name(), attempt));
    }
    runner.wake();
  }

  private Response deliver(Outgoing outgoing) {
    try {
      return webhooks.deliver(client, runner.subscription(), outgoing);
    } catch (RuntimeException e) {
      webhooks.events().accept(new SubscriptionEvent.LoopFailed(e));
      return Response.of(Result.FAILURE, "internal error; see the consumer's log");
    }
  }

  private synchronized Optional<Outgoing> poll() {
    if (!runner.maySend()) {
      window.dropWaiting();
    }
    var next = workers > webhook().concurrency() ? Optional.<Outgoing>empty() : window.poll();
    if (next.isEmpty()) {
      workers--;
    }
    return next;
  }

  private synchronized Attempt finish(Outgoing outgoing, Response response) {
    var event = outgoing.event();
    var now = webhooks.clock().instant();
    // Where the event is not the cause, the breaker or the pause holds it back instead.
    Attempt attempt =
        switch (response.result()) {
          case SUCCESS -> new Attempt.Handled(event);
          case UNREACHABLE, GONE -> new Attempt.Failed(event, response.error(), now, now);
          case FAILURE -> {
            var retryAt =
                now.plus(Backoff.FLOW.after(event.attempts() + 1, response.retryAfter(), random));
            lastRetryAt = Collections.max(List.of(lastRetryAt, retryAt));
            yield new Attempt.Failed(event, response.error(), now, retryAt);
          }
        };
    window.finish(outgoing.queue(), attempt);
    if (response.result() == Result.GONE) {
      gone = Optional.of("the receiver responded with " + response.summary());
    } else {
      breaker.record(response, event.attempts(), now);
    }
    if (gone.isPresent() || breaker.isOpen()) {
      window.dropWaiting();
    }
    return attempt;
  }

  @Override
  public synchronized List<Attempt> finished(SourceQueue queue) {
    return window.finished(queue);
  }

  @Override
  public synchronized void recorded(SourceQueue queue, List<Attempt> attempts) {
    window.recorded(queue, attempts);
  }

  @Override
  public synchronized void reset() {
    window.dropWaiting();
    breaker.probeNow();
    if (!client.webhook().equals(webhook())) {
      client.close();
      client = new WebhookClient(webhook(), webhooks.clock());
    }
  }

  @Override
  public synchronized Optional<String> takeGone() {
    var reason = gone;
    gone = Optional.empty();
    return reason;
  }

  @Override
  public boolean isRefused() {
    return webhooks.targets().refusal(runner.subscription(), webhook().url()).isPresent();
  }

  @Override
  public synchronized Optional<Condition> outage() {
    return breaker.outage();
  }

  @Override
  public synchronized void setOutage(Optional<Condition> outage) {
    breaker = new CircuitBreaker(outage, random);
  }

  @Override
  public boolean hasBeenDownFor(Duration duration) {
    var limit = webhooks.clock().instant().minus(duration);
    return outage().filter(down -> down.since().isBefore(limit)).isPresent();
  }

  @Override
  public void beginStop() {
    stopAt = System.nanoTime() + GRACE.toNanos();
  }

  @Override
  public void close() {
    threads.shutdown();
    try {
      var _ = threads.awaitTermination(stopAt - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    client.cancel();
    client.close();
  }

  private Webhook webhook() {
    return runner.subscription().definition().webhook().orElseThrow();
  }
}
