package dev.inorder.producer;

import dev.inorder.event.TraceParent;
import dev.inorder.kit.tracing.Tracing;
import dev.inorder.producer.append.Flows;
import dev.inorder.producer.model.Advance;
import dev.inorder.producer.model.AdvanceOutcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Flows of which each advance is a span. Where that stands is kept beside the event in place of
 * what the caller sent, so that whatever becomes of the event belongs to it.
 */
record TracedFlows(Flows flows, Tracing tracing) implements Flows.Writer {

  @Override
  public List<AdvanceOutcome> advance(List<Advance> requests, int room) {
    var now = Instant.now();
    var spans = requests.stream().map(request -> begin(request, now)).toList();
    List<Advance> traced = new ArrayList<>();
    for (int i = 0; i < spans.size(); i++) {
      var trace = spans.get(i).traceParent().map(TraceParent::new);
      traced.add(requests.get(i).withTrace(trace));
    }
    List<AdvanceOutcome> outcomes = List.of();
    try {
      outcomes = flows.advance(traced, room);
      return outcomes;
    } finally {
      for (int i = 0; i < spans.size(); i++) {
        var event = requests.get(i).event();
        var result = outcomes.isEmpty() ? "failed" : outcomes.get(i).word().word();
        spans.get(i).end(event.flowId().value(), event.eventId().value(), result);
      }
    }
  }

  private Tracing.Span begin(Advance request, Instant now) {
    var parent = request.trace().map(TraceParent::value);
    return tracing.begin(Tracing.Kind.PRODUCER, "advance", now, parent);
  }
}
