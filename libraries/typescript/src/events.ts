import { createHash } from 'node:crypto';
import { InvalidRequest } from './errors.js';
import { encode, parse } from './json.js';

/** Where a flow stands. */
export interface Flow {
  seq: number;
  state: string;
  /** The kinds that may come next, or null if any may. */
  legal: string[] | null;
}

/** A committed event, as its producer stores it. */
export interface RecordedEvent<Payload = Record<string, unknown>> {
  seq: number;
  eventId: string;
  kind: string;
  schema: number;
  payload: Payload;
}

/** An event for a handler. */
export interface Event<Payload = Record<string, unknown>> extends RecordedEvent<Payload> {
  flowId: string;
  source: string | null;
  /** The payload's exact text. It also has the numbers that JavaScript cannot hold. */
  json: string;
  committedAt: Date | null;
  traceparent: string | null;
  attempt: number;
  /** The time of the replay that hands it out, if one does. */
  replayedAt?: Date | null;
  /** True in a replay, unless the subscription had missed or skipped the event. For history, send no mail again. */
  isHistory?: boolean;
  /** Returns a key that is the same in every attempt. `purpose` tells the calls for one event apart. */
  idempotencyKey(purpose: string): string;
}

export interface AppendOptions {
  /** Repeating an ID with the same event returns its seq, and writes nothing. */
  eventId?: string;
  /** The seq that the flow must be at; 0 for a new one. */
  expectedSeq?: number;
  /** The version of the payload's schema. Default: 1. */
  schema?: number;
  /** Default: the active OpenTelemetry span, or else the trace of the event that is being handled. */
  traceparent?: string | null;
}

export interface ReadOptions {
  /** Gives integers beyond `Number.MAX_SAFE_INTEGER` as `bigint`. Without it, reading one throws. */
  bigint?: boolean;
}

/** An event with the names that SQL and HTTP use. */
export type WireEvent = Omit<RecordedEvent, 'eventId'> & { event_id: string; flow_id: string };

interface WireContext {
  source?: string | null;
  committed_at?: string | null;
  traceparent?: string | null;
  attempt: number;
  replayed_at?: string | null;
  is_history?: boolean;
}

export function recorded({ seq, event_id, kind, schema, payload }: WireEvent): RecordedEvent {
  return { seq, eventId: event_id, kind, schema, payload };
}

export function received(event: WireEvent & WireContext, json: string): Event {
  const { source = null, traceparent = null, committed_at, attempt, replayed_at } = event;
  return {
    ...recorded(event), flowId: event.flow_id, source, json, traceparent, attempt,
    committedAt: committed_at ? new Date(committed_at) : null,
    replayedAt: replayed_at ? new Date(replayed_at) : null, isHistory: event.is_history === true,
    idempotencyKey: purpose => hash([source, event.flow_id, event.seq, event.event_id, purpose].join('\n')),
  };
}

export function hash(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 32);
}

export function checkedId(name: string, id: unknown): string {
  const text = Number.isSafeInteger(id) ? String(id) : id;
  if (typeof text === 'string' && /^(?!\.\.?$)[^\p{Cc}\p{Cs}]{1,255}$/u.test(text)) return text;
  throw new InvalidRequest(`${name} must be a string of 1 to 255 characters without control characters`);
}

/** Also refuses an ID that was made from a missing value, under which unrelated events would meet. */
function newId(name: string, id: unknown): string {
  const text = checkedId(name, id);
  if (!/(^|[:/_.#-])(undefined|null|NaN|\[object \w+\])($|[:/_-])/.test(text)) return text;
  throw new InvalidRequest(`${name} is ${JSON.stringify(text)}, so a part of it is missing. For a generated ID, save the row first`);
}

/** Returns the values of an append, in SQL or over HTTP. A string as the payload is taken as JSON text. */
export function checkedEvent(flowId: string, payload: object | string, options: AppendOptions) {
  const { eventId, expectedSeq, schema, traceparent, ...unknown } = options;
  // A misspelt eventId would make a retry a second event, and JSON would turn NaN into "any seq".
  if (Object.keys(unknown).length > 0) throw new TypeError(`Unknown option: ${Object.keys(unknown).join(', ')}`);
  if (!Number.isSafeInteger(expectedSeq ?? 0)) throw new InvalidRequest('expectedSeq must be a whole number');
  // Other text could add members to an HTTP request, and UTF-8 would replace a lone surrogate.
  if (typeof payload === 'string' && (parse(payload) === undefined || /\p{Cs}/u.test(payload))) {
    throw new InvalidRequest('the payload is not JSON');
  }
  return {
    flowId: newId('flowId', flowId), eventId: eventId == null ? undefined : newId('eventId', eventId),
    json: typeof payload === 'string' ? payload : encode(payload), expectedSeq, schema, traceparent,
  };
}
