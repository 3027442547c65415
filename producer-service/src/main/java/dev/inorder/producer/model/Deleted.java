package dev.inorder.producer.model;

import dev.inorder.event.Base;
import dev.inorder.flowtypes.retention.Hold;
import java.util.List;
import java.util.Optional;

/**
 * What is gone of a flow.
 *
 * @param erasure the seq of its erasure
 * @param holds who has yet to erase it
 */
public record Deleted(Optional<Base> base, Optional<Long> erasure, List<Hold> holds) {
  public static final Deleted NOTHING = new Deleted(Optional.empty(), Optional.empty(), List.of());

  /** For a producer that has no relay. */
  public Deleted withoutRelay() {
    return new Deleted(
        base,
        erasure,
        holds.stream()
            .filter(hold -> hold.by() != Hold.By.RELAY && hold.by() != Hold.By.UPGRADE)
            .toList());
  }
}
