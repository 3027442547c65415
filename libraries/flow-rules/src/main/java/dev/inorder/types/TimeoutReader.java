package dev.inorder.types;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.Data;
import dev.inorder.event.FlowShape;
import dev.inorder.event.Kind;
import dev.inorder.types.internal.Durations;
import dev.inorder.types.internal.Element;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks the timeouts of a definition whose transitions and schemas are valid. */
record TimeoutReader(
    List<FlowShape.Step> steps, Map<Kind, SortedMap<Integer, PayloadSchema>> schemas) {
  static final String KEY = "after";
  static final String OFF = "off";

  private static final Set<String> OFF_WORDS = Set.of(OFF, "false", "none");

  /** Removes each {@code after: off}, which is never stored, and returns the states that had it. */
  static Set<String> takeOff(Element states) {
    Set<String> off = new TreeSet<>();
    for (var state : states.members()) {
      if (OFF_WORDS.contains(state.get(KEY).node().asText().toLowerCase(Locale.ROOT))) {
        ((ObjectNode) state.node()).remove(KEY);
        off.add(state.key());
      }
    }
    return off;
  }

  /** The timeouts by state. Rewrites each duration in the one form that the SQL functions read. */
  Map<String, Timeout> read(Element states) {
    Map<String, Timeout> timeouts = new TreeMap<>();
    for (var state : states.members()) {
      if (state.node().has(KEY)) {
        var timeout = timeout(state.key(), state.get(KEY));
        timeouts.put(state.key(), timeout);
        ((ObjectNode) state.node())
            .putObject(KEY)
            .put(Durations.format(timeout.after()), timeout.kind().name());
      }
    }
    return timeouts;
  }

  private Timeout timeout(String state, Element after) {
    if (!after.node().isObject() || after.members().size() != 1) {
      throw after.invalid(
          "after needs exactly one duration with its event, like after: { 15m: expired }, or the word off"
              + (after.node().isObject() ? "" : after.butIs()));
    }
    if (steps.stream().noneMatch(step -> step.to().equals(state))) {
      throw after.invalid(
          "no transition leads to the initial state \"%s\", so its timeout would never start: a flow exists only after its first event"
              .formatted(state));
    }
    var entry = after.members().get(0);
    var duration = duration(entry);
    var kind = kind(state, entry);
    return new Timeout(duration, kind, schema(kind, entry));
  }

  private static Duration duration(Element entry) {
    return Durations.parse(entry.key())
        .orElseThrow(() ->
            entry.invalid(
                "the timeout \"%s\" must be %s"
                    .formatted(entry.key(), Durations.ruleFor(entry.key()))));
  }

  private Kind kind(String state, Element entry) {
    var legal =
        steps.stream().filter(step -> step.from().equals(state)).map(FlowShape.Step::kind).toList();
    return legal.stream()
        .filter(kind -> kind.name().equals(entry.text()))
        .findFirst()
        .orElseThrow(() ->
            entry.invalid(
                "the timeout's event \"%s\" must be a transition of the state \"%s\", which has %s under on"
                    .formatted(entry.text(), state, legal.stream().map(Kind::name).toList())));
  }

  private int schema(Kind kind, Element entry) {
    var versions = schemas.get(kind);
    if (versions == null) {
      return 1;
    }
    return versions.entrySet().stream()
        .filter(version -> version.getValue().validate(Data.EMPTY).faults().isEmpty())
        .map(Map.Entry::getKey)
        .findFirst()
        .orElseThrow(() ->
            entry.invalid(
                "a timeout appends \"%s\" with the payload {}, which no schema version of that event accepts; add one without required properties"
                    .formatted(kind.name())));
  }
}
