package dev.inorder.system.simulation;

import dev.inorder.event.FlowId;
import dev.inorder.producer.append.Flows;
import dev.inorder.producer.append.SqlFlows;
import dev.inorder.producer.model.Advance;
import dev.inorder.producer.model.AdvanceOutcome;
import dev.inorder.producer.model.Flow.Filter;
import dev.inorder.producer.model.FlowReport;
import dev.inorder.producer.model.FlowSituation;
import dev.inorder.storage.Database;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** The real flows, with something done to each outcome. */
record AlteredFlows(
    Database producer, BiFunction<Advance, AdvanceOutcome, AdvanceOutcome> alteration)
    implements Flows {

  @Override
  public List<AdvanceOutcome> advance(List<Advance> requests, int room) {
    return requests.stream()
        .map(request -> alteration.apply(request, real().advance(request)))
        .toList();
  }

  @Override
  public Optional<FlowReport> find(FlowId flow) {
    return real().find(flow);
  }

  @Override
  public Optional<FlowSituation> situation(FlowId flow) {
    return real().situation(flow);
  }

  @Override
  public List<FlowReport> list(Filter filter, Optional<FlowId> after, int limit) {
    return real().list(filter, after, limit);
  }

  private Flows real() {
    return SqlFlows.onSqlite(producer, InstantSource.system());
  }
}
