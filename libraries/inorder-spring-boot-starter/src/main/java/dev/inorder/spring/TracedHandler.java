package dev.inorder.spring;

import dev.inorder.client.Handler;
import dev.inorder.client.ReceivedEvent;
import dev.inorder.event.TraceParent;
import io.micrometer.observation.Observation;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import java.sql.Connection;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * Handles an event with its flow and ID in the log context, and in an observation from which the
 * application's tracer continues the event's trace, or starts one.
 */
record TracedHandler(String subscription, Handler handler, Traces traces) implements Handler {
  /** The keys that the services' own logs have. */
  private static final String FLOW_ID = "flow_id";

  private static final String EVENT_ID = "event_id";

  @Override
  public void handle(Connection connection, ReceivedEvent event) throws Exception {
    var flowId = swap(FLOW_ID, event.flowId());
    var eventId = swap(EVENT_ID, event.eventId());
    var traceparent = Traces.handling(event.traceparent());
    try {
      if (event.traceparent() == null && !traces.hasTracer()) {
        handler.handle(connection, event);
      } else {
        Observation.CheckedRunnable<Exception> call = () -> handler.handle(connection, event);
        observation(event).observeChecked(call);
      }
    } finally {
      Traces.handling(traceparent);
      swap(EVENT_ID, eventId);
      swap(FLOW_ID, flowId);
    }
  }

  private static @Nullable String swap(String key, @Nullable String value) {
    var previous = MDC.get(key);
    if (value == null) {
      MDC.remove(key);
    } else {
      MDC.put(key, value);
    }
    return previous;
  }

  private Observation observation(ReceivedEvent event) {
    var context = new ReceiverContext<ReceivedEvent>(TracedHandler::header, Kind.CONSUMER);
    context.setCarrier(event);
    return Observation.createNotStarted("inorder.handler.traced", () -> context, traces.registry())
        .contextualName("handle " + subscription)
        .lowCardinalityKeyValue("subscription", subscription)
        .highCardinalityKeyValue("inorder.flow_id", event.flowId())
        .highCardinalityKeyValue("inorder.event_id", event.eventId());
  }

  /** Offers the trace context in each format that Spring Boot can be set to read. */
  private static @Nullable String header(ReceivedEvent event, String name) {
    var traceparent = event.traceparent();
    if (traceparent == null || name.equals(TraceParent.NAME)) {
      return traceparent;
    }
    var parts = traceparent.split("-", -1);
    var sampled = Integer.toString(Integer.parseInt(parts[3], 16) & 1);
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "b3" -> String.join("-", parts[1], parts[2], sampled);
      case "x-b3-traceid" -> parts[1];
      case "x-b3-spanid" -> parts[2];
      case "x-b3-sampled" -> sampled;
      default -> null;
    };
  }
}
