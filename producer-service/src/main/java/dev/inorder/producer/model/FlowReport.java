package dev.inorder.producer.model;

import static java.util.Comparator.comparingLong;

import dev.inorder.event.Base;
import dev.inorder.event.EventId;
import dev.inorder.event.GapCause;
import dev.inorder.event.Ledger;
import dev.inorder.event.Progress;
import dev.inorder.flowtypes.BehindFlow;
import dev.inorder.flowtypes.retention.Hold;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A flow with how far its events are committed, accepted and applied.
 *
 * @param accepted up to which seq, without a hole, the consumer has accepted its events
 * @param applied up to which seq the consumer has applied them, as far as it has told
 * @param ahead up to which seq the consumer has applied the flow, wherever that came from, where
 *     that is or was more than is committed; else 0
 * @param appliedAt when the consumer was last heard to have applied something of it
 * @param quarantined the event that stops its delivery, if one does
 * @param stall why the consumer cannot go on, if it cannot
 * @param diverged that the consumer has applied other steps, if it has
 * @param exceptions the steps that {@code accepted} and {@code applied} pass over
 * @param readers those that read the flow
 * @param isOfRelay whether the ledgers are those of the relay's consumer, and not of readers
 */
public record FlowReport(
    Flow flow,
    long accepted,
    long applied,
    long ahead,
    Optional<Instant> appliedAt,
    Optional<Quarantined> quarantined,
    Optional<Stall> stall,
    Optional<Diverged> diverged,
    Exceptions exceptions,
    List<ReaderProgress> readers,
    boolean isOfRelay,
    DeletedHistory deleted) {
  /**
   * The steps that did not take effect as committed.
   *
   * @param voided the seqs that the consumer skipped
   * @param acknowledged the seqs at which an operator let another event stand
   * @param consumerSeq up to which seq the consumer has applied events from anywhere
   */
  public record Exceptions(List<Long> voided, List<Long> acknowledged, long consumerSeq) {}

  /** When the consumer was seen to have applied other steps, and at which one. */
  public record Diverged(long seq, Instant since) {}

  /**
   * An event that the consumer rejected permanently.
   *
   * @param reason the word of the last refusal
   * @param since when it was refused first
   * @param last when it was refused last
   * @param refusals how often it was
   */
  public record Quarantined(
      EventId eventId, long seq, String reason, Instant since, Instant last, long refusals) {}

  /** A flow before its first step. */
  public static FlowReport of(Flow flow) {
    return new FlowReport(
        flow,
        0,
        0,
        0,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        new Exceptions(List.of(), List.of(), 0),
        List.of(),
        true,
        DeletedHistory.NOTHING);
  }

  public FlowReport with(DeletedHistory gone) {
    return new FlowReport(
        flow,
        accepted,
        applied,
        ahead,
        appliedAt,
        quarantined,
        stall,
        diverged,
        exceptions,
        readers,
        isOfRelay,
        gone);
  }

  /** The flow as far as all of some readers have come. Nothing is accepted if there is none. */
  public FlowReport atReaders(Predicate<String> names) {
    var some = readers.stream().filter(reader -> names.test(reader.name())).toList();
    long slowest = some.stream().mapToLong(ReaderProgress::applied).min().orElse(0);
    return new FlowReport(
        flow,
        some.stream().mapToLong(ReaderProgress::accepted).min().orElse(0),
        slowest,
        0,
        Optional.empty(),
        Optional.empty(),
        some.stream()
            .flatMap(reader -> reader.stalled().flatMap(FlowReport::stall).stream())
            .min(comparingLong(Stall::seq)),
        Optional.empty(),
        new Exceptions(
            seqs(some, ReaderProgress::voided), seqs(some, ReaderProgress::acknowledged), slowest),
        readers,
        false,
        deleted);
  }

  private static List<Long> seqs(
      List<ReaderProgress> readers, Function<ReaderProgress, List<Long>> part) {
    return readers.stream().map(part).flatMap(List::stream).distinct().sorted().toList();
  }

  private static Optional<Stall> stall(BehindFlow flow) {
    return switch (flow.cause()) {
      case GAP -> Optional.of(new Stall.Gap(flow.seq(), flow.since(), false));
      case BLOCKED ->
          flow.event()
              .map(event -> new Stall.Blocked(flow.seq(), flow.since(), event, flow.reason()));
      case APPLYING, PARKED, UNHANDLED -> Optional.empty();
    };
  }

  /** Whether either side has a step of it, as far as is known. */
  public boolean isKnown() {
    return flow.seq() > 0 || ahead > 0 || stall.isPresent();
  }

  /** Whether nothing but the ledgers differs. */
  public boolean standsLike(FlowReport other) {
    return quarantined.equals(other.quarantined)
        && stall.equals(other.stall)
        && exceptions.acknowledged.equals(other.exceptions.acknowledged);
  }

  /** The ledgers as they are shown: none ends on an acknowledged step. */
  public Ledgers ledgers() {
    return new Ledgers(flow.seq(), lastOwn(accepted), lastOwn(applied));
  }

  private long lastOwn(long upTo) {
    long seq = upTo;
    while (isAcknowledged(seq)) {
      seq--;
    }
    return seq;
  }

  public boolean isAcknowledged(long seq) {
    return exceptions.acknowledged.contains(seq);
  }

  public boolean isVoided(long seq) {
    return exceptions.voided.contains(seq);
  }

  /** Whether a step is in a ledger. */
  public boolean has(Ledger ledger, long seq) {
    return seq <= flow.seq() && reached(seq).compareTo(ledger) >= 0;
  }

  /** The furthest ledger that a committed step has reached. */
  public Ledger reached(long seq) {
    if (isAcknowledged(seq)) {
      return Ledger.COMMITTED;
    }
    if (seq <= applied) {
      return Ledger.APPLIED;
    }
    return seq <= accepted ? Ledger.ACCEPTED : Ledger.COMMITTED;
  }

  /** The consumer's progress with the events that it has accepted. */
  public Progress progress() {
    return stall
        .map(what ->
            switch (what) {
              case Stall.Gap ignored -> Progress.GAP;
              case Stall.Blocked ignored -> Progress.BLOCKED;
            })
        .orElse(applied < accepted ? Progress.READY : Progress.IDLE);
  }

  /** Where the step is that the consumer waits for. */
  public GapCause causeOf(Stall.Gap gap) {
    if (flow.seq() < gap.seq() - 1) {
      return GapCause.UNKNOWN;
    }
    if (flow.seq() < gap.seq()) {
      return GapCause.NOT_COMMITTED;
    }
    if (quarantined.isPresent()) {
      return GapCause.QUARANTINED;
    }
    return gap.isLost() ? GapCause.LOST : GapCause.IN_FLIGHT;
  }

  /**
   * The flow's base and erasure, if any of its events are deleted.
   *
   * @param erasure the seq of its erasure
   * @param holds who has yet to erase it
   */
  public record DeletedHistory(Optional<Base> base, Optional<Long> erasure, List<Hold> holds) {
    public static final DeletedHistory NOTHING =
        new DeletedHistory(Optional.empty(), Optional.empty(), List.of());

    /** The seq up to which the flow's events are deleted; 0 if none is. */
    public long baseSeq() {
      return base.map(Base::seq).orElse(0L);
    }

    /** For a producer that has no relay. */
    public DeletedHistory withoutRelay() {
      return new DeletedHistory(
          base, erasure, holds.stream().filter(hold -> hold.by() != Hold.By.RELAY).toList());
    }
  }
}
