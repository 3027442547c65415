package dev.inorder.consumer.retention;

import dev.inorder.consumer.apply.ApplyEvent;
import dev.inorder.consumer.apply.SqlApplier;
import dev.inorder.consumer.inbox.SqlInbox;
import dev.inorder.consumer.model.EventContext;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.Projection;
import dev.inorder.consumer.store.EvictedTable;
import dev.inorder.consumer.store.ProjectionTable;
import dev.inorder.consumer.store.SqlUnappliedEvents;
import dev.inorder.consumer.store.StallTable;
import dev.inorder.event.Data;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import dev.inorder.event.Signature;
import dev.inorder.event.StoredBody;
import dev.inorder.flowtypes.retention.ErasureTable;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.service.AuditTable;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Erases a flow in one inbox without its producer, by making an erasure its next event. Everything
 * after that is as with a producer's erasure.
 */
public record OwnErasureStore(SqlInbox inbox, SqlApplier applier) {
  /** The type of a flow whose events never had one that could be read. */
  private static final String UNKNOWN_TYPE = "unknown";

  private static final int COUNTED_UP_TO = 1_000_000;

  /** How a flow stands, in the order of the checks. */
  sealed interface Status {}

  /** The flow has its erasure at a seq. */
  record Begun(long seq, boolean isDone) implements Status {}

  record NotFound() implements Status {}

  record BuiltIn() implements Status {}

  /** The flow can be erased, and has so many events that are not applied. */
  record Stored(Projection flow, String type, long waiting) implements Status {}

  Status find(FlowId flow) {
    return inbox.database().read(view -> find(view, flow));
  }

  /** Returns how the flow stands afterwards. */
  Status erase(FlowId flow, Signature by) {
    ApplyEvent.Round round =
        inbox
            .database()
            .write(tx -> {
              append(tx, inbox, flow, by);
              return applier.apply(tx, List.of(flow), 1);
            });
    applier.committed(round);
    return find(flow);
  }

  /** Accepts an erasure as a flow's next event, and returns it, unless none is needed. */
  public static Optional<Event> append(Transaction tx, SqlInbox inbox, FlowId id, Signature by) {
    if (!(find(tx, id) instanceof Stored(var flow, var type, _))) {
      return Optional.empty();
    }
    var now = inbox.clock().instant();
    var rival = first(tx, flow).filter(entry -> entry.seq() == flow.nextSeq());
    if (rival.flatMap(InboxEntry::intact).filter(next -> next.kind().isErasure()).isPresent()) {
      return Optional.empty();
    }
    rival.ifPresent(entry -> EvictedTable.evict(tx, entry, by, now));
    StallTable.remove(tx, List.of(id));
    var erasure =
        new Event(
            new EventId(UUID.randomUUID().toString()),
            id,
            flow.nextSeq(),
            Kind.erasure(type),
            1,
            Data.EMPTY);
    inbox.insert().accept(tx, List.of(InboxEntry.pending(erasure, EventContext.UNKNOWN, now)));
    AuditTable.add(tx, now, new AuditTable.Entry("erase", "flow " + id, by.actor(), by.reason()));
    return Optional.of(erasure);
  }

  private static Status find(Snapshot view, FlowId id) {
    var flow = ProjectionTable.get(view, id);
    var erasure = ErasureTable.find(view, id).filter(own -> own.seq() >= flow.lastSeq());
    if (erasure.isPresent()) {
      return new Begun(erasure.get().seq(), erasure.get().isDone());
    }
    long waiting =
        SqlUnappliedEvents.waitingOfFlows(view, List.of(id), COUNTED_UP_TO).getOrDefault(id, 0L);
    if (flow.lastSeq() > 0) {
      return flow.type()
          .<Status>map(type -> new Stored(flow, type, waiting))
          .orElseGet(BuiltIn::new);
    }
    return first(view, flow)
        .map(InboxEntry::body)
        .or(() ->
            EvictedTable.list(view, Optional.of(id), 0, 1).stream()
                .findFirst()
                .map(each -> each.body()))
        .map(body ->
            StoredBody.parse(body).flatMap(event -> event.kind().type()).orElse(UNKNOWN_TYPE))
        .<Status>map(type -> new Stored(flow, type, waiting))
        .orElseGet(NotFound::new);
  }

  private static Optional<InboxEntry> first(Snapshot view, Projection flow) {
    return SqlUnappliedEvents.toApply(view, flow.flowId(), flow.lastSeq(), 1).stream()
        .findFirst()
        .map(entry -> entry.load(view));
  }
}
