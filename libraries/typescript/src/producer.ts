import { randomBytes } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import {
  codeOf, describe, InorderError, InvalidRequest, InvalidTransition, OutcomeUnknown, REFUSALS, Refused, Unavailable,
} from './errors.js';
import {
  checkedEvent, checkedId, recorded, type AppendOptions, type Flow, type ReadOptions, type RecordedEvent, type WireEvent,
} from './events.js';
import { decode, parse } from './json.js';
import { currentTraceparent } from './tracing.js';

export interface ProducerOptions {
  /** The bearer token, if the producer requires one. */
  token?: string;
  /** The limit for one request with its retries. Default: 30,000. */
  timeoutMs?: number;
}

/** The last response to a request. Its status is 0 if there was none. */
interface Reply<Body> {
  status: number;
  body: Partial<Body> & { code?: string; detail?: string };
  text: string;
  mayBeStored: boolean;
}

interface Rules {
  initial: string;
  states: Record<string, { on?: object }>;
}

/** The producer checks these after looking for the event, so they prove that no earlier attempt stored it. */
const CONCLUSIVE = ['conflict', 'stale', 'invalid_transition'];
const NOT_WRITTEN = ['restored', 'storage_unavailable'];
const NOT_CONNECTED = ['ECONNREFUSED', 'ENOTFOUND', 'EAI_AGAIN'];

/** A client of a producer's HTTP API, on any database. It retries with the same event ID until its timeout. */
export class Producer {
  readonly #url: string;
  readonly #headers: Record<string, string>;
  readonly #timeoutMs: number;

  constructor(url: string, { token, timeoutMs = 30_000 }: ProducerOptions = {}) {
    if (!/^https?:\/\/[^@?#]+$/i.test(url) || !(timeoutMs > 0) || !/^[!-~]*$/.test(token?.trim() ?? '')) {
      throw new TypeError('The URL must be like http://127.0.0.1:8081, the token printable ASCII, and the timeout above 0');
    }
    this.#url = url.replace(/\/+$/, '');
    this.#headers = token ? { authorization: `Bearer ${token.trim()}` } : {};
    this.#timeoutMs = timeoutMs;
  }

  /** Commits an event, and returns its seq. Throws `Refused` or `OutcomeUnknown`. */
  async advance(flowId: string, kind: string, payload: object | string = {}, options: AppendOptions = {}): Promise<number> {
    const event = checkedEvent(flowId, payload, options);
    const eventId = event.eventId ?? `${Date.now().toString(16)}-${randomBytes(10).toString('hex')}`;
    const members = { event_id: eventId, kind, schema: event.schema, expected_seq: event.expectedSeq ?? undefined };
    const traceparent = event.traceparent ?? currentTraceparent() ?? '';
    const reply = await this.#send<{ event: WireEvent }>(`/flows/${encodeURIComponent(event.flowId)}/advance`, {
      method: 'POST',
      body: `${JSON.stringify(members).slice(0, -1)},"payload":${event.json}}`,
      headers: { ...this.#headers, 'content-type': 'application/json', ...(/^[\w-]+$/.test(traceparent) && { traceparent }) },
    });
    if (reply.status < 300 && reply.body.event?.event_id === eventId) return reply.body.event.seq;
    const isConclusive = CONCLUSIVE.includes(reply.body.code ?? '') && !('base_seq' in reply.body); // It may be deleted.
    if (!reply.mayBeStored || isConclusive) throw refusal(reply);
    throw new OutcomeUnknown(`event ${eventId} may be committed: ${refusal(reply).message}`, eventId);
  }

  /** Returns a flow's seq, state and legal next events. A flow without events is at seq 0. */
  async readFlow(flowId: string, type: string): Promise<Flow> {
    const reply = await this.#send<Flow & { type: string }>(`/flows/${encodeURIComponent(checkedId('flowId', flowId))}`);
    // This fails at a wrong URL, whose 404 must not be taken for a new flow.
    if (reply.status === 404) await this.#get('/flows?limit=1');
    else if (reply.status !== 200) throw refusal(reply);
    const path = `/flow-types/${encodeURIComponent(checkedId('type', type))}`;
    const { body: { initial = 'open', states } } = await this.#get<Rules>(path, InvalidRequest);
    const { seq = 0 } = reply.body;
    if (seq > 0 && reply.body.type !== type) throw new InvalidTransition(`flow ${flowId} does not have the type ${type}`);
    const state = seq > 0 ? String(reply.body.state) : initial;
    const legal = Object.keys(states?.[state]?.on ?? {}).sort().map(name => `${type}.${name}`);
    return { seq, state, legal: states || state === '@erased' ? legal : null };
  }

  /** Returns all of a flow's stored events after a seq, in order. */
  async readEvents(flowId: string, afterSeq = 0, { bigint }: ReadOptions = {}): Promise<RecordedEvent[]> {
    const path = `/outbox?flow_id=${encodeURIComponent(checkedId('flowId', flowId))}&after_seq=`;
    const events: RecordedEvent[] = [];
    for (;;) {
      const { text } = await this.#get(path + Number(events.at(-1)?.seq ?? afterSeq));
      const page = decode(text, bigint) as { items?: { event: WireEvent; damaged?: true }[]; next_cursor: string | null };
      for (const { event, damaged } of page.items ?? []) {
        if (damaged) throw new InorderError(`the stored body of seq ${event.seq} of flow ${flowId} is damaged`);
        events.push(recorded(event));
      }
      if (!page.next_cursor) return events;
    }
  }

  async #get<Body>(path: string, ifMissing = Refused): Promise<Reply<Body>> {
    const reply = await this.#send<Body>(path);
    if (reply.status !== 200 || Object.keys(reply.body).length === 0) {
      throw refusal(reply, reply.status === 404 ? ifMissing : Refused);
    }
    return reply;
  }

  async #send<Body>(path: string, request: RequestInit = { headers: this.#headers }): Promise<Reply<Body>> {
    const deadline = performance.now() + this.#timeoutMs;
    const reply: Reply<Body> = { status: 0, body: {}, text: '', mayBeStored: false };
    for (let backoff = 50; ; backoff = Math.min(2 * backoff, 5000)) {
      let pause = backoff * (1 + Math.random()) / 2;
      try {
        const signal = AbortSignal.timeout(Math.round(Math.min(10_000, Math.max(50, deadline - performance.now()))));
        const response = await fetch(this.#url + path, { ...request, signal, redirect: 'manual' });
        reply.text = await response.text();
        [reply.status, reply.body] = [response.status, Object(parse(reply.text))];
        reply.mayBeStored ||= reply.status < 300 || reply.body.code === 'damaged_event'
          || (reply.status >= 500 && !NOT_WRITTEN.includes(reply.body.code ?? ''));
        const after = response.headers.get('retry-after') ?? '0';
        pause = Math.max(pause, (/^\d+$/.test(after) ? 1000 * Number(after) : Date.parse(after) - Date.now()) || 0);
      } catch (error) {
        [reply.status, reply.body] = [0, Object({ detail: `no response from ${this.#url}: ${describe(error)}` })];
        reply.mayBeStored ||= !NOT_CONNECTED.includes(codeOf((error as Error).cause));
      }
      if (!isTransient(reply.status) || performance.now() + pause >= deadline) return reply;
      await setTimeout(pause);
    }
  }
}

function isTransient(status: number): boolean {
  return [0, 408, 429].includes(status) || status >= 500;
}

function refusal({ status, body }: Reply<object>, Default = Refused): Refused {
  const Refusal = isTransient(status) ? Unavailable : REFUSALS[status] ?? Default;
  return new Refusal(body.detail ?? `HTTP ${status}: the response is not from an Inorder producer`);
}
