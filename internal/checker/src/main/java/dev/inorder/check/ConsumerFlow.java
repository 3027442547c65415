package dev.inorder.check;

import dev.inorder.check.Fault.Kind;
import dev.inorder.check.Report.Count;
import dev.inorder.check.rows.ConsumerRows;
import dev.inorder.check.rows.ConsumerRows.EffectRow;
import dev.inorder.check.rows.ConsumerRows.InboxRow;
import dev.inorder.check.rows.ConsumerRows.ProjectionRow;
import dev.inorder.check.rows.Ledger.BaseRow;
import dev.inorder.check.rows.Ledger.FlowSeq;
import dev.inorder.event.Base;
import dev.inorder.event.Event;
import dev.inorder.types.FlowType;
import dev.inorder.types.MergedData;
import java.util.Optional;

/** One flow at the consumer: step by step its inbox and its effects, and then its projection. */
final class ConsumerFlow {
  private final String flow;
  private final Report report;
  private final StoredTypes types;
  private final long baseSeq;
  private Optional<Fold> fold;
  private long lastPosition;
  private Optional<String> voidedTo = Optional.empty();
  private Optional<MergedData> merged = Optional.empty();

  private boolean hasDeleted;
  private boolean isErased;

  ConsumerFlow(String flow, Optional<BaseRow> base, StoredTypes types, Report report) {
    this.types = types;
    this.flow = flow;
    this.report = report;
    this.baseSeq = base.map(row -> row.place().seq()).orElse(0L);
    this.fold = Optional.of(Fold.start(base));
    this.lastPosition = base.map(BaseRow::position).orElse(0L);
    this.hasDeleted = base.isPresent();
    report.count(Count.DELETED_AT_CONSUMER, baseSeq);
  }

  boolean hasDeleted() {
    return hasDeleted;
  }

  long baseSeq() {
    return baseSeq;
  }

  void step(FlowSeq place, Optional<InboxRow> received, Optional<EffectRow> effect) {
    received.ifPresent(this::count);
    if (place.seq() <= baseSeq) {
      // An erasure leaves the database's newest effect until its own follows.
      received
          .map(InboxRow::event)
          .or(() -> effect.filter(ignored -> place.seq() < baseSeq).map(EffectRow::event))
          .ifPresent(id ->
              report.add(
                  Kind.BELOW_BASE,
                  place.toString(),
                  "the consumer has %s, but the flow is deleted up to seq %d"
                      .formatted(id, baseSeq)));
      return;
    }
    var event = received.flatMap(row -> StoredEvent.read(report, place, row.event(), row.body()));
    // A pending erasure may have deleted the merged data already.
    hasDeleted |= event.filter(step -> step.kind().isErasure()).isPresent();
    requireMarkLikeEffect(place, received, effect);
    if (effect.isPresent()) {
      done(place, event, effect.get());
    }
  }

  /** The damaged rival of an acknowledged event, of which no copy exists. */
  void lostRival(FlowSeq place, InboxRow received, Optional<EffectRow> effect) {
    count(received);
    requireMarkLikeEffect(place, Optional.of(received), effect);
    report.warn(
        "the effects of flow %s are not verified: %s is damaged".formatted(flow, received.event()));
    fold = Optional.empty();
  }

  /** Compares with the projection; of a flow whose effects are at fault nothing more is said. */
  void end(Optional<ProjectionRow> row) {
    fold.map(stands -> row(stands, row))
        .filter(expected -> !expected.equals(row))
        .ifPresent(expected ->
            report.add(
                Kind.PROJECTION_UNLIKE_EFFECTS,
                flow,
                "the projection has %s, but its effects give %s"
                    .formatted(text(row), text(expected))));
  }

  private void count(InboxRow row) {
    report.count(Count.RECEIVED);
    report.count(
        switch (row.state()) {
          case "applied" -> Count.APPLIED;
          case "blocked" -> Count.BLOCKED;
          default -> Count.PENDING;
        });
  }

  private void requireMarkLikeEffect(
      FlowSeq place, Optional<InboxRow> received, Optional<EffectRow> effect) {
    var marked = received.filter(InboxRow::isApplied).map(InboxRow::event);
    var done = effect.map(EffectRow::event);
    if (!marked.equals(done)) {
      report.add(
          Kind.MARK_UNLIKE_EFFECT,
          place.toString(),
          "the inbox marks %s as applied, but the effect is for %s"
              .formatted(marked.orElse("nothing"), done.orElse("nothing")));
    }
  }

  private void done(FlowSeq place, Optional<Event> event, EffectRow effect) {
    var before = fold;
    boolean isBase = event.filter(step -> step.kind().isBase()).isPresent();
    boolean isNext = before.filter(stands -> isBase || stands.seq() + 1 == place.seq()).isPresent();
    if (before.isPresent() && (!isNext || effect.position() <= lastPosition)) {
      report.add(
          Kind.OUT_OF_ORDER,
          place.toString(),
          "applied after seq %d of its flow, at position %d; the previous effect is at position %d"
              .formatted(before.get().seq(), effect.position(), lastPosition));
    }
    lastPosition = effect.position();
    voidedTo = effect.voidedTo();
    voidedTo.ifPresent(ignored -> report.count(Count.VOIDED));
    fold = event.flatMap(step -> before.flatMap(stands -> after(stands, step)));
    if (isNext && event.isPresent()) {
      requireEffectLikeEvent(place, event.get(), effect);
      event.filter(ignored -> voidedTo.isEmpty()).ifPresent(this::merge);
    }
  }

  private Optional<Fold> after(Fold stands, Event event) {
    var base = Base.of(event);
    if (base.isPresent()) {
      hasDeleted = true;
      report.count(Count.DELETED_AT_CONSUMER, event.seq() - stands.seq());
      return stands.jump(base.get());
    }
    isErased = event.kind().isErasure();
    return voidedTo.isPresent()
        ? stands.afterVoid(event, voidedTo.get(), types)
        : stands.after(event, types);
  }

  private void merge(Event event) {
    if (merged.isEmpty()) {
      merged = types.of(event.kind()).filter(FlowType::merges).map(ignored -> new MergedData("{}"));
    }
    merged.ifPresent(data -> data.add(event));
  }

  private void requireEffectLikeEvent(FlowSeq place, Event event, EffectRow effect) {
    var expected =
        fold.map(stands ->
            new EffectRow(
                place,
                effect.event(),
                event.kind().value(),
                FlowType.held(stands.standing()),
                effect.position(),
                effect.voidedTo()));
    if (!expected.equals(Optional.of(effect))) {
      report.add(
          Kind.OTHER_EFFECT,
          place.toString(),
          "the effect is %s, but its event gives %s"
              .formatted(effect, expected.map(EffectRow::toString).orElse("no effect")));
    }
  }

  /** Data that cannot be merged again is taken as it is. */
  private Optional<String> expectedData(Optional<ProjectionRow> stored) {
    if (isErased) {
      return Optional.empty();
    }
    return hasDeleted
        ? stored.flatMap(ProjectionRow::data)
        : merged.map(data -> ConsumerRows.dataDigest(data.text().orElse("")));
  }

  private Optional<ProjectionRow> row(Fold stands, Optional<ProjectionRow> stored) {
    return Optional.of(stands)
        .filter(after -> after.seq() > 0)
        .map(after ->
            new ProjectionRow(
                flow,
                after.seq(),
                voidedTo.orElse(after.standing().state()),
                FlowType.held(after.standing()),
                after.expectedHistory(stored.flatMap(ProjectionRow::history)),
                after.type(),
                expectedData(stored)));
  }

  private static String text(Optional<ProjectionRow> row) {
    return row.map(ProjectionRow::toString).orElse("nothing");
  }
}
