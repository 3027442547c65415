package dev.inorder.producer;

import static java.util.stream.Collectors.toSet;

import dev.inorder.event.FlowId;
import dev.inorder.producer.append.Backlog;
import dev.inorder.producer.model.AdvanceOutcome;
import dev.inorder.producer.model.OperatorAction;
import dev.inorder.producer.relay.Dispatch;
import dev.inorder.producer.relay.Dispatch.ReportResult;
import dev.inorder.producer.relay.ProgressStore;
import dev.inorder.producer.watch.FlowWatches;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Passes each commit on to the telemetry, and wakes the relays, readers and clients that wait for
 * it.
 */
record CommitNotifier(
    ProducerTelemetry telemetry,
    Backlog backlog,
    Dispatch dispatch,
    FlowWatches watches,
    Runnable feed)
    implements AutoCloseable {
  /** Announces the results of one request's advances. */
  void advanced(List<AdvanceOutcome> outcomes) {
    telemetry.on(outcomes);
    Set<FlowId> moved = new HashSet<>();
    for (var outcome : outcomes) {
      if (outcome instanceof AdvanceOutcome.Committed(var event, var flow, var trace)) {
        moved.add(event.flowId());
      }
    }
    if (!moved.isEmpty()) {
      dispatch.committed();
      feed.run();
      watches.changed(moved);
    }
  }

  /** A relay reported what became of events. */
  void reported(ReportResult reported) {
    telemetry.on(reported);
    backlog.leave(reported.kept().accepted());
    watches.changed(reported.kept().changed());
  }

  /** The consumer told how far it has come. */
  void heard(ProgressStore.StoredProgress kept) {
    telemetry.on(kept);
    backlog.comeBack(kept.lostEvents());
    if (!kept.lost().isEmpty()) {
      dispatch.sendAgain(kept.lost());
    }
    if (kept.changes().fromStart()) {
      watches.allChanged();
    } else {
      watches.changed(kept.changes().flows());
      watches.changed(kept.lost());
    }
  }

  /** An operator redelivered, acknowledged or repaired events. */
  void released(List<OperatorAction.Released> released) {
    released.forEach(telemetry::on);
    var flows = released.stream().map(each -> each.entry().flowId()).collect(toSet());
    backlog.comeBack(released.stream().mapToInt(OperatorAction.Released::backlogChange).sum());
    dispatch.sendAgain(flows);
    // Acknowledging an erasure commits another.
    dispatch.committed();
    feed.run();
    watches.changed(flows);
  }

  /** Ends all long polls. */
  @Override
  public void close() {
    dispatch.close();
    watches.close();
  }
}
