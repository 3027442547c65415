import { types } from 'node:util';
import { asHandler } from './drivers.js';
import { AWAIT } from './errors.js';
import type { Event, ReadOptions } from './events.js';
import { parsed, withoutValues } from './invalid.js';
import { decode } from './json.js';
import { handling, traced } from './tracing.js';
import { assertFinished, watches } from './unawaited.js';
import { onceEach } from './warnings.js';

/** The event is handled when the promise resolves, and retried with backoff if it rejects. */
export type Handler<Payload, Db> = (event: Event<Payload>, db: Db) => Promise<unknown>;

export interface HandlerOptions<Payload> extends ReadOptions {
  /** States that the handler calls something outside its transaction. */
  external?: boolean;
  /** Validates the payload and gives it its type, like the `parse` of a Zod schema. */
  parse?: (payload: unknown) => Payload | Promise<Payload>;
  /** The versions of the payload that the handler reads, or `'*'` for all. Default: 1. An event that fits no handler fails. */
  schema?: number | number[] | '*';
}

export function logToConsole(message: string, ...error: [unknown?]): void {
  console.error('%s', message, ...error);
}

/** The handlers of one subscription. */
export class Handlers<Db> {
  /** Why events cannot be taken at present, or why a handler is stopped. */
  outage: string | undefined;
  /** The handlers that have lost a write, each with the error of its later events. */
  protected readonly stopped = new Map<object, string>();
  /** The handler that has got each event. */
  readonly #callees = new WeakMap<Event, object>();
  /** The handlers by kind, and then by version. */
  protected readonly routes = new Map<string, Map<number | '*', Handler<Record<string, unknown>, Db>>>();
  protected isExternal = false;
  protected isRunning = false;
  protected hasSubscribed = false;
  readonly #warnOnce = onceEach(message => this.log(`${this.subscription}: ${message}`));

  constructor(readonly subscription: string, private readonly log: (message: string, error?: unknown) => void = logToConsole) {
    if (!/^[A-Za-z0-9][\w-]{0,63}$/.test(subscription)) {
      throw new TypeError('The subscription\'s name must have 1 to 64 letters, digits, _ or -');
    }
  }

  /** Registers a handler for kinds, prefixes like `order.*`, or `*`. The most specific one gets an event. */
  on<Payload = Record<string, unknown>>(
    kinds: string | string[], handler: Handler<Payload, Db>, options: HandlerOptions<Payload> = {},
  ): this {
    const { external, parse, schema } = options;
    if (parse && typeof parse !== 'function') throw new TypeError('parse must be a function, such as schema.parse');
    const versions = [schema ?? 1].flat();
    if (schema !== '*' && (versions.length === 0 || !versions.every(version => Number.isInteger(version) && Number(version) > 0))) {
      throw new TypeError("schema must be a version from 1, a list of them, or '*'. To validate the payload, pass parse");
    }
    for (const kind of [kinds].flat()) {
      if (!/^(\*|[\w.@-]+(\.\*)?)$/.test(kind)) throw new TypeError(`${kind} must be like order.placed, order.* or *`);
      if (this.hasSubscribed) throw new TypeError(`The handler for ${kind} must be added before subscribe()`);
      const route = this.routes.get(kind) ?? new Map();
      if (typeof handler !== 'function' || this.isRunning || versions.some(version => route.has(version))) {
        throw new TypeError(`${kind} needs one handler per version, which is the second argument and is added before the start. `
          + 'One without schema has version 1');
      }
      for (const version of versions) route.set(version, this.#prepared(handler, options));
      this.routes.set(kind, route);
    }
    this.isExternal ||= Boolean(external);
    return this;
  }

  protected async handle(event: Event, db: Db): Promise<void> {
    // An erasure must not count as handled by a function that was written for other events.
    const parts = event.kind.includes('.@') ? [] : event.kind.split('.');
    const patterns = [event.kind, ...parts.map((_, end) => [...parts.slice(0, end), '*'].join('.')).reverse()];
    // A version that nobody expects must not end at the empty handler of a wider kind.
    const route = patterns.map(pattern => this.routes.get(pattern)).find(Boolean);
    const handler = route?.get(event.schema) ?? route?.get('*');
    if (!handler) {
      const missing = route
        ? `version ${event.schema} of ${event.kind}, only for ${[...route.keys()].join(', ')}. `
          + `Add one with { schema: ${event.schema} }, list the versions that a handler reads, or pass { schema: '*' } for all`
        : `${event.kind}, only for ${[...this.routes.keys()].join(', ')}`;
      throw new Error(`Subscription ${this.subscription} has no handler for ${missing}`);
    }
    const watch = watches.get(Object(db)) ?? { onLate: undefined };
    // The events of a batch share their transaction. If this handler fails, that rolls back, so nothing is lost.
    watch.onLate = undefined;
    await traced(this.subscription, event, () => handler(event, db));
    const logOnce = onceEach(this.log);
    watch.onLate = (error: Error) => {
      const caller = handling.getStore();
      const late = caller && this.#callees.has(caller) ? caller : event;
      const problem = `The handler of ${late.kind} is stopped, because it ran a query after it had returned for seq ${late.seq} of flow `
        + `${JSON.stringify(late.flowId)}, so a write may be lost. Check that event's rows, correct the handler, and restart. ${AWAIT}`;
      const callee = Object(this.#callees.get(late));
      if (!this.stopped.has(callee)) this.stopped.set(callee, this.outage = problem);
      logOnce(`${this.subscription}: ${problem}`, error);
    };
  }

  #prepared<Payload>(
    handler: Handler<Payload, Db>, { external, parse, bigint }: HandlerOptions<Payload>,
  ): Handler<Record<string, unknown>, Db> {
    return async (event, db) => {
      if (this.stopped.has(handler)) throw new Error(this.stopped.get(handler));
      this.#callees.set(event, handler);
      const warn = (problem: string): void => this.#warnOnce(`the handler of ${event.kind} ${problem}`);
      const payload = decode(event.json, bigint, warn);
      const onWrite = (): void => warn('wrote on another connection, so that write is repeated with every attempt. '
        + 'Write through the handler\'s second argument, or pass { external: true } if the write is idempotent');
      await asHandler(Object(db), external ? undefined : onWrite, async () => {
        const result = await handler({ ...event, payload: parse ? await parsed(parse, payload) : payload as Payload }, db);
        if (types.isGeneratorObject(result)) throw new TypeError(`The handler of ${event.kind} is a generator`);
        if (Array.isArray(result)) await Promise.all(result);
        await assertFinished(Object(db));
      }).catch((error: unknown) => {
        throw withoutValues(error);
      });
    };
  }
}
