package dev.inorder.producer.relay;

import dev.inorder.event.FlowId;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.model.Receipt;
import dev.inorder.producer.relay.Dispatch.Claim;
import dev.inorder.producer.relay.Dispatch.Report;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Keeps erasures and bases from a relay or a consumer that does not know them.
 *
 * @param isOver whether both have announced the capability
 */
public record UpgradeHold(Dispatch dispatch, BooleanSupplier isOver) {
  /**
   * Each flow gets as far as such an event, and then backs off. A claim is reported as a whole, so
   * that returns the other flows too.
   */
  Claim apply(Claim claim) {
    if (claim.entries().stream().noneMatch(UpgradeHold::isReserved) || isOver.getAsBoolean()) {
      return claim;
    }
    Set<FlowId> seen = new HashSet<>();
    Set<FlowId> stopped = new HashSet<>();
    List<OutboxEntry> sent = new ArrayList<>();
    List<Receipt> deferred = new ArrayList<>();
    for (var entry : claim.entries()) {
      boolean isFirst = seen.add(entry.flowId());
      if (isReserved(entry) && stopped.add(entry.flowId()) && isFirst) {
        deferred.add(new Receipt.Deferred(entry.eventId()));
      } else if (!stopped.contains(entry.flowId())) {
        sent.add(entry);
      }
    }
    if (!deferred.isEmpty()) {
      dispatch.report(new Report(Optional.of(claim.id()), deferred, Optional.empty()));
      sent.clear();
    }
    return new Claim(claim.id(), claim.lease(), sent, claim.goesOn(), claim.late());
  }

  /** Parses only what may be one. */
  private static boolean isReserved(OutboxEntry entry) {
    return entry.base().isPresent()
        || (entry.body().contains(".@erased\",")
            && entry.intact().filter(event -> event.kind().isErasure()).isPresent());
  }
}
