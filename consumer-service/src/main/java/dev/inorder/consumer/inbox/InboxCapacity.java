package dev.inorder.consumer.inbox;

import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.consumer.model.Projection;
import dev.inorder.event.Event;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What room one more event finds in the inbox. The two that are dear to look up are looked up only
 * where they count.
 *
 * @param waiting events that are not yet applied
 * @param waitingOfFlow those of the event's flow; a count that may stop at the limit
 * @param projection how far the event's flow is applied
 */
public record InboxCapacity(
    InboxLimits limits, long waiting, LongSupplier waitingOfFlow, Supplier<Projection> projection) {

  /** The next step of a flow always has room: it is what the others wait for. */
  boolean isFor(Event event) {
    return !isFull() || event.kind().isBase() || event.seq() == projection.get().nextSeq();
  }

  private boolean isFull() {
    boolean mayFlowBeFull = waiting >= limits.flow();
    return waiting >= limits.inbox()
        || (mayFlowBeFull && waitingOfFlow.getAsLong() >= limits.flow());
  }
}
