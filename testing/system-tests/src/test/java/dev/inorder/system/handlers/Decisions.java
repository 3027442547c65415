package dev.inorder.system.handlers;

import static java.util.stream.Collectors.toMap;

import dev.inorder.event.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a test's operator has decided that concerns one subscription in one source. Without a
 * decision, the {@link Judge} accepts no absent event, no repetition and no recorded miss.
 */
public final class Decisions {
  private final List<Range> waived = new ArrayList<>();
  private final Map<FlowCause, Long> risked = new HashMap<>();
  private final Map<FlowCause, Long> overestimated = new HashMap<>();
  private final List<Miss> acknowledged = new ArrayList<>();
  private final List<Range> replayed = new ArrayList<>();
  private final List<Range> replayedMisses = new ArrayList<>();
  private final List<Range> repeated = new ArrayList<>();
  private final List<Event> givenUp = new ArrayList<>();

  /** Consecutive events of one flow. */
  public record Range(String flow, long first, long last) {
    /** Each flow of the events, from its start to the last of them. */
    public static List<Range> upTo(List<Event> events) {
      return events.stream()
          .collect(toMap(Event::flowId, Event::seq, Math::max))
          .entrySet()
          .stream()
          .map(flow -> new Range(flow.getKey().value(), 1, flow.getValue()))
          .toList();
    }

    public long size() {
      return last - first + 1;
    }

    boolean has(String id, long seq) {
      return first <= seq && seq <= last && flow.equals(id);
    }

    @Override
    public String toString() {
      return "%s %d-%d".formatted(flow, first, last);
    }
  }

  /** Events that the consumer shows as missed. */
  public record Miss(String cause, Range range) {
    private boolean isWithin(Map<FlowCause, Long> lastSeqs) {
      return range.last <= lastSeqs.getOrDefault(new FlowCause(range.flow, cause), -1L);
    }
  }

  private record FlowCause(String flow, String cause) {}

  /** These are unwanted or skipped, though a handler may have got them. */
  public void waive(List<Range> ranges) {
    waived.addAll(ranges);
  }

  /** These may be missed, if that is recorded with one of the causes. */
  public void risk(List<Event> events, String... causes) {
    for (var cause : causes) {
      Range.upTo(events)
          .forEach(range -> risked.merge(new FlowCause(range.flow, cause), range.last, Math::max));
    }
  }

  /**
   * The consumer cannot know that its deleted events lacked the kind, so it may count them as
   * missed. They must have been handled all the same.
   */
  public void addKindAfterRestore(List<Event> events) {
    Range.upTo(events)
        .forEach(range ->
            overestimated.merge(
                new FlowCause(range.flow, "deleted_at_consumer"), range.last, Math::max));
  }

  public void acknowledge(List<Miss> misses) {
    acknowledged.addAll(misses);
  }

  /** Each flow may go back once among the committed events. The stored ones must come twice. */
  public void replay(List<Event> committed, Range stored) {
    replayed.addAll(Range.upTo(committed));
    repeated.add(stored);
  }

  /** These may come after later events of their flows. */
  public void replayMissed(List<Miss> misses) {
    misses.forEach(miss -> replayedMisses.add(miss.range));
  }

  /** The producer resumes without these, although they were handled. */
  public void giveUp(List<Event> events) {
    givenUp.addAll(events);
  }

  boolean isWaived(String flow, long seq) {
    return count(waived, flow, seq) > 0;
  }

  boolean isRisked(Miss miss) {
    return miss.isWithin(risked);
  }

  boolean isOverestimated(Miss miss) {
    return miss.isWithin(overestimated);
  }

  List<Miss> acknowledged() {
    return acknowledged;
  }

  long replays(String flow, long seq) {
    return count(replayed, flow, seq);
  }

  boolean mayBeLate(String flow, long seq) {
    return count(replayedMisses, flow, seq) > 0;
  }

  boolean mustRepeat(String flow, long seq) {
    return count(repeated, flow, seq) > 0;
  }

  List<Event> givenUp() {
    return givenUp;
  }

  private static long count(List<Range> ranges, String flow, long seq) {
    return ranges.stream().filter(range -> range.has(flow, seq)).count();
  }
}
