package dev.inorder.consumer.subscription.webhook;

import dev.inorder.consumer.subscription.definition.Definition.Webhook;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.definition.Subscription.Condition;
import dev.inorder.consumer.subscription.queue.Miss;
import dev.inorder.consumer.subscription.queue.QueueStore;
import dev.inorder.consumer.subscription.queue.QueueStore.Selection;
import dev.inorder.consumer.subscription.queue.QueuedEvent;
import dev.inorder.consumer.subscription.queue.QueuedEvent.Attempt;
import dev.inorder.consumer.subscription.queue.SubscriptionRunner;
import dev.inorder.consumer.subscription.queue.SubscriptionRunner.Sender;
import dev.inorder.consumer.subscription.queue.SubscriptionRunners.SubscriptionEvent;
import dev.inorder.consumer.subscription.webhook.Response.Result;
import dev.inorder.consumer.subscription.webhook.SendWindow.OutgoingEvent;
import dev.inorder.consumer.subscription.webhook.WebhookClient.Via;
import dev.inorder.event.SourceId;
import dev.inorder.kit.service.Mutex;
import dev.inorder.peer.ProxyRoute;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import okhttp3.OkHttpClient;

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

  private final SubscriptionRunner runner;
  private final Mutex lock = new Mutex();
  private final Webhooks webhooks;
  private final RandomGenerator random = new Random();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final SendWindow window = new SendWindow();
  private final Collection<Doubt> doubts = new ConcurrentLinkedQueue<>();
  private RateLimit limit = new RateLimit(System.nanoTime());
  private volatile WebhookClient client;
  private volatile long stopAt = System.nanoTime();
  private CircuitBreaker breaker;
  private Optional<String> gone = Optional.empty();
  private Instant lastRetryAt = Instant.EPOCH;
  private int workers;
  private boolean isPacing;

  /** How often the endpoint has changed. */
  private int generation;

  /** An event in flight, and the endpoint that it was started for. */
  private record Started(OutgoingEvent outgoing, WebhookClient client, int generation) {}

  WebhookSender(SubscriptionRunner runner, Webhooks webhooks) {
    this.runner = runner;
    this.webhooks = webhooks;
    this.client = newClient();
    this.breaker = new CircuitBreaker(runner.subscription().outage(), random);
  }

  @Override
  public Duration send(List<QueueStore> queues) {
    var order = new ArrayList<>(queues);
    // A fixed rotation could fall in step with the rate limit, and always favour one source.
    Collections.shuffle(order, random);
    for (var selection : selections()) {
      order.forEach(queue -> read(queue, selection, queues.size()));
    }
    try (var held = lock.hold()) {
      boolean isBusy =
          window.size() > 0 || breaker.isOpen() || webhooks.clock().instant().isBefore(lastRetryAt);
      return isBusy ? BUSY_POLL : IDLE_POLL;
    }
  }

  private List<Selection> selections() {
    try (var held = lock.hold()) {
      return List.of(Selection.RETRIES, breaker.nextTrial());
    }
  }

  private void read(QueueStore queue, Selection selection, int sources) {
    wanted(queue, selection, sources)
        .map(wanted -> runner.next(queue, wanted))
        .filter(events -> !events.isEmpty())
        .ifPresent(events -> start(queue, queue.source(), selection, events));
  }

  private Optional<QueueStore.Wanted> wanted(QueueStore queue, Selection selection, int sources) {
    try (var held = lock.hold()) {
      return runner.maySend() && gone.isEmpty()
          ? window.wanted(queue, selection, capacity(queue, selection, sources))
          : Optional.empty();
    }
  }

  /** A source gets its share of the read-ahead even if another one has filled it. */
  private int capacity(QueueStore queue, Selection selection, int sources) {
    if (breaker.isOpen()) {
      return mayProbe(selection) ? 1 : 0;
    }
    return selection == Selection.RETRIES
        ? Math.max(1, webhook().concurrency() / RETRY_SHARE) - window.retries()
        : Math.max(
            READ_AHEAD - window.waiting(),
            Math.ceilDiv(READ_AHEAD, sources) - window.waiting(queue));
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

  private void start(
      QueueStore queue, Optional<SourceId> source, Selection selection, List<QueuedEvent> events) {
    try (var held = lock.hold()) {
      if (breaker.isOpen()) {
        // It may have opened during the read.
        if (events.size() > 1 || !mayProbe(selection)) {
          return;
        }
        if (selection != Selection.RETRIES) {
          breaker.trialStarted(webhooks.clock().instant());
        }
      }
      events.forEach(event -> window.add(new OutgoingEvent(queue, source, event, Via.POOL)));
      addWorkers();
    }
  }

  /** Under a rate limit, one idle worker is enough: it adds the next when its turn has come. */
  private void addWorkers() {
    int wanted = limit.isSet() ? Math.min(window.waiting(), isPacing ? 0 : 1) : window.waiting();
    for (; wanted > 0 && workers < webhook().concurrency() && !threads.isShutdown(); wanted--) {
      workers++;
      threads.execute(this::work);
    }
  }

  private void work() {
    for (var next = poll(); next.isPresent(); next = poll()) {
      var name = runner.subscription().name();
      finish(next.get(), deliver(next.get()))
          .ifPresent(
              attempt -> webhooks.events().accept(new SubscriptionEvent.Sent(name, attempt)));
    }
    runner.wake();
  }

  private Response deliver(Started started) {
    var event = started.outgoing.event();
    var doubt =
        new Doubt(
            started.outgoing.queue(),
            new Miss(Miss.Cause.STRAY_RESPONSE, event.flow().value(), event.seq(), event.seq()));
    try {
      return webhooks.deliver(
          started.client, runner.subscription(), started.outgoing, () -> doubts.add(doubt));
    } catch (RuntimeException e) {
      webhooks.events().accept(new SubscriptionEvent.LoopFailed(e));
      return Response.of(Result.FAILURE, "internal error; see the consumer's log");
    }
  }

  /** Waits for the rate limit. The event stays in the window meanwhile, so a pause drops it. */
  private Optional<Started> poll() {
    try (var held = lock.hold()) {
      while (!isPacing && workers <= webhook().concurrency() && hasWork()) {
        var wait = limit.tryStart(System.nanoTime());
        if (wait.isZero()) {
          var next = window.poll();
          addWorkers();
          return Optional.of(new Started(next, client, generation));
        }
        pace(Collections.min(List.of(wait, BUSY_POLL)));
      }
      workers--;
      return Optional.empty();
    }
  }

  private boolean hasWork() {
    if (!runner.maySend()) {
      window.dropWaiting();
    }
    return window.waiting() > 0 && !Thread.currentThread().isInterrupted();
  }

  /** Releases the lock while it waits. */
  private void pace(Duration wait) {
    isPacing = true;
    try {
      lock.releaseFor(wait);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      isPacing = false;
    }
  }

  private Optional<Attempt> finish(Started started, Response response) {
    try (var held = lock.hold()) {
      var outgoing = started.outgoing;
      if (started.generation == generation) {
        return finish(outgoing, response);
      }
      // Of a replaced endpoint's responses, only a success counts, and only for its event.
      if (response.result() != Result.SUCCESS) {
        window.drop(outgoing);
        return Optional.empty();
      }
      var handled = new Attempt.Handled(outgoing.event());
      window.finish(outgoing.queue(), handled);
      return Optional.of(handled);
    }
  }

  private Optional<Attempt> finish(OutgoingEvent outgoing, Response response) {
    var event = outgoing.event();
    var now = webhooks.clock().instant();
    var attempt = response.attempt(event, now, random);
    if (attempt.isEmpty()) {
      window.putBack(outgoing.onNewConnection());
      return attempt;
    }
    if (attempt.get() instanceof Attempt.Failed failed) {
      lastRetryAt = Collections.max(List.of(lastRetryAt, failed.retryAt()));
    }
    window.finish(outgoing.queue(), attempt.get());
    if (response.result() == Result.GONE) {
      gone = Optional.of(Subscription.GONE);
    } else {
      breaker.record(response, event.attempts(), now);
    }
    if (gone.isPresent() || breaker.isOpen()) {
      window.dropWaiting();
    }
    return attempt;
  }

  @Override
  public Collection<Doubt> doubts() {
    client.checkIdleConnections();
    return doubts;
  }

  @Override
  public List<Attempt> finished(QueueStore queue) {
    try (var held = lock.hold()) {
      return window.finished(queue);
    }
  }

  @Override
  public void recorded(QueueStore queue, List<Attempt> attempts) {
    try (var held = lock.hold()) {
      window.recorded(queue, attempts);
    }
  }

  @Override
  public void reset() {
    try (var held = lock.hold()) {
      window.dropWaiting();
      breaker.probeNow();
      if (!client.webhook().isSameEndpoint(webhook())) {
        forgetEndpoint();
      }
      if (!client.webhook().equals(webhook())) {
        client.close();
        client = newClient();
      }
    }
  }

  private void forgetEndpoint() {
    generation++;
    window.dropFailures();
    gone = Optional.empty();
    breaker = new CircuitBreaker(Optional.empty(), random);
    limit = new RateLimit(System.nanoTime());
    // The same receiver may finish its requests, or it could get an event twice at once.
    if (!client.webhook().url().equals(webhook().url())) {
      client.cancel();
    }
  }

  @Override
  public Optional<String> takeGone() {
    try (var held = lock.hold()) {
      var reason = gone;
      gone = Optional.empty();
      return reason;
    }
  }

  @Override
  public boolean isRefused() {
    return webhooks.targets().refusal(runner.subscription(), webhook().url()).isPresent();
  }

  @Override
  public Optional<Condition> outage() {
    try (var held = lock.hold()) {
      return breaker.outage();
    }
  }

  @Override
  public void setOutage(Optional<Condition> outage) {
    try (var held = lock.hold()) {
      breaker = new CircuitBreaker(outage, random);
    }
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
    try (var held = lock.hold()) {
      threads.shutdown();
    }
    try {
      threads.awaitTermination(stopAt - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    client.cancel();
    client.close();
  }

  private WebhookClient newClient() {
    limit.set(webhook().rateLimit());
    var proxy = webhooks.targets().proxy(runner.subscription(), webhook().url());
    return new WebhookClient(
        webhook(),
        limit,
        webhooks.clock(),
        new WebhookClient.Network(new OkHttpClient.Builder(), proxy.map(ProxyRoute::new)));
  }

  private Webhook webhook() {
    return runner.subscription().definition().webhook().orElseThrow();
  }
}
