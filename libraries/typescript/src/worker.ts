import { setMaxListeners } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import pg from 'pg';
import { codeOf, describe, translated } from './errors.js';
import { received, type Event } from './events.js';
import { Handlers } from './handlers.js';
import { quoted, transaction } from './transaction.js';

export interface WorkerOptions {
  /** Transactions at a time, each with a connection: 1 to 256. Default: 1. */
  concurrency?: number;
  /** The limit of events in one transaction, unless a handler is `external`: 1 to 1,000. Default: 1. */
  batchSize?: number;
  /** The longest wait while idle, if no wake-up comes: up to an hour. Default: 500. */
  pollIntervalMs?: number;
  /** How long running handlers may take after the stop: up to an hour. Default: 20,000. */
  shutdownTimeoutMs?: number;
  /** Where the subscription starts if the worker creates it. Default: `beginning`. */
  start?: 'beginning' | 'now';
  /** The consumer's schema. Default: `inbox`. */
  inbox?: string;
  /** Gets failures and outages. Default: `console.error`. */
  log?: (message: string, error?: unknown) => void;
}

const DEFAULTS: Required<WorkerOptions> = {
  concurrency: 1, batchSize: 1, pollIntervalMs: 500, shutdownTimeoutMs: 20_000, start: 'beginning', inbox: 'inbox',
  log: (message, ...error) => console.error('%s', message, ...error),
};
const LIMITS = { concurrency: 256, batchSize: 1000, pollIntervalMs: 3_600_000, shutdownTimeoutMs: 3_600_000 };

/** Without these, a server that vanishes would hold a worker for hours. */
const TIMEOUTS = {
  connectionTimeoutMillis: 10_000, query_timeout: 60_000, keepAlive: true, keepAliveInitialDelayMillis: 30_000,
};
const NO_SUBSCRIPTION = '42704';

/** Handles a subscription's events, in order within each flow. What a handler writes through `db` happens once. */
export class Worker extends Handlers<pg.PoolClient> {
  /** Why events cannot be taken at present. */
  outage: string | undefined;
  readonly #options: Required<WorkerOptions>;
  readonly #config: pg.ClientConfig;
  readonly #inbox: string;
  readonly #stopping = new AbortController();
  #woken = new AbortController();
  /** This many events are taken singly, to find the one that failed a batch. */
  #suspects = 0;
  #mustSubscribe = true;
  #subscribedAt = 0;

  /** The worker opens its own connections, so that it does not compete for the application's. */
  constructor(database: string | pg.ClientConfig, subscription: string, options: WorkerOptions = {}) {
    super(subscription);
    if (!database || 'connect' in Object(database)) throw new TypeError('Pass a PostgreSQL URL, or the settings of a pg.Client');
    this.#config = { ...TIMEOUTS, ...(typeof database === 'string' ? { connectionString: database } : database) };
    const given = Object.entries(options).filter(([, value]) => value !== undefined);
    this.#options = { ...DEFAULTS, ...Object.fromEntries(given) };
    this.#inbox = quoted(this.#options.inbox);
    for (const [name, limit] of Object.entries(LIMITS)) {
      const value = this.#options[name as keyof typeof LIMITS];
      if (!Number.isInteger(value) || value < 1 || value > limit) {
        throw new RangeError(`${name} is ${value}, but must be 1 to ${limit}`);
      }
    }
    setMaxListeners(0, this.#stopping.signal);
  }

  /** Handles events until SIGTERM, SIGINT or `stop`, and resolves when the running transactions have ended. */
  async run(): Promise<void> {
    if (this.routes.size === 0 || this.isRunning) throw new Error('A worker needs a handler, and can start only once');
    this.isRunning = true;
    const { concurrency, shutdownTimeoutMs } = this.#options;
    const clients = new Set<pg.PoolClient>();
    const pool = new pg.Pool({ ...this.#config, max: concurrency })
      .on('error', () => undefined) // The pool replaces an idle connection that breaks.
      .on('connect', client => clients.add(client))
      .on('remove', client => clients.delete(client));
    const stop = (): void => this.stop();
    process.once('SIGTERM', stop).once('SIGINT', stop);
    const loops = Promise.all(Array.from({ length: concurrency }, () => this.#work(pool))).then(() => pool.end());
    await this.#listen();
    process.off('SIGTERM', stop).off('SIGINT', stop);
    const finished = new AbortController();
    await Promise.race([loops.then(() => finished.abort()), pause(shutdownTimeoutMs, finished.signal)]);
    if (finished.signal.aborted) return;
    this.#log('the shutdown timeout has passed, so the running transactions roll back');
    for (const client of clients) void (client as unknown as pg.Client).end();
  }

  /** Starts no further transaction, and returns at once. */
  stop(): void {
    this.#stopping.abort();
    this.#wake();
  }

  #wake(): void {
    this.#woken.abort();
    this.#woken = new AbortController();
    setMaxListeners(0, this.#woken.signal);
  }

  #log(message: string, ...error: [unknown?]): void {
    this.#options.log(`${this.subscription}: ${message}`, ...error);
  }

  async #work(pool: pg.Pool): Promise<void> {
    for (let backoff = 0; !this.#stopping.signal.aborted;) {
      const woken = this.#woken.signal;
      try {
        if (this.#mustSubscribe) await this.#subscribe(pool);
        const isIdle = !await this.#handleBatch(pool);
        // A pooler can hide a restore or a failover.
        if (performance.now() > this.#subscribedAt + 60_000) await this.#subscribe(pool);
        if (this.outage) this.#log('takes events again');
        [this.outage, backoff] = [undefined, 0];
        if (isIdle) await pause(this.#options.pollIntervalMs, woken);
      } catch (error) {
        const outage = describe(translated(error));
        if (outage !== this.outage) this.#log(`cannot take events, and will retry: ${outage}`);
        // An outage may be a restore, which undoes kinds. A missing subscription alone was deleted on purpose.
        this.#mustSubscribe ||= !(this.#subscribedAt && codeOf(error) === NO_SUBSCRIPTION);
        [this.outage, backoff] = [outage, Math.min(Math.max(2 * backoff, 100), 5000)];
        await pause(backoff, this.#stopping.signal);
      }
    }
  }

  async #subscribe(pool: pg.Pool): Promise<void> {
    const warn = (notice: { message?: string }): void => this.#log(String(notice.message));
    await transaction(pool, async db => {
      const signature = `${this.#inbox}.subscribe(text, text[], text)`;
      if (!(await db.query("SELECT WHERE has_function_privilege($1, 'EXECUTE')", [signature])).rowCount) return;
      const values = [this.subscription, [...this.routes.keys()], this.#options.start];
      db.on('notice', warn);
      await db.query(`SELECT ${this.#inbox}.subscribe($1, $2, $3)`, values).finally(() => db.off('notice', warn));
    });
    [this.#mustSubscribe, this.#subscribedAt] = [false, performance.now()];
  }

  /** Returns whether there were events. */
  async #handleBatch(pool: pg.Pool): Promise<boolean> {
    const take = `SELECT to_json(event)::text AS row, payload::text AS json
      FROM ${this.#inbox}.take_with_context($1, $2::integer) AS event`;
    let events: Event[] = [];
    try {
      await transaction(pool, async db => {
        const size = this.isExternal || this.#suspects > 0 ? 1 : this.#options.batchSize;
        const { rows } = await db.query<{ row: string; json: string }>(take, [this.subscription, size]);
        events = rows.map(({ row, json }) => received(JSON.parse(row), json));
        for (const event of events) await this.handle(event, db);
      });
      this.#suspects = Math.max(0, this.#suspects - events.length);
    } catch (error) {
      const [event, ...others] = events;
      if (!event) throw error;
      if (others.length === 0) {
        await this.#fail(pool, event, error);
      } else {
        this.#suspects = events.length;
        this.#log(`retries a batch of ${events.length} events singly after ${describe(error)}`);
      }
    }
    return events.length > 0;
  }

  async #fail(pool: pg.Pool, { flowId, seq, source }: Event, error: unknown): Promise<void> {
    this.#log(`seq ${seq} of flow ${JSON.stringify(flowId)} failed`, error);
    await transaction(pool, async db => {
      await db.query("SET LOCAL lock_timeout = '5s'"); // Another worker may have taken the event by now.
      const values = [this.subscription, flowId, seq, describe(error), source];
      await db.query(`SELECT ${this.#inbox}.fail($1, $2, $3, $4, $5)`, values);
    });
  }

  /** Resolves when the worker stops. Polling covers a lost wake-up, and the other loops report an outage. */
  async #listen(): Promise<void> {
    const stopping = this.#stopping.signal;
    while (!stopping.aborted) {
      const client = new pg.Client(this.#config);
      const ended = new AbortController();
      const end = (): void => ended.abort();
      stopping.addEventListener('abort', end, { signal: ended.signal });
      client.on('error', end).on('notification', ({ payload }) => payload === this.subscription && this.#wake());
      void client.connect().then(async () => {
        // The pool replaces a broken connection unnoticed, so the other loops may not see an outage.
        client.once('error', () => (this.#mustSubscribe = true));
        // A pooler announces a process ID of its own, and would lend the listening session to other clients.
        const direct = await client.query('SELECT WHERE pg_backend_pid() = $1', [Reflect.get(client, 'processID')]);
        if (direct.rowCount) await client.query('LISTEN inorder_inbox');
        this.#wake();
      }).catch(end);
      await new Promise(resolve => ended.signal.addEventListener('abort', resolve));
      void client.end();
      await pause(1000, stopping);
    }
  }
}

function pause(milliseconds: number, signal: AbortSignal): Promise<void> {
  return setTimeout(milliseconds, undefined, { signal }).catch(() => undefined);
}
