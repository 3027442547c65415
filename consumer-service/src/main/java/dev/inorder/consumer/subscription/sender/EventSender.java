package dev.inorder.consumer.subscription.sender;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.Definition.Webhook;
import dev.inorder.consumer.subscription.definition.Miss;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.definition.Subscription.Condition;
import dev.inorder.consumer.subscription.queue.Attempt;
import dev.inorder.consumer.subscription.queue.QueueStore;
import dev.inorder.consumer.subscription.queue.QueueStore.Selection;
import dev.inorder.consumer.subscription.queue.QueuedEvent;
import dev.inorder.consumer.subscription.queue.Sender;
import dev.inorder.consumer.subscription.queue.SubscriptionEvent;
import dev.inorder.consumer.subscription.queue.SubscriptionRunner;
import dev.inorder.consumer.subscription.sender.Response.Result;
import dev.inorder.event.SourceId;
import dev.inorder.kit.service.Elapsed;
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

/**
 * Sends one subscription's events on up to {@code concurrency} virtual threads, in runs of
 * consecutive events of a flow. A flow's next run is read only after the success of its predecessor
 * is on disk. No lock is held during I/O.
 */
final class EventSender implements Sender {
  /** Retries get at most this fraction of the concurrency, so that healthy flows keep the rest. */
  private static final int RETRY_SHARE = 2;

  /** How soon attempts are recorded and due retries are read, if nothing wakes the runner. */
  private static final Duration BUSY_POLL = Duration.ofMillis(100);

  private static final Duration IDLE_POLL = Duration.ofSeconds(1);
  private static final Duration GRACE = Duration.ofSeconds(2);

  private final SubscriptionRunner runner;
  private final Object lock = new Object();
  private final Senders senders;
  private final RandomGenerator random = new Random();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final SendWindow window = new SendWindow();
  private final Collection<Doubt> doubts = new ConcurrentLinkedQueue<>();
  private RateLimit limit = new RateLimit(System.nanoTime());
  private volatile DestinationClient client;
  private volatile long stopAt = System.nanoTime();
  private Definition definition;
  private CircuitBreaker breaker;
  private Optional<String> gone = Optional.empty();
  private Instant lastRetryAt = Instant.EPOCH;
  private long retriesReadAt = System.nanoTime();
  private boolean expectsRetries;
  private int workers;
  private boolean isPacing;

  /** How often the endpoint has changed. */
  private int generation;

  /** A run in flight, and the endpoint that it was started for. */
  private record Started(Run run, DestinationClient client, int generation) {}

  EventSender(SubscriptionRunner runner, Senders senders) {
    this.runner = runner;
    this.senders = senders;
    this.definition = runner.subscription().definition();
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
    synchronized (lock) {
      boolean isBusy =
          window.size() > 0 || breaker.isOpen() || senders.clock().instant().isBefore(lastRetryAt);
      return isBusy ? BUSY_POLL : IDLE_POLL;
    }
  }

  /** A healthy sender is woken often, and need not look for retries each time. */
  private List<Selection> selections() {
    synchronized (lock) {
      long now = System.nanoTime();
      if (!expectsRetries && !breaker.isOpen() && now - retriesReadAt < BUSY_POLL.toNanos()) {
        return List.of(breaker.nextTrial());
      }
      retriesReadAt = now;
      expectsRetries = window.retries() > 0;
      return List.of(Selection.RETRIES, breaker.nextTrial());
    }
  }

  private void read(QueueStore queue, Selection selection, int sources) {
    wanted(queue, selection, sources)
        .map(wanted -> runner.next(queue, wanted))
        .filter(runs -> !runs.isEmpty())
        .ifPresent(runs -> start(queue, queue.source(), selection, runs));
  }

  private Optional<QueueStore.Wanted> wanted(QueueStore queue, Selection selection, int sources) {
    synchronized (lock) {
      int runLength = selection == Selection.RETRIES ? 1 : client.limits().runLength();
      return runner.maySend() && gone.isEmpty()
          ? window.wanted(queue, selection, capacity(queue, selection, sources), runLength)
          : Optional.empty();
    }
  }

  /** A source gets its share of the read-ahead even if another one has filled it. */
  private int capacity(QueueStore queue, Selection selection, int sources) {
    if (breaker.isOpen()) {
      return mayProbe(selection) ? 1 : 0;
    }
    int readAhead = client.limits().readAhead();
    return selection == Selection.RETRIES
        ? Math.max(1, client.limits().concurrency() / RETRY_SHARE) - window.retries()
        : Math.max(
            readAhead - window.ahead(), Math.ceilDiv(readAhead, sources) - window.ahead(queue));
  }

  private boolean mayProbe(Selection selection) {
    var now = senders.clock().instant();
    boolean isDue = !breaker.untilProbe(now).isPositive();
    if (breaker.isUnreachable()) {
      return isDue && window.size() == 0;
    }
    return selection == Selection.RETRIES
        ? isDue && window.retries() == 0
        : breaker.isTrialDue(now) && window.size() < client.limits().concurrency();
  }

  private void start(
      QueueStore queue,
      Optional<SourceId> source,
      Selection selection,
      List<List<QueuedEvent>> runs) {
    synchronized (lock) {
      if (breaker.isOpen()) {
        // It may have opened during the read.
        if (runs.size() > 1 || !mayProbe(selection)) {
          return;
        }
        if (selection != Selection.RETRIES) {
          breaker.trialStarted(senders.clock().instant());
        }
      }
      expectsRetries |= selection == Selection.RETRIES;
      runs.forEach(events -> window.add(new Run(queue, source, events, false)));
      addWorkers();
    }
  }

  /** Under a rate limit, one idle worker is enough: it adds the next when its turn has come. */
  private void addWorkers() {
    int wanted = limit.isSet() ? Math.min(window.waiting(), isPacing ? 0 : 1) : window.waiting();
    for (;
        wanted > 0 && workers < client.limits().concurrency() && !threads.isShutdown();
        wanted--) {
      workers++;
      threads.execute(this::work);
    }
  }

  private void work() {
    for (var next = poll(); next.isPresent(); next = poll()) {
      var sentFor = runner.subscription().definition();
      for (var attempt : finish(next.get(), deliver(next.get()))) {
        senders.events().accept(new SubscriptionEvent.Sent(sentFor, attempt));
      }
    }
    runner.wake();
  }

  private List<Response> deliver(Started started) {
    var event = started.run.first();
    boolean isHistory = event.isHistory().orElse(false);
    var miss =
        Miss.ofEvent(Miss.Cause.STRAY_RESPONSE, event.flow().value(), event.seq(), isHistory);
    var doubt = new Doubt(started.run.queue(), miss);
    try {
      return senders.deliver(
          started.client, runner.subscription(), started.run, () -> doubts.add(doubt));
    } catch (RuntimeException | LinkageError e) {
      senders.events().accept(new SubscriptionEvent.LoopFailed(e));
      return List.of(Response.of(Result.FAILURE, "internal error; see the consumer's log"));
    }
  }

  /** Waits for the rate limit. The run stays in the window meanwhile, so a pause drops it. */
  private Optional<Started> poll() {
    synchronized (lock) {
      while (!isPacing && workers <= client.limits().concurrency() && hasWork()) {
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
  @SuppressWarnings("WaitNotInLoop")
  private void pace(Duration wait) {
    isPacing = true;
    try {
      NANOSECONDS.timedWait(lock, wait.toNanos());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      isPacing = false;
    }
  }

  private List<Attempt> finish(Started started, List<Response> responses) {
    synchronized (lock) {
      var run = started.run;
      boolean isCurrent = started.generation == generation;
      // Of a replaced endpoint's responses, only a success counts, and only for its events.
      if (!isCurrent && responses.getLast().result() != Result.SUCCESS) {
        window.drop(run);
        return List.of();
      }
      var now = senders.clock().instant();
      List<Attempt> attempts = new ArrayList<>();
      for (int i = 0; i < responses.size(); i++) {
        responses.get(i).attempt(run.events().get(i), now, random).ifPresent(attempts::add);
      }
      if (attempts.isEmpty()) {
        window.putBack(run.asResend());
        return List.copyOf(attempts);
      }
      window.finish(run, attempts);
      for (int i = 0; isCurrent && i < attempts.size(); i++) {
        updateEndpoint(responses.get(i), attempts.get(i), now);
      }
      return List.copyOf(attempts);
    }
  }

  private void updateEndpoint(Response response, Attempt attempt, Instant now) {
    if (attempt instanceof Attempt.Failed failed) {
      lastRetryAt = Collections.max(List.of(lastRetryAt, failed.retryAt()));
    }
    if (response.result() == Result.GONE) {
      gone = Optional.of(Subscription.GONE);
    } else {
      breaker.record(response, attempt.event().attempts(), now);
    }
    if (gone.isPresent() || breaker.isOpen()) {
      window.dropWaiting();
    }
  }

  @Override
  public Collection<Doubt> doubts() {
    client.checkIdleConnections();
    return doubts;
  }

  @Override
  public List<Attempt> finished(QueueStore queue) {
    synchronized (lock) {
      return window.finished(queue);
    }
  }

  @Override
  public void recorded(QueueStore queue, List<Attempt> attempts) {
    synchronized (lock) {
      window.recorded(queue, attempts);
    }
  }

  @Override
  public int inFlight() {
    synchronized (lock) {
      return window.size();
    }
  }

  @Override
  public void reset() {
    synchronized (lock) {
      window.dropWaiting();
      breaker.probeNow();
      client.reset();
      expectsRetries = true;
      var old = definition;
      definition = runner.subscription().definition();
      if (definition.hasOtherEndpointThan(old)) {
        forgetEndpoint(old);
      }
      if (!definition.destination().equals(old.destination())) {
        client.close();
        client = newClient();
      }
    }
  }

  private void forgetEndpoint(Definition old) {
    generation++;
    window.dropFailures();
    gone = Optional.empty();
    breaker = new CircuitBreaker(Optional.empty(), random);
    limit = new RateLimit(System.nanoTime());
    // The same receiver may finish its requests, or it could get an event twice at once.
    if (!old.webhook().map(Webhook::url).equals(definition.webhook().map(Webhook::url))) {
      client.cancel();
    }
  }

  @Override
  public Optional<String> takeGone() {
    synchronized (lock) {
      var reason = gone;
      gone = Optional.empty();
      return reason;
    }
  }

  @Override
  public boolean isRefused() {
    return client.refusal(runner.subscription()).isPresent();
  }

  @Override
  public Optional<Condition> outage() {
    synchronized (lock) {
      return breaker.outage();
    }
  }

  @Override
  public void setOutage(Optional<Condition> outage) {
    synchronized (lock) {
      breaker = new CircuitBreaker(outage, random);
    }
  }

  @Override
  public boolean hasBeenDownFor(Duration duration) {
    return outage()
        .filter(down -> Elapsed.exceeds(duration, down.since(), senders.clock().instant()))
        .isPresent();
  }

  @Override
  public void beginStop() {
    stopAt = System.nanoTime() + GRACE.toNanos();
  }

  @Override
  public void close() {
    synchronized (lock) {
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

  private DestinationClient newClient() {
    return senders.clients().apply(runner.subscription(), limit);
  }
}
