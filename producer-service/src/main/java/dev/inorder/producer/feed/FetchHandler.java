package dev.inorder.producer.feed;

import dev.inorder.event.SourceId;
import dev.inorder.producer.continuity.FetchGate;
import dev.inorder.producer.continuity.FetchVerdict;
import dev.inorder.producer.continuity.ReaderPosition;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.model.ReportReceipt;
import dev.inorder.producer.watch.FlowWatches;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Serves a reader's fetch: finds its position in the feed, records its progress, and returns the
 * next page of events or waits for one.
 */
public record FetchHandler(
    Producer producer,
    FeedStore feed,
    FeedHead head,
    ReaderPositionCache positionCache,
    ReaderStore readers,
    FetchGate gate,
    FlowWatches watches) {
  /** Progress is written no more often unless it is urgent, so it costs no write per event. */
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(1);

  /** This producer, as its readers know it. */
  public record Producer(Optional<String> name, SourceId source) {}

  /**
   * A fetch, with what has been looked up for it.
   *
   * @param seen how often the feed had grown before the lookup, so that waiting misses no later
   *     commit
   */
  private record Lookup(
      Fetch request, FeedStore.Located located, long seen, Duration longestWait) {}

  FetchOutcome fetch(Fetch request, Duration longestWait) throws InterruptedException {
    var caller = request.caller();
    if (caller.producer().isPresent()
        && producer.name.isPresent()
        && !caller.producer().equals(producer.name)) {
      return new FetchOutcome.AnotherProducer(caller.producer().get(), producer.name.get());
    }
    if (caller.source().filter(source -> !source.equals(producer.source)).isPresent()) {
      return new FetchOutcome.AnotherSource(caller.source().get());
    }
    var lookup = lookUp(request, longestWait);
    var position = lookup.located.position();
    var row =
        position.row().or(() -> readers.create(newReader(request, position), position.anchor()));
    if (row.isEmpty()) {
      return new FetchOutcome.TooManyReaders();
    }
    return switch (gate.check(caller, position, row.get())) {
      case FetchVerdict.Rejection why -> new FetchOutcome.Rejected(why);
      case FetchVerdict.Admitted admitted -> serve(lookup, admitted);
    };
  }

  private Lookup lookUp(Fetch request, Duration longestWait) {
    long seen = head.begin();
    if (request.cursor().isEmpty()) {
      // A reader that starts from now must not get what is committed but not yet numbered.
      head.catchUp();
    }
    return positionCache
        .take(request)
        .filter(ignored -> longestWait.isPositive())
        .map(cached -> new Lookup(request, cached.located(), cached.seen(), longestWait))
        .orElseGet(() -> new Lookup(request, feed.locate(request), seen, longestWait));
  }

  private Reader newReader(Fetch request, ReaderPosition position) {
    var now = gate.clock().instant().truncatedTo(ChronoUnit.MILLIS);
    long start = request.isFromNow() ? position.start() : 0;
    var caller = request.caller();
    return new Reader(
        caller.name(),
        caller.consumer(),
        request.filter(),
        caller.url(),
        new Reader.Start(start, now),
        new Reader.Progress(start, start, 0, now),
        request.filter(),
        /* isNarrowed= */ false);
  }

  private FetchOutcome serve(Lookup lookup, FetchVerdict.Admitted admitted)
      throws InterruptedException {
    var request = lookup.request;
    var position = lookup.located.position();
    var row = admitted.row();
    var pastTypes = request.pastTypes(row.reader(), position.filter());
    boolean isWidened =
        position.filter().filter(read -> request.isWiderThan(read, pastTypes)).isPresent();
    var contact =
        new Reader.Contact(
            isWidened ? row.reader().start().number() : admitted.after(),
            admitted.isContinued() && !isWidened,
            position.anchor(),
            pastTypes,
            gate.clock().instant());
    var delay = delay(row.reader(), request, contact);
    long recordAt = System.nanoTime() + delay.toNanos();
    var receipt = delay.isPositive() ? Optional.<ReportReceipt>empty() : record(request, contact);
    boolean coversStored = request.coversStoredTypes(pastTypes);
    var idle = lookup.located.idle();
    if (idle.isPresent() && !isWidened && !await(lookup, delay, contact)) {
      return new FetchOutcome.Served(idle.get(), false, row, receipt, coversStored);
    }
    long seenBeforeRead = head.seen();
    var read = feed.read(request, lookup.located, row, contact);
    // Once its progress is due, this fetch may have written the reader's row. The next fetch must
    // then read that row again, instead of finding the old one in the cache.
    if (System.nanoTime() - recordAt < 0) {
      positionCache.remember(request, read, seenBeforeRead);
    }
    return new FetchOutcome.Served(
        read.page(), admitted.isSentBack() || isWidened, row, receipt, coversStored);
  }

  /** Returns whether events have come. It records the delayed progress when that is due. */
  private boolean await(Lookup lookup, Duration delay, Reader.Contact contact)
      throws InterruptedException {
    if (!delay.isPositive() || delay.compareTo(lookup.longestWait) > 0) {
      return head.await(lookup.seen, lookup.longestWait);
    }
    if (head.await(lookup.seen, delay)) {
      return true;
    }
    record(lookup.request, contact);
    return head.await(lookup.seen, lookup.longestWait.minus(delay));
  }

  /**
   * How long recording a fetch can wait. It cannot if retention might delete what the reader needs
   * again, if the reader will not repeat its report, or if a client waits for that progress.
   */
  private Duration delay(Reader reader, Fetch request, Reader.Contact contact) {
    var progress = reader.progress();
    var report = request.report();
    boolean isUrgent =
        contact.fetched() < progress.fetched()
            || !request.filter().equals(reader.filter())
            || !contact.pastTypes().equals(reader.pastTypes())
            || !report.decisions().isEmpty()
            || report.part().isPresent()
            || report.stalledFlows() != progress.stalledFlows()
            || (watches.flows() > 0 && contact.fetched() != progress.proven());
    var left = REPORT_INTERVAL.minus(Duration.between(progress.seenAt(), contact.at()));
    return isUrgent || left.compareTo(REPORT_INTERVAL) > 0 ? Duration.ZERO : left;
  }

  private Optional<ReportReceipt> record(Fetch request, Reader.Contact contact) {
    var recorded = readers.record(request, contact);
    if (recorded.hasChanged()) {
      watches.allChanged();
    }
    return recorded.receipt();
  }
}
