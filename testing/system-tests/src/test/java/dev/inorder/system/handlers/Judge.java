package dev.inorder.system.handlers;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.event.Event;
import dev.inorder.system.handlers.Decisions.Miss;
import dev.inorder.system.handlers.Decisions.Range;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The oracle for one subscription in one source. Each committed event must be handled, unwanted or
 * skipped, or be shown as waiting or missed. Each miss must follow from an operator's decision.
 */
public final class Judge {
  /**
   * The attempt counts up, {@code resume} commits anew, and the predecessor has its own check. A
   * later replay or resend can change the last three.
   */
  private static final Pattern CONTEXT =
      Pattern.compile(
          ",\"(committed_at|attempt|previous_seq|is_history|original_id|after_replay)\":(\"[^\"]*\"|\\w+)");

  private final Map<Key, Expected> expected = new LinkedHashMap<>();
  private final Decisions decisions;
  private final Set<String> stalled;
  private final List<Miss> misses;
  private final List<Range> missed;

  private record Key(String flow, long seq) {
    @Override
    public String toString() {
      return flow + " " + seq;
    }
  }

  private record Expected(Event event, long previousSeq) {}

  /** Requires every event to be handled. */
  public Judge(List<Event> events) {
    this(events, new Decisions(), List.of(), Set.of());
  }

  /**
   * Takes the events that match the subscription, those of each flow in order, and the misses and
   * stalled flows that Inorder shows. An event in a lag counts as lost until it is handled.
   */
  public Judge(List<Event> events, Decisions decisions, List<Miss> shown, Set<String> stalled) {
    this.decisions = decisions;
    this.stalled = stalled;
    this.misses = Stream.concat(shown.stream(), decisions.acknowledged().stream()).toList();
    this.missed = misses.stream().filter(decisions::isRisked).map(Miss::range).toList();
    for (var flow : events.stream().collect(groupingBy(Event::flowId)).values()) {
      long previous = 0;
      for (var event : flow) {
        expected.put(new Key(event.flowId().value(), event.seq()), new Expected(event, previous));
        previous = event.seq();
      }
    }
  }

  /** Whether a fault may be only a lag, which waiting cures. */
  public static boolean isLoss(String fault) {
    return fault.startsWith("lost: ") || fault.startsWith("not replayed: ");
  }

  /** Judges the user's table, given as {@code flow_id seq body} in the order of insertion. */
  public List<String> ofTable(List<String> rows) {
    List<String> faults = new ArrayList<>();
    List<Key> handled = new ArrayList<>();
    for (var row : rows) {
      var columns = row.split(" ", 3);
      var key = new Key(columns[0], Long.parseLong(columns[1]));
      Predicate<Event> matches = event -> columns[2].equals(body(event));
      if (isExpected(key, matches)) {
        handled.add(key);
      } else if (decisions.givenUp().stream().noneMatch(matches)) {
        faults.add("unexpected: " + row);
      }
    }
    faults.addAll(disorder(handled));
    faults.addAll(unaccounted(handled));
    return faults;
  }

  /** Judges a receiver's log. A request may be repeated, with the same ID and event. */
  public List<String> ofReceiver(List<ReceiverLog.Entry> log) {
    List<String> faults = new ArrayList<>();
    Set<Key> done = new HashSet<>();
    Map<String, Key> handled = new HashMap<>();
    Map<String, String> requests = new HashMap<>();
    for (var entry : log) {
      var key = new Key(entry.flow(), entry.seq());
      var request = entry.id() + " " + CONTEXT.matcher(entry.text()).replaceAll("");
      var delivery = key + " " + entry.replayedAt();
      Predicate<Event> matches = event -> entry.text().contains(event.body());
      if (!isExpected(key, matches)) {
        if (decisions.givenUp().stream().noneMatch(matches)) {
          faults.add("unexpected: " + request);
        }
        continue;
      }
      if (!between(0, key).filter(not(this::isExcused)).limit(1).allMatch(done::contains)) {
        faults.add("before its predecessor: " + key);
      } else if (!namesPredecessor(entry, done)) {
        faults.add("wrong previous_seq: " + entry.text());
      } else if (!requests.computeIfAbsent(delivery, ignored -> request).equals(request)) {
        faults.add("changed when repeated: " + request);
      }
      if (entry.isAcknowledgement()) {
        done.add(key);
        handled.put(delivery, key);
      }
    }
    faults.addAll(unaccounted(handled.values()));
    return faults;
  }

  /** Judges what the {@link RepeatRule} leaves of a log that {@link #ofReceiver} accepts. */
  public List<String> ofReader(List<ReceiverLog.Entry> processed) {
    List<Key> handled = new ArrayList<>();
    for (var entry : processed) {
      var key = new Key(entry.flow(), entry.seq());
      if (isExpected(key, event -> entry.text().contains(event.body()))) {
        handled.add(key);
      }
    }
    return Stream.concat(disorder(handled).stream(), unaccounted(handled).stream())
        .map("after the rule for repeats, "::concat)
        .toList();
  }

  /**
   * Judges the states that a flow's projection shows, from which the console and {@code explain}
   * draw.
   *
   * @param handled the seqs that the handler has had, read after the states
   */
  public List<String> ofStates(String flow, JsonNode states, Set<Long> handled) {
    List<String> faults = new ArrayList<>();
    for (var range : states) {
      var state = range.path("state").asText();
      for (long seq = range.path("first_seq").asLong();
          seq <= range.path("last_seq").asLong();
          seq++) {
        if (!isTrue(state, new Key(flow, seq), handled.contains(seq))) {
          faults.add("shown as %s: %s %d".formatted(state, flow, seq));
        }
      }
    }
    return faults;
  }

  private boolean isTrue(String state, Key key, boolean isHandled) {
    boolean isWaived = decisions.isWaived(key.flow, key.seq);
    boolean isMissed = misses.stream().anyMatch(miss -> miss.range().has(key.flow, key.seq));
    return switch (state) {
      case "handled" -> isHandled;
      case "unwanted", "passed" -> isHandled || isWaived || !expected.containsKey(key);
      case "missed", "acknowledged" -> isMissed;
      case "skipped", "voided" -> isWaived;
      default -> true;
    };
  }

  private boolean isExpected(Key key, Predicate<Event> matches) {
    var wanted = expected.get(key);
    return wanted != null && matches.test(wanted.event);
  }

  /** A flow leaves out no event that it handles at another time, also in a replay. */
  private List<String> disorder(List<Key> handled) {
    List<String> faults = new ArrayList<>();
    var all = Set.copyOf(handled);
    Set<Key> done = new HashSet<>();
    Map<String, Long> cursors = new HashMap<>();
    Map<String, Long> lateCursors = new HashMap<>();
    for (var key : handled) {
      long cursor = cursors.getOrDefault(key.flow, 0L);
      if (done.add(key) && key.seq < cursor) {
        if (lateCursors.merge(key.flow, key.seq, Math::max) > key.seq) {
          faults.add("after its successor: " + key);
        }
        continue;
      }
      if (between(cursor, key)
              .anyMatch(left -> all.contains(left) && !decisions.mayBeLate(left.flow, left.seq))
          || isOvertaking(key, cursor, all)) {
        faults.add("before its predecessor: " + key);
      }
      cursors.put(key.flow, key.seq);
    }
    return faults;
  }

  /** Replayed misses may follow later events, but keep their order among themselves. */
  private boolean isOvertaking(Key key, long cursor, Set<Key> all) {
    return decisions.mayBeLate(key.flow, key.seq) && between(cursor, key).anyMatch(all::contains);
  }

  private boolean namesPredecessor(ReceiverLog.Entry entry, Set<Key> done) {
    long previous = entry.previousSeq();
    return (previous == 0 && !entry.replayedAt().isEmpty())
        || (previous < entry.seq()
            && (previous == 0 || done.contains(new Key(entry.flow(), previous)))
            && between(previous, new Key(entry.flow(), entry.seq())).allMatch(this::isExcused));
  }

  /** The expected events of a flow after a seq and before an event, backwards. */
  private Stream<Key> between(long after, Key before) {
    UnaryOperator<Key> previous =
        key -> new Key(key.flow, Objects.requireNonNull(expected.get(key)).previousSeq);
    return Stream.iterate(previous.apply(before), key -> key.seq > after, previous);
  }

  private boolean isExcused(Key key) {
    return decisions.isWaived(key.flow, key.seq)
        || missed.stream().anyMatch(range -> range.has(key.flow, key.seq));
  }

  private List<String> unaccounted(Collection<Key> handled) {
    List<String> faults = new ArrayList<>();
    var counts = handled.stream().collect(groupingBy(key -> key, counting()));
    var ends = handled.stream().collect(toMap(Key::flow, Key::seq, Math::max));
    for (var key : expected.keySet()) {
      long times = counts.getOrDefault(key, 0L);
      boolean isWaiting = stalled.contains(key.flow) && key.seq > ends.getOrDefault(key.flow, 0L);
      if (times == 0 && !isWaiting && !isExcused(key)) {
        faults.add("lost: " + key);
      } else if (times == 1 && decisions.mustRepeat(key.flow, key.seq)) {
        faults.add("not replayed: " + key);
      } else if (times > 1 && times > 1 + decisions.replays(key.flow, key.seq)) {
        faults.add("twice: " + key);
      }
    }
    misses.stream()
        .filter(miss -> !decisions.isRisked(miss) && !decisions.isOverestimated(miss))
        .forEach(
            miss -> faults.add("needless miss: %s as %s".formatted(miss.range(), miss.cause())));
    return faults;
  }

  private static String body(Event event) {
    return "%s %s %d %s"
        .formatted(
            event.eventId().value(), event.kind().value(), event.schema(), event.data().text());
  }
}
