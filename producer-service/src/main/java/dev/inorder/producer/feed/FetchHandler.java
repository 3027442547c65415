package dev.inorder.producer.feed;

import dev.inorder.event.SourceId;
import dev.inorder.kit.service.OldPeer;
import dev.inorder.producer.epoch.RestoreDetector;
import dev.inorder.producer.feed.Fetch.FetchOutcome;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.model.ReaderReport.ReportReceipt;
import dev.inorder.producer.watch.FlowWatches;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Serves a reader's fetch: records its progress, finds its position in the feed, and returns the
 * next page of events or waits for one.
 *
 * @param clock the same at all replicas
 * @param rewinds told of each reader that is sent back because its cursor is not of this feed
 */
public record FetchHandler(
    Producer producer,
    FeedStore feed,
    FeedHead head,
    ReaderPositionCache positionCache,
    ReaderStore readers,
    RestoreDetector recovery,
    FlowWatches watches,
    InstantSource clock,
    Consumer<String> rewinds,
    Consumer<OldPeer> oldPeers) {
  /**
   * Progress is written no more often unless somebody waits for it, so it costs no row per event.
   */
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(1);

  /** This producer, as its readers know it. */
  public record Producer(Optional<String> name, SourceId source, boolean hasRelay) {}

  FetchOutcome fetch(Fetch request) throws InterruptedException {
    var caller = request.caller();
    if (caller.producer().isPresent()
        && producer.name.isPresent()
        && !caller.producer().equals(producer.name)) {
      return new FetchOutcome.AnotherProducer(caller.producer().get(), producer.name.get());
    }
    if (caller.source().filter(source -> !source.equals(producer.source)).isPresent()) {
      return new FetchOutcome.AnotherSource(caller.source().get());
    }
    long seen = head.begin();
    if (request.cursor().isEmpty()) {
      head.catchUp();
    }
    var cached = positionCache.take(request);
    var place =
        cached
            .map(ReaderPositionCache.CachedReaderPosition::place)
            .orElseGet(() -> feed.locate(request));
    var reader = place.reader().or(() -> readers.create(newReader(request, place), place.anchor()));
    if (reader.isEmpty()) {
      return new FetchOutcome.TooManyReaders();
    }
    if (!reader.get().consumer().equals(caller.consumer())) {
      return new FetchOutcome.AnotherConsumer(reader.get());
    }
    if (!isAdmitted(caller, reader.get())) {
      reader = readers.admit(caller, place, clock.instant());
      if (reader.isEmpty()) {
        return new FetchOutcome.TooManyCopies();
      }
    }
    if (place.status() == FeedStore.Status.LOST) {
      recovery.lost(place.cursor().orElseThrow().epoch(), "reader " + caller.name());
    }
    return isRestored(request, place, reader.get())
        ? new FetchOutcome.Restored()
        : serve(
            request,
            place,
            reader.get(),
            cached.map(ReaderPositionCache.CachedReaderPosition::seen).orElse(seen));
  }

  /**
   * After pg_upgrade, the readers stand in for the relay's consumer in saying that nothing was
   * lost.
   */
  public void confirmUpgrade() {
    var epoch = recovery.epoch();
    if (!producer.hasRelay
        && epoch.awaitsConfirmation()
        && readers.all().stream()
            .allMatch(each -> each.isAhead(epoch).equals(Optional.of(false)))) {
      recovery.compare(Optional.empty());
    }
  }

  /**
   * Only a process's first fetch, which has no bookmark, updates its host. A proxy may change the
   * address with each one.
   */
  private static boolean isAdmitted(Fetch.Caller caller, Reader reader) {
    return caller.instance().stream()
        .allMatch(caller.bookmark().isPresent() ? reader::isAt : reader::hasAdmitted);
  }

  private Reader newReader(Fetch request, FeedStore.ReaderPosition place) {
    var now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    long start = request.isFromNow() ? place.start() : 0;
    var caller = request.caller();
    return new Reader(
        caller.name(),
        caller.consumer(),
        request.filter(),
        caller.url(),
        new Reader.Start(start, now),
        new Reader.Progress(start, start, 0, now),
        Optional.empty(),
        request.filter(),
        /* isNarrowed= */ false,
        Optional.empty());
  }

  /** A restored producer serves nobody, and notes who has events that it lost. */
  private boolean isRestored(Fetch request, FeedStore.ReaderPosition place, Reader reader) {
    recovery
        .epoch()
        .restored()
        .filter(ignored -> place.isAhead() || !request.caller().mayPredateRestore())
        .ifPresent(restored -> {
          readers.compared(
              reader.name(),
              request.caller().url(),
              new Reader.Comparison(restored.since(), place.isAhead()),
              clock.instant());
          confirmUpgrade();
        });
    return recovery.isRestored();
  }

  private FetchOutcome serve(
      Fetch request, FeedStore.ReaderPosition place, Reader reader, long seen)
      throws InterruptedException {
    var pastTypes = place.pastTypes(reader, request);
    checkRelease(request, pastTypes);
    var stored = request.storedTypes();
    boolean lacksErasures = !stored.stream().allMatch(pastTypes::matches);
    boolean coversStored = !stored.isEmpty() && !lacksErasures;
    // The reader repeats its stored types until all are covered, so it is sent back only then.
    boolean isWidened =
        place
            .cursor()
            .filter(cursor ->
                !cursor.filter().covers(request.filter())
                    || (coversStored && !stored.stream().allMatch(cursor.filter()::matches)))
            .isPresent();
    long after = isWidened ? reader.start().number() : continuation(place, reader);
    if (place.isAhead()) {
      rewinds.accept(reader.name());
    }

    var bookmark = reader.copy().map(Reader.Copy::bookmark);
    var contact =
        new Reader.Contact(
            request.caller().name(),
            request.filter(),
            request.caller().url(),
            after,
            place.status() == FeedStore.Status.HELD && !isWidened,
            place.anchor(),
            request.report(),
            clock.instant(),
            request.caller().instance(),
            request.caller().bookmark(),
            pastTypes,
            request.requestsAllTypes(),
            lacksErasures);
    var delay = delay(reader, contact);
    long recordAt = System.nanoTime() + delay.toNanos();
    var receipt = delay.isPositive() ? Optional.<ReportReceipt>empty() : record(contact);
    if (place.idle().isPresent()
        && !isWidened
        && !await(seen, request.longestWait(), delay, contact)) {
      return new FetchOutcome.Served(place.idle().get(), false, bookmark, receipt, coversStored);
    }
    long seenBeforeRead = head.seen();
    var read = feed.read(request, place, reader, after);
    // After a record, the next fetch must read the reader's row again.
    if (System.nanoTime() - recordAt < 0) {
      positionCache.remember(request, read, seenBeforeRead);
    }
    return new FetchOutcome.Served(
        read.page(), place.isAhead() || isWidened, bookmark, receipt, coversStored);
  }

  /** A reader of release 0.3 sends no instance. */
  private void checkRelease(Fetch request, Reader.TypeFilter pastTypes) {
    if (request.caller().instance().isPresent()) {
      return;
    }
    var reader = "reader " + request.caller().name();
    if (!request.filter().covers(pastTypes)) {
      oldPeers.accept(new OldPeer(reader, OldPeer.Feature.DROPPED_TYPES));
    }
    if (recovery.epoch().followsResume()) {
      oldPeers.accept(new OldPeer(reader, OldPeer.Feature.REUSED_SEQS));
    }
  }

  /**
   * A cursor that is not held goes back to what is known to be shared, but not behind the start.
   */
  private static long continuation(FeedStore.ReaderPosition place, Reader reader) {
    return place.status() == FeedStore.Status.HELD
        ? place.shared()
        : Math.max(reader.start().number(), Math.min(place.shared(), reader.progress().fetched()));
  }

  /** Waits for events, and records a contact that was put off when its time has come. */
  private boolean await(long seen, Duration longest, Duration delay, Reader.Contact contact)
      throws InterruptedException {
    if (!delay.isPositive() || delay.compareTo(longest) > 0) {
      return head.await(seen, longest);
    }
    if (head.await(seen, delay)) {
      return true;
    }
    record(contact);
    return head.await(seen, longest.minus(delay));
  }

  /** How long the record of a contact can wait. What takes progress back or is said once cannot. */
  private Duration delay(Reader reader, Reader.Contact contact) {
    var progress = reader.progress();
    boolean isUrgent =
        contact.fetched() < progress.fetched()
            || !contact.filter().equals(reader.filter())
            || !contact.pastTypes().equals(reader.pastTypes())
            || !contact.report().decisions().isEmpty()
            || contact.report().part().isPresent()
            || contact.report().stalledFlows() != progress.stalledFlows()
            || (watches.flows() > 0 && contact.fetched() != progress.proven());
    var left = REPORT_INTERVAL.minus(Duration.between(progress.seenAt(), contact.at()));
    return isUrgent || left.compareTo(REPORT_INTERVAL) > 0 ? Duration.ZERO : left;
  }

  private Optional<ReportReceipt> record(Reader.Contact contact) {
    var recorded = readers.record(contact);
    if (recorded.hasChanged()) {
      watches.allChanged();
    }
    return recorded.receipt();
  }
}
