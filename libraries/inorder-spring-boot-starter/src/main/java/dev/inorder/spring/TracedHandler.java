package dev.inorder.spring;

import dev.inorder.client.Handler;
import dev.inorder.client.ReceivedEvent;
import dev.inorder.event.TraceParent;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import java.sql.Connection;

/**
 * Handles an event that has a trace context in an observation, from which the application's tracer
 * continues that trace.
 */
record TracedHandler(String subscription, Handler handler, ObservationRegistry registry)
    implements Handler {

  @Override
  public void handle(Connection connection, ReceivedEvent event) throws Exception {
    if (event.traceparent() == null) {
      handler.handle(connection, event);
      return;
    }
    var context =
        new ReceiverContext<ReceivedEvent>(
            (carrier, key) -> TraceParent.NAME.equals(key) ? carrier.traceparent() : null,
            Kind.CONSUMER);
    context.setCarrier(event);
    Observation.CheckedRunnable<Exception> call = () -> handler.handle(connection, event);
    Observation.createNotStarted("inorder.handler.traced", () -> context, registry)
        .contextualName("handle " + subscription)
        .lowCardinalityKeyValue("subscription", subscription)
        .highCardinalityKeyValue("inorder.flow_id", event.flowId())
        .highCardinalityKeyValue("inorder.event_id", event.eventId())
        .observeChecked(call);
  }
}
