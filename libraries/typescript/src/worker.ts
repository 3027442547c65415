import { setMaxListeners } from 'node:events';
import type { Socket } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import { Client, Pool, type ClientConfig } from 'pg';
import type { Adapter, Orm, TransactionOf } from './adapters.js';
import { Batches, pause, SERIALIZATION_FAILURE } from './batches.js';
import { wrapPg } from './drivers.js';
import { codeOf, describe, translated } from './errors.js';
import type { Event } from './events.js';
import { Handlers } from './handlers.js';
import { guarded, quoted, WORKER_GUARD } from './transaction.js';

export interface WorkerOptions {
  /** Transactions at a time, each with a connection: 1 to 256. Default: 1. */
  concurrency?: number;
  /** The limit of events in one transaction, unless a handler is `external`: 1 to 1,000. Default: 1. */
  batchSize?: number;
  /** The longest wait while idle, if no wake-up comes: up to an hour. Default: 500. */
  pollIntervalMs?: number;
  /** How long running handlers may take after the stop: up to an hour. Default: 20,000. */
  shutdownTimeoutMs?: number;
  /** How long a handler may run before it is given up and its event fails: up to a day. Default: 60,000. */
  timeLimitMs?: number;
  /** Surrounds each event's transaction, which it starts by calling its second argument. It can choose a tenant. */
  around?: (event: Event, transaction: () => Promise<void>) => Promise<unknown>;
  /** Where a new subscription or kind starts. Without it, stored events are handled only if they are recent and nobody has handled them. */
  start?: 'beginning' | 'now';
  /** The name that the subscription had before, whose progress it takes over. */
  formerly?: string;
  /** The consumer's schema. Default: `inbox`. */
  inbox?: string;
  /** Gets failures and outages. Default: `console.error`. */
  log?: (message: string, error?: unknown) => void;
}

type Settings = WorkerOptions & Required<Omit<WorkerOptions, 'start' | 'formerly' | 'around'>>;

const DEFAULTS: Settings = {
  concurrency: 1, batchSize: 1, pollIntervalMs: 500, shutdownTimeoutMs: 20_000, timeLimitMs: 60_000, inbox: 'inbox',
  log: (message, ...error) => console.error('%s', message, ...error),
};
const LIMITS = { concurrency: 256, batchSize: 1000, pollIntervalMs: 3_600_000, shutdownTimeoutMs: 3_600_000, timeLimitMs: 86_400_000 };

/** Without these, a server that vanishes would hold a worker for hours. */
const TIMEOUTS = {
  connectionTimeoutMillis: 10_000, query_timeout: 60_000, keepAlive: true, keepAliveInitialDelayMillis: 30_000,
};
const HEARTBEAT_MS = 10_000;
const NO_SUBSCRIPTION = '42704';
const SUBSCRIBE_ATTEMPTS = 10;

/** Handles a subscription's events, in order within each flow. What a handler writes through `db` happens once. */
export class Worker<Source extends Orm | Pool = Pool> extends Handlers<TransactionOf<Source>> {
  readonly #options: Settings;
  readonly #config: ClientConfig;
  readonly #orm: Adapter<TransactionOf<Source>> | undefined;
  readonly #inbox: string;
  readonly #stopping = new AbortController();
  /** Rolls the running transactions back. */
  readonly #abandoning = new AbortController();
  #stopped: Promise<void> | undefined;
  #woken = new AbortController();
  #mustSubscribe = true;
  #subscribedAt = 0;
  /** It names the handlers that no event can reach. */
  #unreached: string | undefined;

  /** The worker opens its own connections. With `orm`, handlers run in that ORM's transactions, on its connections. */
  constructor(database: string | ClientConfig, subscription: string, { orm, ...options }: WorkerOptions & { orm?: Source } = {}) {
    super(subscription);
    if (!database || ['connect', 'transaction', '$transaction', 'begin'].some(method => method in Object(database))) {
      throw new TypeError('Pass a PostgreSQL URL, or the settings of a pg.Client. An ORM goes in the option orm');
    }
    this.#orm = orm && guarded(orm, WORKER_GUARD);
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
    setMaxListeners(0, this.#stopping.signal, this.#abandoning.signal);
  }

  /** Subscribes to the handlers' kinds before it resolves, whereas a start does that in the background. */
  async subscribe(): Promise<void> {
    if (this.routes.size === 0) throw new Error('A worker needs a handler before it subscribes');
    this.hasSubscribed = true;
    const batches = this.#newBatches();
    try {
      for (let attempt = 1; ; attempt++) {
        try {
          return await this.#subscribe(batches, { isRequired: true });
        } catch (error) {
          if (codeOf(error) !== SERIALIZATION_FAILURE || attempt === SUBSCRIBE_ATTEMPTS) throw translated(error);
        }
      }
    } finally {
      await batches.pool.end();
    }
  }

  /** Handles events until SIGTERM, SIGINT or `stop`, and resolves when the running transactions have ended. */
  async run(): Promise<void> {
    this.start();
    const stop = (): void => this.stop();
    const ignoreSignals = (): unknown => process.off('SIGTERM', stop).off('SIGINT', stop);
    process.once('SIGTERM', stop).once('SIGINT', stop);
    this.#stopping.signal.addEventListener('abort', ignoreSignals);
    await this.#stopped?.finally(ignoreSignals);
  }

  /** Handles events in the background until `close`, and leaves the signals to the application. */
  start(): void {
    if (this.routes.size === 0 || this.isRunning) throw new Error('A worker needs a handler, and can start only once');
    this.isRunning = true;
    // A restore may have undone an earlier call of `subscribe`.
    [this.#mustSubscribe, this.#subscribedAt] = [true, 0];
    this.#stopped = this.#serve();
  }

  /** Starts no further transaction, and returns at once. */
  stop(): void {
    this.#stopping.abort();
    this.#wake();
  }

  /** Stops, and resolves when the running transactions have ended, or after the shutdown timeout. */
  async close(): Promise<void> {
    this.stop();
    await this.#stopped;
  }

  /**
   * Handles the events that a statement takes in one transaction, and throws what a handler throws.
   * @internal
   */
  async handleOnce(take: string, values: string[] = []): Promise<Event[]> {
    const batches = this.#newBatches();
    const events: Event[] = [];
    await batches.handleNext(() => [take, values], events).finally(() => batches.pool.end());
    return events;
  }

  #newBatches(): Batches<TransactionOf<Source>> {
    wrapPg();
    // The pool replaces an idle connection that breaks.
    const pool = new Pool({ ...this.#config, max: this.#options.concurrency }).on('error', () => undefined);
    return new Batches(pool, {
      subscription: this.subscription, inbox: this.#inbox, options: this.#options, config: this.#config, orm: this.#orm,
      batchSize: this.isExternal ? 1 : this.#options.batchSize, stopping: this.#stopping.signal, abandoning: this.#abandoning.signal,
      handle: (event, db, signal) => this.handle(event, db, signal),
      log: (message, ...error) => this.#log(message, ...error),
    });
  }

  async #serve(): Promise<void> {
    const batches = this.#newBatches();
    const loops = Promise.all(Array.from({ length: this.#options.concurrency }, () => this.#work(batches))).then(() => batches.pool.end());
    await this.#listen();
    const finished = new AbortController();
    await Promise.race([loops.then(() => finished.abort()), pause(this.#options.shutdownTimeoutMs, finished.signal)]);
    if (finished.signal.aborted) return;
    this.#log('the shutdown timeout has passed, so the running transactions roll back');
    this.#abandoning.abort(new Error('The worker has stopped'));
  }

  #wake(): void {
    this.#woken.abort();
    this.#woken = new AbortController();
    setMaxListeners(0, this.#woken.signal);
  }

  #log(message: string, ...error: [unknown?]): void {
    this.#options.log(`${this.subscription}: ${message}`, ...error);
  }

  async #work(batches: Batches<TransactionOf<Source>>): Promise<void> {
    for (let backoff = 0; !this.#stopping.signal.aborted;) {
      const woken = this.#woken.signal;
      try {
        if (this.#mustSubscribe) await this.#subscribe(batches);
        const isIdle = !await batches.handleBatch();
        // This renews the kinds, and a pooler can hide a restore or a failover.
        if (performance.now() > this.#subscribedAt + (this.#unreached ? 5000 : 60_000)) await this.#subscribe(batches);
        if (this.outage && this.outage !== this.#unreached) this.#log('takes events again');
        [this.outage, backoff] = [this.#unreached, 0];
        if (isIdle) await pause(this.#options.pollIntervalMs, woken);
      } catch (error) {
        if (this.#abandoning.signal.aborted) return;
        const outage = describe(translated(error));
        if (outage !== this.outage) this.#log(`cannot take events, and will retry: ${outage}`);
        // An outage may be a restore, which undoes kinds. A missing subscription alone was deleted on purpose.
        this.#mustSubscribe ||= !(this.#subscribedAt && codeOf(error) === NO_SUBSCRIPTION);
        [this.outage, backoff] = [outage, Math.min(Math.max(2 * backoff, 100), 5000)];
        await pause(backoff, this.#stopping.signal);
      }
    }
  }

  /** Unless it is required, a role without the grant leaves the subscription alone. */
  async #subscribe(batches: Batches<TransactionOf<Source>>, { isRequired = false } = {}): Promise<void> {
    const warn = (notice: { message?: string }): void => this.#log(String(notice.message));
    await batches.inOwnTransaction(async db => {
      const mayCall = async (signature: string): Promise<boolean> => Boolean(
        (await db.query("SELECT WHERE has_function_privilege(to_regprocedure($1), 'EXECUTE')", [`${this.#inbox}.${signature}`])).rowCount);
      const values = [this.subscription, [...this.routes.keys()]];
      if (isRequired || await mayCall('subscribe(text, text[], text)')) {
        const { formerly, start } = this.#options;
        const from = [formerly && `formerly:${formerly}`, start].filter(Boolean).join();
        // The setting says that this worker renews its kinds, so that those which no worker has any more are removed.
        await db.query("SELECT set_config('inorder.worker', $1, true)", [isRequired || this.#mustSubscribe ? 'starting' : 'running']);
        db.on('notice', warn);
        await db.query(`SELECT ${this.#inbox}.subscribe($1, $2${from && ', $3'})`, from ? [...values, from] : values)
          .finally(() => db.off('notice', warn));
      }
      if (!isRequired && await mayCall('check_kinds(text, text[])')) {
        const { rows } = await db.query<{ fault: string | null }>(`SELECT ${this.#inbox}.check_kinds($1, $2) AS fault`, values);
        const fault = rows[0]?.fault ?? undefined;
        if (fault && fault !== this.#unreached) this.#log(this.outage = fault);
        this.#unreached = fault;
      }
    });
    [this.#mustSubscribe, this.#subscribedAt] = [false, performance.now()];
  }

  /** Resolves when the worker stops. Polling covers a lost wake-up, and the other loops report an outage. */
  async #listen(): Promise<void> {
    const stopping = this.#stopping.signal;
    while (!stopping.aborted) {
      const client = new Client(this.#config);
      const ended = new AbortController();
      const end = (): void => ended.abort();
      stopping.addEventListener('abort', end, { signal: ended.signal });
      client.on('error', end).on('notification', ({ payload }) => payload === this.subscription && this.#wake());
      void client.connect().then(async () => {
        // The pool replaces a broken connection unnoticed, so the other loops may not see an outage.
        client.once('error', () => (this.#mustSubscribe = true));
        // A pooler announces a process ID of its own, and would lend the listening session to other clients.
        const direct = await client.query('SELECT WHERE pg_backend_pid() = $1', [Reflect.get(client, 'processID')]);
        const listen = { text: 'LISTEN inorder_inbox', query_timeout: this.#config.connectionTimeoutMillis };
        if (direct.rowCount) await client.query(listen);
        this.#wake();
        // Only a query finds out that a proxy has lost the session.
        while (direct.rowCount) {
          await setTimeout(HEARTBEAT_MS, undefined, { signal: ended.signal });
          await client.query(listen);
        }
      }).catch(end);
      await new Promise(resolve => ended.signal.addEventListener('abort', resolve));
      void client.end();
      // A proxy that has lost the session never confirms the end.
      (client.connection.stream as Socket).unref?.();
      await pause(1000, stopping);
    }
  }
}
