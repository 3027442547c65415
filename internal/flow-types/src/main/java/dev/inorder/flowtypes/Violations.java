package dev.inorder.flowtypes;

import static java.util.stream.Collectors.joining;

import dev.inorder.event.Event;
import dev.inorder.types.FlowType;
import java.util.Optional;

/** Says why a stored event does not match its schema. */
public final class Violations {
  private static final int NAMED = 3;

  private Violations() {}

  /** The first few members and their violations; empty if the event is valid. */
  public static Optional<String> of(Event event, FlowType type) {
    var faults = type.validateCommitted(event.kind(), event.schema(), event.data()).faults();
    var named =
        faults.stream()
            .limit(NAMED)
            .map(fault -> fault.pointer() + " " + fault.detail())
            .collect(joining("; "));
    return faults.isEmpty()
        ? Optional.empty()
        : Optional.of(faults.size() > NAMED ? named + "; and more" : named);
  }
}
