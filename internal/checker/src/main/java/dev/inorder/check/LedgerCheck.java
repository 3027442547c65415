package dev.inorder.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.check.ConsumerRows.EffectRow;
import dev.inorder.check.ConsumerRows.InboxRow;
import dev.inorder.check.ConsumerRows.ProjectionRow;
import dev.inorder.check.Fault.Kind;
import dev.inorder.check.Ledger.Place;
import dev.inorder.check.ProducerRows.FlowRow;
import dev.inorder.check.ProducerRows.OutboxRow;
import dev.inorder.check.ProducerRows.Told;
import dev.inorder.check.Report.Count;
import dev.inorder.event.StoredBody;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.FrozenDatabase;
import dev.inorder.storage.postgres.FrozenSchema;
import dev.inorder.storage.service.Storage;
import dev.inorder.storage.sqlite.FrozenFile;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether the three ledgers are in order: each flow's effects are exactly its committed steps so
 * far, in order, once; what is accepted is in the inbox; and nothing is there that was not
 * committed. It goes through both databases once, flow by flow and step by step, and holds one step
 * at a time.
 *
 * <p>The databases may be in use. No moment is common to both, so the producer's is looked at
 * twice: what it had as accepted before the consumer's moment must be in the inbox, and what is in
 * the inbox must be committed by the moment after.
 *
 * <p>The producer's marks belong to the relay's consumer. A reader is held to its own cursor
 * instead.
 */
public final class LedgerCheck {
  /** The databases sort ids by their bytes. */
  private static final Comparator<Place> ORDER =
      Comparator.<Place, byte[]>comparing(
              place -> place.flow().getBytes(UTF_8), Arrays::compareUnsigned)
          .thenComparingLong(Place::seq);

  private final Report report;
  private final StoredTypes producerTypes;
  private final StoredTypes consumerTypes;
  private final Ledger<FlowRow> flows;
  private final Ledger<Told> told;
  private final Ledger<OutboxRow> outbox;
  private final Ledger<OutboxRow> earlier;
  private final Ledger<OutboxRow> setAside;
  private final Ledger<Place> acknowledged;
  private final Ledger<InboxRow> inbox;
  private final Ledger<EffectRow> effects;
  private final Ledger<ProjectionRow> projections;
  private final Ledger<FeedCheck.Numbered> numbered;
  private final Optional<Reading> reading;
  private final boolean hasProducer;

  /** Either side may be absent. */
  private LedgerCheck(
      Report report,
      Optional<FrozenDatabase> before,
      Optional<FrozenDatabase> consumer,
      Optional<FrozenDatabase> after) {
    this.report = report;
    this.hasProducer = after.isPresent();
    this.reading = consumer.filter(Reading::isReader).map(source -> Reading.of(after, source));
    var relayed = before.filter(_ -> reading.isEmpty());
    this.producerTypes = types(after, report);
    this.consumerTypes = types(consumer, report);
    this.flows = Ledger.of(after, ProducerRows::flows);
    this.told = Ledger.of(relayed, ProducerRows::told);
    this.outbox = Ledger.of(after, ProducerRows::outbox);
    this.earlier = Ledger.of(relayed, ProducerRows::outbox);
    this.setAside = Ledger.of(after, ProducerRows::setAside);
    this.acknowledged = Ledger.of(after, ProducerRows::acknowledged);
    this.numbered =
        Ledger.of(
            after.filter(_ -> reading.map(Reading::cursor).orElse(0L) > 0), FeedCheck::numbered);
    this.inbox = Ledger.of(consumer, ConsumerRows::inbox);
    this.effects = Ledger.of(consumer, ConsumerRows::effects);
    this.projections = Ledger.of(consumer, ConsumerRows::projections);
    after.ifPresent(_ -> report.cover(Report.Side.PRODUCER));
    relayed.ifPresent(_ -> report.cover(Report.Side.RELAY));
    consumer.ifPresent(_ -> report.cover(Report.Side.CONSUMER));
  }

  private static StoredTypes types(Optional<FrozenDatabase> database, Report report) {
    return database
        .map(each -> StoredTypes.read(each, report))
        .orElseGet(() -> new StoredTypes(Map.of()));
  }

  /**
   * Checks a producer against the consumer's database for its source, which may be a reader's, and
   * what clients were answered.
   *
   * @param history of the answers that clients of this producer got; may be empty
   * @throws DatabaseUnusable if one of them cannot be read or is not what it should be
   */
  public static Report of(Storage producerDb, Storage consumerDb, List<Answered> history) {
    Optional<Storage> additional;
    try (var before = freeze(producerDb, ProducerRows.APPLICATION_ID, ProducerRows.LARGE_COLUMNS);
        var consumer = freeze(consumerDb, ConsumerRows.APPLICATION_ID, ConsumerRows.LARGE_COLUMNS);
        var after = before.later()) {
      additional = Sources.additional(before, consumerDb, consumer);
      if (additional.isEmpty()) {
        var report = compare(before, consumer, after);
        if (report.isCompared()) {
          history.forEach(answered -> answered.check(after, report));
          SubscriptionCheck.definitionsElsewhere(consumerDb, consumer)
              .ifPresent(first -> checkSubscriptionsOf(first, consumer, report));
        }
        return report;
      }
    }
    return of(producerDb, additional.get(), history).of(additional.get());
  }

  /** Checks a producer's database alone. */
  public static Report ofProducer(Storage producerDb) {
    try (var producer =
        freeze(producerDb, ProducerRows.APPLICATION_ID, ProducerRows.LARGE_COLUMNS)) {
      return checkAlone(producer);
    }
  }

  /** Checks the database of one source alone. */
  public static Report ofSource(Storage sourceDb) {
    var report = new Report();
    try (var source = freeze(sourceDb, ConsumerRows.APPLICATION_ID, ConsumerRows.LARGE_COLUMNS)) {
      checkAlone(source, source, report);
      if (report.isCompared()) {
        checkLedgers(source, report);
        SubscriptionCheck.definitionsElsewhere(sourceDb, source)
            .ifPresent(first -> checkSubscriptionsOf(first, source, report));
      }
    }
    return report;
  }

  static Report checkAlone(FrozenDatabase producer) {
    var report = new Report();
    requireSound(producer, report);
    if (report.isInOrder()) {
      AuditCheck.run(producer, report);
      FeedCheck.run(producer, report);
      new LedgerCheck(report, Optional.empty(), Optional.empty(), Optional.of(producer)).run();
    }
    return report;
  }

  /**
   * Checks a source's file, audit and subscriptions.
   *
   * @param first the first source's database, which has the subscriptions' definitions
   */
  static void checkAlone(FrozenDatabase first, FrozenDatabase source, Report report) {
    requireSound(source, report);
    if (report.count(Kind.DAMAGED_FILE) == 0) {
      AuditCheck.run(source, report);
      SubscriptionCheck.run(first, source, report);
    }
  }

  /** Compares a source's inbox, effects and projections with each other. */
  static void checkLedgers(FrozenDatabase source, Report report) {
    new LedgerCheck(report, Optional.empty(), Optional.of(source), Optional.empty()).run();
  }

  private static void checkSubscriptionsOf(Storage firstDb, FrozenDatabase source, Report report) {
    FrozenDatabase first;
    try {
      first = freeze(firstDb, ConsumerRows.APPLICATION_ID, Map.of());
    } catch (DatabaseUnusable e) {
      report.warn("subscriptions are not verified without their definitions: " + e.getMessage());
      return;
    }
    try (first) {
      SubscriptionCheck.run(first, source, report);
    }
  }

  static FrozenDatabase freeze(Storage storage, int service, Map<String, String> largeColumns) {
    return switch (storage) {
      case Storage.LocalFile(var file) -> FrozenFile.open(file, service);
      case Storage.Server(var url, _) -> FrozenSchema.open(url, service, largeColumns);
    };
  }

  /**
   * Checks databases that are open.
   *
   * @param before the producer's, as it was before the consumer's moment
   * @param after the producer's, as it was after that
   */
  static Report compare(FrozenDatabase before, FrozenDatabase consumer, FrozenDatabase after) {
    var report = new Report();
    requireSound(after, report);
    requireSound(consumer, report);
    if (report.isInOrder()) {
      AuditCheck.run(after, report);
      AuditCheck.run(consumer, report);
      FeedCheck.run(after, report);
      if (!Sources.reportMismatch(after, consumer, report)) {
        new LedgerCheck(report, Optional.of(before), Optional.of(consumer), Optional.of(after))
            .run();
      }
      SubscriptionCheck.run(consumer, consumer, report);
    }
    return report;
  }

  private static void requireSound(FrozenDatabase database, Report report) {
    database.warning().ifPresent(report::warn);
    var said = database.soundness();
    if (!said.equals("ok")) {
      report.add(Kind.DAMAGED_FILE, database.name(), said);
    }
  }

  private void run() {
    reading
        .map(Reading::parked)
        .filter(parked -> !parked.isEmpty())
        .ifPresent(parked ->
            report.warn(
                "parked flows are verified only up to where they stopped: " + parked.size()));
    for (var next = next(); next.isPresent(); next = next()) {
      checkFlow(next.get().flow());
    }
  }

  private Optional<Place> next() {
    return first(Stream.of(flows.next(), told.next(), projections.next(), nextStep()));
  }

  private Optional<Place> nextStep() {
    return first(
        Stream.of(outbox, earlier, setAside, acknowledged, numbered, inbox, effects)
            .map(Ledger::next));
  }

  private static Optional<Place> first(Stream<Optional<Place>> places) {
    return places.flatMap(Optional::stream).min(ORDER);
  }

  /**
   * Takes at least the row that named the flow, whatever order the rows are in. If a damaged file
   * has the flow once more, that is a flow without steps, which is a fault.
   */
  private void checkFlow(String flow) {
    var whole = new Place(flow, 0);
    var row = flows.take(whole);
    var projection = projections.take(whole);
    told.take(whole).ifPresent(said -> requireDone(said, projection));
    var committed = new ProducerFlow(flow, producerTypes, report);
    var applied = new ConsumerFlow(flow, consumerTypes, report);
    for (var next = nextStep(); isOf(next, flow); next = nextStep()) {
      checkStep(next.orElseThrow(), committed, applied);
    }
    committed.end(row);
    applied.end(projection);
  }

  private void checkStep(Place place, ProducerFlow committed, ConsumerFlow applied) {
    var written = outbox.take(place);
    var received = inbox.take(place);
    var effect = effects.take(place);
    boolean isAcknowledged = acknowledged.take(place).isPresent();
    boolean isVoided = effect.flatMap(EffectRow::voidedTo).isPresent();
    written.ifPresent(isAcknowledged ? committed::acknowledged : committed::committed);
    boolean isKept =
        isAcknowledged || reading.filter(each -> each.isAcknowledged(place)).isPresent();
    numbered.take(place).filter(_ -> received.isEmpty()).ifPresent(this::requireNotDue);
    earlier
        .take(place)
        .filter(OutboxRow::accepted)
        .ifPresent(marked -> requireReceived(marked, received));
    received
        .filter(_ -> hasProducer && !isKept && !isVoided)
        .ifPresent(row -> requireCommitted(row, written));
    setAside.take(place).ifPresent(this::requireNotAccepted);
    if (isKept && received.filter(row -> StoredBody.parse(row.body()).isEmpty()).isPresent()) {
      applied.lostRival(place, received.orElseThrow(), effect);
    } else {
      applied.step(place, received, effect);
    }
  }

  private void requireReceived(OutboxRow marked, Optional<InboxRow> received) {
    if (received.filter(row -> row.body().equals(marked.body())).isEmpty()) {
      report.add(
          Kind.ACCEPTED_AND_NOT_RECEIVED,
          marked.place().toString(),
          "the inbox has %s, but the outbox marks %s as accepted"
              .formatted(received.map(InboxRow::body).orElse("nothing"), marked.body()));
    }
  }

  private void requireNotDue(FeedCheck.Numbered event) {
    reading
        .filter(each -> each.isDue(event))
        .ifPresent(each ->
            report.add(
                Kind.MISSING_FROM_READER,
                event.place().toString(),
                "it has number %d and the cursor is at %d, but it is not in the inbox and its flow is not parked"
                    .formatted(event.number(), each.cursor())));
  }

  private void requireDone(Told said, Optional<ProjectionRow> projection) {
    long done = projection.map(ProjectionRow::lastSeq).orElse(0L);
    if (done < said.applied()) {
      report.add(
          Kind.TOLD_AND_NOT_DONE,
          said.flow(),
          "the producer records %d events as applied, but the consumer applied %d"
              .formatted(said.applied(), done));
    }
  }

  private void requireCommitted(InboxRow row, Optional<OutboxRow> written) {
    if (written.filter(event -> event.body().equals(row.body())).isEmpty()) {
      report.add(
          Kind.NEVER_COMMITTED,
          row.place().toString(),
          "the inbox has %s, but the outbox has %s"
              .formatted(row.body(), written.map(OutboxRow::body).orElse("nothing")));
    }
  }

  private void requireNotAccepted(OutboxRow row) {
    report.count(Count.QUARANTINED);
    if (row.accepted()) {
      report.add(Kind.ACCEPTED_AND_SET_ASIDE, row.place().toString(), row.event());
    }
  }

  private static boolean isOf(Optional<Place> place, String flow) {
    return place.filter(next -> next.flow().equals(flow)).isPresent();
  }
}
