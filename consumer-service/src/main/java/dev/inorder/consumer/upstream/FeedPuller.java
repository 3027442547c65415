package dev.inorder.consumer.upstream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.inorder.event.SourceId;
import dev.inorder.kit.service.Loop;
import dev.inorder.kit.text.Printable;
import dev.inorder.types.FlowType;
import dev.inorder.types.FlowTypes;
import dev.inorder.types.InvalidFlowType;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Fetches the pages of one upstream's feed, on a thread of its own, and has {@link UpstreamStore}
 * store them. It waits until each page is applied, which limits the inbox and lets the next fetch
 * report it as applied.
 */
public final class FeedPuller implements AutoCloseable {
  /** A fetch waits less while much happens, so that another replica can take over sooner. */
  private static final Duration BUSY_WAIT = Duration.ofSeconds(2);

  private static final Duration IDLE_WAIT = Duration.ofSeconds(10);

  /**
   * A flow that is behind can catch up without a new event, and the producer should soon hear of
   * it.
   */
  private static final Duration BEHIND_WAIT = Duration.ofSeconds(1);

  private static final Duration LEASE_MARGIN = Duration.ofSeconds(3);
  private static final Duration STANDBY = Duration.ofSeconds(2);
  private static final Duration FIRST_BACKOFF = Duration.ofMillis(100);
  private static final Duration LONGEST_BACKOFF = Duration.ofSeconds(3);
  private static final int LEAVE_SECONDS = 3;
  private static final int MESSAGE_CHARACTERS = 1_000;

  private final String owner = UUID.randomUUID().toString();
  private final Upstream upstream;
  private final Feed feed;
  private final Supplier<Target> target;
  private final InstantSource clock;
  private final Consumer<UpstreamEvent> events;
  private final Map<String, String> definitions = new HashMap<>();
  private final ProgressReporter reporter = new ProgressReporter();
  private final Loop loop;
  private volatile LeaseStore.Contact contact = LeaseStore.Contact.NONE;
  private volatile boolean isClosed;

  /** A process that starts takes the lease, which may be that of its own earlier run. */
  private boolean isStarting = true;

  private long leasedUntil = System.nanoTime();
  private long version = -1;
  private boolean isBusy = true;
  private boolean wasBySeq;
  private boolean isFilterChecked;
  private Duration backoff = FIRST_BACKOFF;

  /** The source's database, and the parts of the consumer that work on it. */
  public interface Target {
    UpstreamStore inbox();

    ReplicaStore replica();

    FlowTypes types();

    /** Throws {@link PeerFailed} if another source already has the events of this producer. */
    void requireOnly(SourceId source);

    /** Announces stored events, and returns when they are applied or after a timeout. */
    void apply(StoredPage kept) throws InterruptedException;
  }

  /**
   * Starts to read.
   *
   * @param target throws while the source's database is unusable
   */
  public FeedPuller(
      Upstream upstream,
      Feed feed,
      Supplier<Target> target,
      InstantSource clock,
      Consumer<UpstreamEvent> events) {
    this.upstream = upstream;
    this.feed = feed;
    this.target = target;
    this.clock = clock;
    this.events = events;
    this.loop = Loop.start("upstream " + upstream.name(), this::step, this::fail);
  }

  public Upstream upstream() {
    return upstream;
  }

  /**
   * As the fetching replica has published it. This replica adds its own failure, which it cannot
   * publish if the database is what fails.
   */
  public LeaseStore.Status status() {
    try {
      var published = target.get().inbox().leases().status();
      return contact.failure().map(published::withFailureIfNone).orElse(published);
    } catch (RuntimeException e) {
      var failure =
          contact.failure().orElseGet(() -> new LeaseStore.Failure(message(e), clock.instant()));
      return new LeaseStore.Status(
          Optional.empty(),
          Optional.empty(),
          new LeaseStore.Contact(contact.at(), contact.lag(), Optional.of(failure)),
          0,
          0,
          /* isFetched= */ false);
    }
  }

  /**
   * The types in the filter that the producer has not sent. They are mistyped, or still to come.
   */
  List<String> unknownTypes() {
    return upstream.types().stream()
        .filter(type -> target.get().types().findCached(type).isEmpty())
        .sorted()
        .toList();
  }

  /** Ends the fetch, without waiting for the thread. */
  public void stop() {
    isClosed = true;
    feed.close();
  }

  @Override
  public void close() {
    stop();
    loop.close();
    if (System.nanoTime() - leasedUntil < 0) {
      release();
    }
    try {
      CompletableFuture.runAsync(() -> target.get().replica().leave(), Thread::startVirtualThread)
          .orTimeout(LEAVE_SECONDS, TimeUnit.SECONDS)
          .join();
    } catch (CompletionException e) {
      // An unusable database must not delay the stop. The other replicas then fetch this one's flow
      // types a little longer, as after a crash.
    }
  }

  private Duration step() throws InterruptedException {
    try {
      return isClosed ? STANDBY : read(target.get());
    } catch (RuntimeException e) {
      fail(e);
      var wait = backoff;
      backoff = Collections.min(List.of(backoff.multipliedBy(2), LONGEST_BACKOFF));
      return wait;
    }
  }

  private Duration read(Target into) throws InterruptedException {
    var inbox = into.inbox();
    into.replica().renewIfDue();
    var longest = isBusy ? BUSY_WAIT : IDLE_WAIT;
    if (!hold(inbox.leases(), longest)) {
      return STANDBY;
    }
    var stored = inbox.state(reporter.scope());
    var replica = into.replica().describe(stored);
    var request = request(stored, replica, longest);
    var fetched = feed.fetch(request, replica);
    if (fetched.isEmpty()) {
      return Duration.ZERO;
    }
    var page = fetched.get();
    reporter.served(request, page);
    into.replica().check(page, stored);
    var state = request.state();
    if (state.source().isEmpty()) {
      into.requireOnly(page.source());
    }
    page.definitions().forEach(definition -> register(into.types(), definition));
    if (!isFilterChecked && page.definitions().isEmpty()) {
      isFilterChecked = true;
      unknownTypes().forEach(type -> events.accept(new UpstreamEvent.TypeUnknown(type)));
    }
    isBusy =
        !page.cursor().equals(state.cursor())
            || !request.flows().isEmpty()
            || !state.actions().isEmpty();
    if (isBusy || page.isReread() || page.coversStoredTypes() || !page.entries().isEmpty()) {
      keep(into, request, page);
    }
    boolean isNews = contact.at().isEmpty() || contact.failure().isPresent();
    contact = new LeaseStore.Contact(Optional.of(clock.instant()), page.lag(), Optional.empty());
    backoff = FIRST_BACKOFF;
    if (isNews) {
      events.accept(new UpstreamEvent.Connected());
      leasedUntil = System.nanoTime();
    }
    return Duration.ZERO;
  }

  /** Parked flows and the feed take turns, so that neither starves. */
  private Feed.Fetch request(InboxSnapshot state, Feed.Replica replica, Duration longest) {
    if (state.version() != version) {
      // The database may have been restored to a state without them.
      definitions.clear();
      reporter.interrupt();
      version = state.version();
    }
    wasBySeq = !wasBySeq && !state.due().isEmpty();
    var request =
        reporter.request(
            state,
            wasBySeq ? state.due() : List.of(),
            List.copyOf(definitions.values()),
            bare -> feed.capacity(bare, replica));
    boolean isUrgent =
        !state.due().isEmpty()
            || !request.state().actions().isEmpty()
            || reporter.isUrgent()
            || contact.at().isEmpty()
            || contact.failure().isPresent();
    boolean isBehind = !state.report().behind().isEmpty() || !state.report().isWhole();
    return request.waiting(isUrgent ? Duration.ZERO : isBehind ? BEHIND_WAIT : longest);
  }

  private void keep(Target into, Feed.Fetch request, Feed.Page page) throws InterruptedException {
    var kept = into.inbox().keep(request, page, upstream.from());
    if (kept.isPresent()) {
      version++;
      if (page.isReread()) {
        events.accept(new UpstreamEvent.Rereading());
      }
      kept.get().parked().forEach(flow -> events.accept(new UpstreamEvent.FlowParked(flow)));
      into.apply(kept.get());
    }
  }

  /** The events of a type that is refused are stored and blocked, so the other types go on. */
  private void register(FlowTypes types, Feed.Definition definition) {
    try {
      var outcome = types.register(FlowType.parse(definition.json().getBytes(UTF_8)));
      if (outcome.isRefused()) {
        events.accept(new UpstreamEvent.DefinitionRefused(definition.type(), outcome.detail()));
      }
    } catch (InvalidFlowType e) {
      events.accept(new UpstreamEvent.DefinitionRefused(definition.type(), message(e)));
    }
    definitions.put(definition.type(), definition.digest());
  }

  /** Whether this replica holds the lease for a fetch that waits so long. */
  private boolean hold(LeaseStore leases, Duration wait) {
    long now = System.nanoTime();
    if (leasedUntil - now > wait.plusSeconds(1).toNanos()) {
      return true;
    }
    if (!isStarting && leasedUntil - now <= 0 && leases.isLeased(owner)) {
      contact = LeaseStore.Contact.NONE;
      return false;
    }
    var duration = wait.plus(LEASE_MARGIN);
    boolean isHeld = leases.lease(new LeaseStore.Lease(owner, duration, isStarting), contact);
    isStarting = false;
    leasedUntil = isHeld ? now + duration.toNanos() : now;
    return isHeld;
  }

  /** Releases the lease, since another replica may reach the producer. */
  private void fail(Throwable cause) {
    if (isClosed) {
      return;
    }
    var message = message(cause);
    if (contact.failure().filter(earlier -> earlier.message().equals(message)).isEmpty()) {
      events.accept(new UpstreamEvent.Failing(message));
    }
    var since = contact.failure().map(LeaseStore.Failure::since).orElseGet(clock::instant);
    contact =
        new LeaseStore.Contact(
            contact.at(), contact.lag(), Optional.of(new LeaseStore.Failure(message, since)));
    release();
  }

  private void release() {
    leasedUntil = System.nanoTime();
    try {
      var _ =
          target
              .get()
              .inbox()
              .leases()
              .lease(new LeaseStore.Lease(owner, Duration.ZERO, /* isForced= */ false), contact);
    } catch (RuntimeException e) {
      // The lease expires by itself, and status() reports a database that fails.
    }
  }

  /** It may quote what a proxy sent. */
  private static String message(Throwable cause) {
    var text = Printable.escape(Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
    return text.codePoints()
        .limit(MESSAGE_CHARACTERS)
        .mapToObj(Character::toString)
        .collect(joining());
  }
}
