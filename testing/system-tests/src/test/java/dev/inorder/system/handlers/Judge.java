package dev.inorder.system.handlers;

import static java.util.stream.Collectors.groupingBy;

import dev.inorder.event.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Compares what handlers recorded with the events that clients committed. */
public final class Judge {
  /** The attempt counts up, and {@code resume} commits an event anew. */
  private static final String CONTEXT = "(,\"committed_at\":\"[^\"]*\")?,\"attempt\":\\d+}$";

  private final Map<String, Expected> expected = new LinkedHashMap<>();

  private record Expected(Event event, long previousSeq) {
    boolean follows(Set<String> done) {
      return previousSeq == 0 || done.contains(key(event.flowId().value(), previousSeq));
    }
  }

  /** Takes the events that match the subscription, those of each flow in order. */
  public Judge(List<Event> events) {
    for (var flow : events.stream().collect(groupingBy(Event::flowId)).values()) {
      long previous = 0;
      for (var event : flow) {
        expected.put(key(event.flowId().value(), event.seq()), new Expected(event, previous));
        previous = event.seq();
      }
    }
  }

  /** Judges the user's table, given as {@code flow_id seq body} in the order of insertion. */
  public List<String> ofTable(List<String> rows) {
    List<String> faults = new ArrayList<>();
    Set<String> done = new HashSet<>();
    for (var row : rows) {
      var columns = row.split(" ", 3);
      var key = key(columns[0], Long.parseLong(columns[1]));
      var wanted = expected.get(key);
      if (wanted == null || !columns[2].equals(body(wanted.event))) {
        faults.add("unexpected: " + row);
      } else if (!done.add(key)) {
        faults.add("twice: " + key);
      } else if (!wanted.follows(done)) {
        faults.add("before its predecessor: " + key);
      }
    }
    return withLost(faults, done);
  }

  /** Judges a receiver's log. A request may be repeated, with the same ID and event. */
  public List<String> ofReceiver(List<ReceiverLog.Entry> log) {
    List<String> faults = new ArrayList<>();
    Set<String> done = new HashSet<>();
    Map<String, String> requests = new HashMap<>();
    for (var entry : log) {
      var key = key(entry.flow(), entry.seq());
      var wanted = expected.get(key);
      var request = entry.id() + " " + entry.text().replaceFirst(CONTEXT, "");
      if (wanted == null || !entry.text().contains(wanted.event.body())) {
        faults.add("unexpected: " + request);
      } else if (!wanted.follows(done)) {
        faults.add("before its predecessor: " + key);
      } else if (entry.previousSeq() != wanted.previousSeq) {
        faults.add("wrong previous_seq: " + request);
      } else if (!requests.computeIfAbsent(key, ignored -> request).equals(request)) {
        faults.add("changed when repeated: " + request);
      }
      if (entry.isAcknowledgement()) {
        done.add(key);
      }
    }
    return withLost(faults, done);
  }

  private List<String> withLost(List<String> faults, Set<String> done) {
    expected.keySet().stream()
        .filter(key -> !done.contains(key))
        .forEach(key -> faults.add("lost: " + key));
    return faults;
  }

  private static String body(Event event) {
    return "%s %s %d %s"
        .formatted(
            event.eventId().value(), event.kind().value(), event.schema(), event.data().text());
  }

  private static String key(String flow, long seq) {
    return flow + " " + seq;
  }
}
