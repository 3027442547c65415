package dev.inorder.consumer.inbox;

import dev.inorder.consumer.continuity.Provenance;
import dev.inorder.consumer.model.EventContext;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.InboxEntry.Filter;
import dev.inorder.consumer.model.ReceiveOutcome;
import dev.inorder.consumer.model.UnknownSource;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stores and lists accepted events. Each method is one whole transaction. */
public interface Inbox {

  /**
   * Decides on each event in its order, as if it had come alone, and keeps those accepted.
   *
   * @param contexts what came beside them, for those of which anything is known
   * @param from their producer; the inbox belongs to the first one that it stores an event of
   * @throws UnknownSource if the inbox belongs to another source, or the events are outdated by a
   *     restore
   */
  List<ReceiveOutcome> receive(
      List<Event> events, Map<EventId, EventContext> contexts, Provenance from);

  Optional<InboxEntry> find(EventId event);

  /**
   * Entries in the order in which they came, behind a position, until one exceeds the byte budget.
   */
  List<InboxEntry> list(Filter filter, long after, int limit);

  /** The entries of one flow in seq order, including archived ones. */
  List<InboxEntry> listBySeq(FlowId flow, long afterSeq, int limit);

  /** Flows with something to apply, in the order of their ids, behind one or from the first. */
  List<FlowId> flowsToApply(Optional<FlowId> after, int limit);

  /**
   * How many events may wait in the inbox to be applied.
   *
   * @param inbox of all flows together
   * @param flow of one flow
   */
  record InboxLimits(int inbox, int flow) {
    public static final InboxLimits DEFAULT = new InboxLimits(1_000_000, 10_000);
  }
}
