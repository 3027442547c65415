import { types } from 'node:util';
import type { Event } from './events.js';
import { traced } from './tracing.js';

/** The event is handled when the promise resolves, and retried with backoff if it rejects. */
export type Handler<Payload, Db> = (event: Event<Payload>, db: Db) => Promise<unknown>;

export interface HandlerOptions<Payload> {
  /** States that the handler calls something outside its transaction. */
  external?: boolean;
  /** Validates the payload and gives it its type, like the `parse` of a Zod schema. */
  parse?: (payload: unknown) => Payload | Promise<Payload>;
}

/** The handlers of one subscription. */
export class Handlers<Db> {
  protected readonly routes = new Map<string, Handler<Record<string, unknown>, Db>>();
  protected isExternal = false;
  protected isRunning = false;

  constructor(readonly subscription: string) {
    if (!/^[A-Za-z0-9][\w-]{0,63}$/.test(subscription)) {
      throw new TypeError('The subscription\'s name must have 1 to 64 letters, digits, _ or -');
    }
  }

  /** Registers a handler for kinds, prefixes like `order.*`, or `*`. The most specific one gets an event. */
  on<Payload = Record<string, unknown>>(
    kinds: string | string[], handler: Handler<Payload, Db>, { external, parse }: HandlerOptions<Payload> = {},
  ): this {
    if (parse && typeof parse !== 'function') throw new TypeError('parse must be a function, such as schema.parse');
    for (const kind of [kinds].flat()) {
      if (!/^(\*|[\w.@-]+(\.\*)?)$/.test(kind)) throw new TypeError(`${kind} must be like order.placed, order.* or *`);
      if (typeof handler !== 'function' || this.isRunning || this.routes.has(kind)) {
        throw new TypeError(`${kind} needs one handler, which is the second argument and is added before the start`);
      }
      this.routes.set(kind, async (event, db) =>
        handler({ ...event, payload: parse ? await parse(event.payload) : event.payload as Payload }, db));
    }
    this.isExternal ||= Boolean(external);
    return this;
  }

  protected async handle(event: Event, db: Db): Promise<void> {
    // An erasure must not count as handled by a function that was written for other events.
    const parts = event.kind.includes('.@') ? [] : event.kind.split('.');
    const patterns = [event.kind, ...parts.map((_, end) => [...parts.slice(0, end), '*'].join('.')).reverse()];
    const handler = patterns.map(pattern => this.routes.get(pattern)).find(Boolean);
    if (!handler) {
      const kinds = [...this.routes.keys()].join(', ');
      throw new Error(`Subscription ${this.subscription} has no handler for ${event.kind}, only for ${kinds}`);
    }
    await traced(this.subscription, event, async () => {
      const result = await handler(event, db);
      if (types.isGeneratorObject(result)) throw new TypeError(`The handler of ${event.kind} is a generator`);
      if (Array.isArray(result)) await Promise.all(result);
    });
  }
}
