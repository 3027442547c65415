package dev.inorder.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.check.Fault.Kind;
import dev.inorder.check.Report.Count;
import dev.inorder.check.rows.ConsumerRows;
import dev.inorder.check.rows.ConsumerRows.EffectRow;
import dev.inorder.check.rows.ConsumerRows.InboxRow;
import dev.inorder.check.rows.ConsumerRows.ProjectionRow;
import dev.inorder.check.rows.Ledger;
import dev.inorder.check.rows.Ledger.BaseRow;
import dev.inorder.check.rows.Ledger.FlowSeq;
import dev.inorder.check.rows.ProducerRows;
import dev.inorder.check.rows.ProducerRows.FlowRow;
import dev.inorder.check.rows.ProducerRows.OutboxRow;
import dev.inorder.check.rows.ProducerRows.Told;
import dev.inorder.event.StoredBody;
import dev.inorder.storage.FrozenDatabase;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Goes through a producer's and a consumer's tables once, flow by flow and step by step, and holds
 * one step at a time.
 */
final class Comparison {
  /** The databases sort ids by their bytes. */
  private static final Comparator<FlowSeq> ORDER =
      Comparator.<FlowSeq, byte[]>comparing(
              place -> place.flow().getBytes(UTF_8), Arrays::compareUnsigned)
          .thenComparingLong(FlowSeq::seq);

  private final Report report;
  private final StoredTypes producerTypes;
  private final StoredTypes consumerTypes;
  private final Ledger<FlowRow> flows;
  private final Ledger<Told> told;
  private final Ledger<OutboxRow> outbox;
  private final Ledger<OutboxRow> earlier;
  private final Ledger<OutboxRow> setAside;
  private final Ledger<FlowSeq> acknowledged;
  private final Ledger<InboxRow> inbox;
  private final Ledger<EffectRow> effects;
  private final Ledger<ProjectionRow> projections;
  private final Ledger<BaseRow> producerBases;
  private final Ledger<BaseRow> consumerBases;
  private final Optional<FrozenDatabase> consumer;
  private final Ledger<FeedCheck.Numbered> numbered;
  private final Optional<ReaderState> reading;
  private final boolean hasProducer;

  /** Either side may be absent. */
  Comparison(
      Report report,
      Optional<FrozenDatabase> before,
      Optional<FrozenDatabase> consumer,
      Optional<FrozenDatabase> after) {
    this.report = report;
    this.hasProducer = after.isPresent();
    this.reading =
        consumer.filter(ReaderState::isReader).map(source -> ReaderState.of(after, source));
    var relayed = before.filter(ignored -> reading.isEmpty());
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
            after.filter(ignored -> reading.map(ReaderState::cursor).orElse(0L) > 0),
            FeedCheck::numbered);
    this.consumer = consumer;
    this.producerBases = Ledger.of(after, BaseRow::ofProducer);
    this.consumerBases = Ledger.of(consumer, BaseRow::ofConsumer);
    this.inbox = Ledger.of(consumer, ConsumerRows::inbox);
    this.effects = Ledger.of(consumer, ConsumerRows::effects);
    this.projections = Ledger.of(consumer, ConsumerRows::projections);
    after.ifPresent(ignored -> report.cover(Report.Side.PRODUCER));
    relayed.ifPresent(ignored -> report.cover(Report.Side.RELAY));
    consumer.ifPresent(ignored -> report.cover(Report.Side.CONSUMER));
  }

  private static StoredTypes types(Optional<FrozenDatabase> database, Report report) {
    return database
        .map(each -> StoredTypes.read(each, report))
        .orElseGet(() -> new StoredTypes(Map.of()));
  }

  void run() {
    reading
        .map(ReaderState::parked)
        .filter(parked -> !parked.isEmpty())
        .ifPresent(parked ->
            report.warn(
                "parked flows are verified only up to where they stopped: " + parked.size()));
    for (var next = next(); next.isPresent(); next = next()) {
      checkFlow(next.get().flow());
    }
  }

  private Optional<FlowSeq> next() {
    return first(
        Stream.of(
            flows.next(),
            told.next(),
            producerBases.next(),
            consumerBases.next(),
            projections.next(),
            nextStep()));
  }

  private Optional<FlowSeq> nextStep() {
    return first(
        Stream.of(outbox, earlier, setAside, acknowledged, numbered, inbox, effects)
            .map(Ledger::next));
  }

  private static Optional<FlowSeq> first(Stream<Optional<FlowSeq>> places) {
    return places.flatMap(Optional::stream).min(ORDER);
  }

  /**
   * Takes at least the row that named the flow, whatever order the rows are in. If a damaged file
   * has the flow once more, that is a flow without steps, which is a fault.
   */
  private void checkFlow(String flow) {
    var whole = new FlowSeq(flow, 0);
    var row = flows.take(whole);
    var projection = projections.take(whole);
    told.take(whole).ifPresent(said -> requireDone(said, projection));
    var committed = new ProducerFlow(flow, producerBases.take(whole), producerTypes, report);
    var applied = new ConsumerFlow(flow, consumerBases.take(whole), consumerTypes, report);
    for (var next = nextStep(); isOf(next, flow); next = nextStep()) {
      checkStep(next.orElseThrow(), committed, applied);
    }
    committed.end(row);
    applied.end(projection);
    if (hasProducer
        && (committed.hasDeleted() || applied.hasDeleted())
        && !committed.hasAcknowledged()) {
      projection.ifPresent(each -> requireSameEvents(row, each));
    }
  }

  /** Deleted events can be compared only by their number and by the histories. */
  private void requireSameEvents(Optional<FlowRow> row, ProjectionRow projection) {
    long seq = row.map(FlowRow::seq).orElse(0L);
    var history = row.flatMap(FlowRow::history);
    boolean hasOtherHistory =
        history.isPresent()
            && projection.history().isPresent()
            && !history.equals(projection.history());
    if ((projection.lastSeq() > seq || (projection.lastSeq() == seq && hasOtherHistory))
        && !ConsumerRows.isOverruled(consumer.orElseThrow(), projection.flow())) {
      report.add(
          Kind.NEVER_COMMITTED,
          projection.flow(),
          "the consumer has applied %d events with history %s, but the producer has committed %d with history %s"
              .formatted(
                  projection.lastSeq(),
                  projection.history().orElse("unknown"),
                  seq,
                  history.orElse("unknown")));
    }
  }

  private void checkStep(FlowSeq place, ProducerFlow committed, ConsumerFlow applied) {
    var written = outbox.take(place);
    var received = inbox.take(place);
    var effect = effects.take(place);
    boolean isAcknowledged = acknowledged.take(place).isPresent();
    boolean isVoided = effect.flatMap(EffectRow::voidedTo).isPresent();
    if (isAcknowledged) {
      committed.acknowledged(written);
    } else {
      written.ifPresent(committed::committed);
    }
    boolean isKept =
        isAcknowledged || reading.filter(each -> each.isAcknowledged(place)).isPresent();
    numbered
        .take(place)
        .filter(ignored -> received.isEmpty() && !isDeleted(place, applied))
        .ifPresent(this::requireNotDue);
    earlier
        .take(place)
        .filter(OutboxRow::accepted)
        .ifPresent(marked -> requireReceived(marked, received, applied));
    received
        .filter(ignored -> hasProducer && !isKept && !isVoided)
        .ifPresent(row -> requireCommitted(row, written, committed));
    setAside.take(place).ifPresent(this::requireNotAccepted);
    if (isKept && received.filter(row -> StoredBody.parse(row.body()).isEmpty()).isPresent()) {
      applied.lostRival(place, received.orElseThrow(), effect);
    } else {
      applied.step(place, received, effect);
    }
  }

  /** Whether the consumer's base, or the base event that is next in its inbox, covers a place. */
  private boolean isDeleted(FlowSeq place, ConsumerFlow applied) {
    return place.seq() <= applied.baseSeq()
        || inbox.peek().filter(next -> isLaterBase(place, next.place(), next.body())).isPresent();
  }

  private boolean isDeleted(FlowSeq place, ProducerFlow committed) {
    return place.seq() <= committed.baseSeq()
        || outbox.peek().filter(next -> isLaterBase(place, next.place(), next.body())).isPresent();
  }

  private static boolean isLaterBase(FlowSeq place, FlowSeq next, String body) {
    return next.flow().equals(place.flow()) && StoredEvent.isBase(body);
  }

  /** One side may have a base event where the other still has the event that it stands in for. */
  private static boolean isSame(InboxRow received, OutboxRow written) {
    return received.body().equals(written.body())
        || StoredEvent.isBase(received.body())
        || StoredEvent.isBase(written.body());
  }

  private void requireReceived(
      OutboxRow marked, Optional<InboxRow> received, ConsumerFlow applied) {
    if (!received
        .map(row -> isSame(row, marked))
        .orElseGet(() -> isDeleted(marked.place(), applied))) {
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

  private void requireCommitted(InboxRow row, Optional<OutboxRow> written, ProducerFlow committed) {
    if (!written
        .map(event -> isSame(row, event))
        .orElseGet(() -> isDeleted(row.place(), committed))) {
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

  private static boolean isOf(Optional<FlowSeq> place, String flow) {
    return place.filter(next -> next.flow().equals(flow)).isPresent();
  }
}
