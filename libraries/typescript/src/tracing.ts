import { AsyncLocalStorage } from 'node:async_hooks';
import { isSpanContextValid, ROOT_CONTEXT, SpanKind, SpanStatusCode, trace } from '@opentelemetry/api';
import type { Event } from './events.js';

/** The event that is being handled. It passes the trace on in an application that has no OpenTelemetry SDK. */
export const handling = new AsyncLocalStorage<Event>();

export function currentTraceparent(): string | null {
  const span = trace.getActiveSpan()?.spanContext();
  if (!span || !isSpanContextValid(span)) return handling.getStore()?.traceparent ?? null;
  return `00-${span.traceId}-${span.spanId}-${span.traceFlags.toString(16).padStart(2, '0')}`;
}

/** Runs a handler in a child of the span that appended the event. */
export function traced(subscription: string, event: Event, handle: () => Promise<unknown>): Promise<void> {
  const [, traceId, spanId = '', flags = ''] = event.traceparent?.split('-') ?? [];
  const parent = traceId
    ? trace.setSpanContext(ROOT_CONTEXT, { traceId, spanId, traceFlags: parseInt(flags, 16), isRemote: true })
    : ROOT_CONTEXT;
  const attributes = { 'inorder.flow_id': event.flowId, 'inorder.event_id': event.eventId };
  const options = { kind: SpanKind.CONSUMER, attributes };
  return trace.getTracer('inorder').startActiveSpan(`handle ${subscription}`, options, parent, async span => {
    try {
      await handling.run(event, handle);
    } catch (error) {
      span.setStatus({ code: SpanStatusCode.ERROR });
      throw error;
    } finally {
      span.end();
    }
  });
}
