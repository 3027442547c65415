package dev.inorder.consumer.subscription.queue;

import static java.util.Comparator.comparing;

import dev.inorder.consumer.subscription.definition.KindPatterns;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The kinds that a subscription has had in one source, by effect position. It keeps a removed kind
 * for the events that were already applied, and finds the range in which a returning kind was
 * absent.
 *
 * @param accounted where the events of a kind are queued or recorded as missed
 * @param absences where they have yet to be recorded as missed
 */
record KindHistory(List<Span> accounted, List<Span> absences) {
  private static final long OPEN = Long.MAX_VALUE;

  KindHistory {
    accounted = merged(accounted);
    absences = merged(absences);
  }

  /** A kind or prefix, for the positions after one and up to another. */
  record Span(String kind, long after, long last) {
    boolean isOpen() {
      return last == OPEN;
    }
  }

  /** The history of a subscription that has had these kinds since a position. */
  static KindHistory since(long position, List<String> kinds) {
    return new KindHistory(
        kinds.stream().map(kind -> new Span(kind, position, OPEN)).toList(), List.of());
  }

  private List<String> current() {
    return accounted.stream().filter(Span::isOpen).map(Span::kind).toList();
  }

  List<String> ever() {
    return accounted.stream().map(Span::kind).toList();
  }

  List<String> at(long position) {
    return accounted.stream()
        .filter(span -> span.after < position && position <= span.last)
        .map(Span::kind)
        .toList();
  }

  /**
   * The kinds whose events at a position need no record for an absence.
   *
   * @param backfilled the new kinds. They get no history for the narrower kinds that they replace,
   *     and so excuse nothing for those.
   */
  List<String> excusedAt(long position, Span absence, List<String> backfilled) {
    if (!backfilled.contains(absence.kind)) {
      return at(position).stream().filter(kind -> !backfilled.contains(kind)).toList();
    }
    var replaced =
        ever().stream()
            .filter(kind -> !backfilled.contains(kind) && !KindPatterns.covers(kind, absence.kind));
    return Stream.concat(replaced, at(position).stream()).toList();
  }

  /** Whether a removed kind still counts for events after a position. */
  boolean hasRemovedKindAfter(long position) {
    return accounted.stream().anyMatch(span -> !span.isOpen() && span.last > position);
  }

  /**
   * The history after a change of the kinds.
   *
   * @param read the position up to which the subscription has read the effects
   * @param end the position of the last effect
   * @param wantedAfter the position after which the subscription may have wanted an added kind
   */
  KindHistory changedTo(
      List<String> kinds, long read, long end, Function<String, Optional<Long>> wantedAfter) {
    List<Span> spans = new ArrayList<>();
    for (var span : accounted) {
      // A kind that never met an event must still be remembered, so its span may be empty.
      spans.add(
          span.isOpen() && !kinds.contains(span.kind)
              ? new Span(span.kind, span.after, Math.max(read, end))
              : span);
    }
    var absent = new ArrayList<>(absences);
    for (var kind : kinds) {
      spans.add(new Span(kind, read, OPEN));
      if (!KindPatterns.covers(current(), kind)) {
        wantedAfter.apply(kind).ifPresent(position -> absent.add(new Span(kind, position, read)));
        for (var earlier : accounted) {
          KindPatterns.intersection(earlier.kind, kind)
              .ifPresent(both -> absent.add(new Span(both, earlier.last, read)));
        }
      }
    }
    absent.removeIf(span -> span.after >= span.last);
    return new KindHistory(spans, absent);
  }

  /**
   * The history once it is known that the kinds that were added after a position may only have
   * returned.
   */
  KindHistory rolledBackTo(long position) {
    var absent = new ArrayList<>(absences);
    accounted.stream()
        .filter(span -> span.isOpen() && span.after > position)
        .forEach(span -> absent.add(new Span(span.kind, position, span.after)));
    return new KindHistory(accounted, absent);
  }

  /** The history once the misses of the first absence are recorded up to a position. */
  KindHistory recordedTo(long position) {
    var left = new ArrayList<>(absences);
    var absence = left.removeFirst();
    if (position < absence.last) {
      left.add(new Span(absence.kind, position, absence.last));
    }
    var spans = new ArrayList<>(accounted);
    spans.add(new Span(absence.kind, absence.after, position));
    return new KindHistory(spans, left);
  }

  /** Joins the spans of a kind that touch, so that the history does not grow with each rollout. */
  private static List<Span> merged(List<Span> spans) {
    List<Span> merged = new ArrayList<>();
    for (var span :
        spans.stream().sorted(comparing(Span::kind).thenComparingLong(Span::after)).toList()) {
      boolean touches =
          !merged.isEmpty()
              && merged.getLast().kind.equals(span.kind)
              && merged.getLast().last >= span.after;
      var start = touches ? merged.removeLast() : span;
      merged.add(new Span(span.kind, start.after, Math.max(start.last, span.last)));
    }
    return List.copyOf(merged);
  }
}
