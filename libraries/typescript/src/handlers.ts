import { types } from 'node:util';
import { asHandler } from './drivers.js';
import type { Event, ReadOptions } from './events.js';
import { parsed, withoutValues } from './invalid.js';
import { decode } from './json.js';
import { traced } from './tracing.js';

/**
 * The event is handled when the promise resolves, and retried with backoff if it rejects.
 * The signal is aborted when a worker gives the call up, at its time limit or its shutdown timeout.
 */
export type Handler<Payload, Db> = (event: Event<Payload>, db: Db, signal: AbortSignal) => Promise<unknown>;

export interface HandlerOptions<Payload> extends ReadOptions {
  /** States that the handler calls something outside its transaction. */
  external?: boolean;
  /** Validates the payload and gives it its type, like the `parse` of a Zod schema. */
  parse?: (payload: unknown) => Payload | Promise<Payload>;
  /** The versions of the payload that the handler reads, or `'*'` for all. Default: 1. An event that fits no handler fails. */
  schema?: number | number[] | '*';
}

/** The handlers of one subscription. */
export class Handlers<Db> {
  /** Why a worker cannot take events at present. */
  outage: string | undefined;
  /** The handlers by kind, and then by version. */
  protected readonly routes = new Map<string, Map<number | '*', Handler<Record<string, unknown>, Db>>>();
  protected isExternal = false;
  protected isRunning = false;
  protected hasSubscribed = false;

  constructor(readonly subscription: string) {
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

  protected async handle(event: Event, db: Db, signal = new AbortController().signal): Promise<void> {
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
    await traced(this.subscription, event, () => handler(event, db, signal));
  }

  #prepared<Payload>(
    handler: Handler<Payload, Db>, { external, parse, bigint }: HandlerOptions<Payload>,
  ): Handler<Record<string, unknown>, Db> {
    return async (event, db, signal) => {
      const payload = decode(event.json, bigint);
      await asHandler(Boolean(external), async () => {
        const result = await handler({ ...event, payload: parse ? await parsed(parse, payload) : payload as Payload }, db, signal);
        if (types.isGeneratorObject(result)) throw new TypeError(`The handler of ${event.kind} is a generator`);
        if (Array.isArray(result)) await Promise.all(result);
      }).catch((error: unknown) => {
        throw withoutValues(error);
      });
    };
  }
}
