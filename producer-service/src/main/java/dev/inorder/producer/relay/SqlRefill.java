package dev.inorder.producer.relay;

import dev.inorder.event.FlowId;
import dev.inorder.kit.database.ByteBudget;
import dev.inorder.producer.model.ConsumerChanges;
import dev.inorder.producer.store.AcknowledgedTable;
import dev.inorder.producer.store.ConsumerPositionTable;
import dev.inorder.producer.store.FlowBaseTable;
import dev.inorder.producer.store.FlowTable;
import dev.inorder.producer.store.OutboxTable;
import dev.inorder.producer.store.QuarantineTable;
import dev.inorder.storage.Transaction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** One transaction's share of resending what the consumer has lost, bounded by count and bytes. */
public final class SqlRefill {
  private static final int FLOWS = 1_000;
  private static final int EVENTS = 5_000;

  /** Events resent for one gap. If more are missing, the consumer reports another gap. */
  private static final int EVENTS_PER_GAP = 100;

  private static final String SIZES =
      """
      SELECT seq, octet_length(body) FROM outbox WHERE flow_id = ?1 AND seq BETWEEN ?2 AND ?3
      UNION ALL
      SELECT seq, octet_length(body) FROM typed_archive WHERE flow_id = ?1 AND seq BETWEEN ?2 AND ?3
      ORDER BY seq\
      """;

  private final Transaction tx;
  private final ByteBudget budget = new ByteBudget();
  private final Set<FlowId> flows = new HashSet<>();
  private long examined;
  private int events;

  public SqlRefill(Transaction tx) {
    this.tx = tx;
  }

  private record Size(long seq, long bytes) {}

  /** The flows that have events to send again. */
  public Set<FlowId> flows() {
    return flows;
  }

  public int events() {
    return events;
  }

  /** Resends the event at a gap and some after it; false if it had not been accepted. */
  public boolean fillGap(FlowId flow, long seq) {
    boolean isLost = resend(flow, seq, seq);
    if (isLost) {
      resendWithinBudget(flow, seq + 1, seq + EVENTS_PER_GAP - 1);
    }
    return isLost;
  }

  /** Delivers the events whose place or id an eviction has freed. */
  public void replace(ConsumerChanges.Intervened evicted) {
    events += OutboxTable.sendAgain(tx, evicted.flow(), evicted.seq(), evicted.seq());
    var rivals =
        Stream.of(
            OutboxTable.findStep(tx, evicted.flow(), evicted.seq()),
            OutboxTable.find(tx, evicted.event()));
    rivals
        .flatMap(Optional::stream)
        .forEach(own -> {
          QuarantineTable.release(tx, own.eventId());
          flows.add(own.flowId());
        });
  }

  /** Continues the refill of an emptied or restored consumer, and saves how far it got. */
  public void continueAfter(String after) {
    List<FlowTable.Unfinished> unfinished = new ArrayList<>();
    ConsumerPositionTable.partlyRefilled(tx).ifPresent(unfinished::add);
    unfinished.addAll(FlowTable.listUnfinished(tx, after, FLOWS));
    for (var flow : unfinished) {
      long next = resendWithinBudget(flow.id(), flow.applied() + 1, flow.committed());
      if (next <= flow.committed()) {
        ConsumerPositionTable.pauseRefill(tx, flow.id(), next);
        return;
      }
    }
    ConsumerPositionTable.refilled(tx, FlowTable.lastOf(tx, after, FLOWS));
  }

  /** Returns the first seq that was not covered. */
  private long resendWithinBudget(FlowId flow, long first, long to) {
    long from = first > to ? first : FlowBaseTable.covering(tx, flow, first).orElse(first);
    long last = Math.min(to, from + EVENTS - examined - 1);
    if (last < from || budget.isExceeded()) {
      return from;
    }
    var sizes =
        tx.list(SIZES, row -> new Size(row.integer(1), row.integer(2)), flow.value(), from, last);
    var taken = budget.take(sizes, Size::bytes);
    if (budget.isExceeded()) {
      last = taken.getLast().seq();
    }
    examined += taken.size();
    resend(flow, from, last);
    return last + 1;
  }

  private boolean resend(FlowId flow, long from, long to) {
    int resent =
        OutboxTable.sendAgain(tx, flow, from, to) + AcknowledgedTable.lapse(tx, flow, from, to);
    events += resent;
    if (resent > 0) {
      flows.add(flow);
    }
    return resent > 0;
  }
}
