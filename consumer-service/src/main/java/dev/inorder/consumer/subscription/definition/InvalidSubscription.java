package dev.inorder.consumer.subscription.definition;

import dev.inorder.event.Fault;
import java.util.List;

/** A definition that was refused. Nothing has changed. */
public final class InvalidSubscription extends RuntimeException {
  private final transient List<Fault> faults;

  public InvalidSubscription(String name, List<Fault> faults) {
    super(
        "subscription %s: %s %s"
            .formatted(
                name,
                faults.getFirst().pointer().isEmpty()
                    ? "the definition"
                    : faults.getFirst().pointer(),
                faults.getFirst().detail()));
    this.faults = faults;
  }

  public InvalidSubscription(String name, String pointer, String detail) {
    this(name, List.of(new Fault(pointer, detail)));
  }

  public List<Fault> faults() {
    return faults;
  }
}
