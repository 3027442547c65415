// How a worker takes events and handles them, one transaction at a time.
import { randomInt } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import type { ClientConfig, Pool, PoolClient } from 'pg';
import { appended, select, type Adapter } from './adapters.js';
import { codeOf, describe, withStackTrace } from './errors.js';
import { received, type Event } from './events.js';
import { decode } from './json.js';
import { leased, TimeoutError, type Clock } from './lease.js';
import { guarded, WORKER_GUARD } from './transaction.js';

export const SERIALIZATION_FAILURE = '40001';
const DEADLOCK = '40P01';
const LOCK_TIMEOUT = '55P03';
const CONFLICT_RETRIES = 4;
/** With a transaction's own number, the key of a lock that shows its session, also behind a pooler. */
const MARK = 1768845170;
const TERMINATE = `SELECT pg_terminate_backend(pid) FROM pg_locks
  WHERE locktype = 'advisory' AND classid = ${MARK} AND objid = $1::integer AND objsubid = 2`;
const LOOKED = new Error('This rolls back the transaction that has only looked for an event');

/** Returns the statement that takes events, with its values. The arguments are those of the consumer's subscription_take. */
type Take = (request: string, mayRetake: boolean) => [string, string[]];

/** What the transactions need of their worker. */
interface Owner<Db> {
  subscription: string;
  /** The consumer's schema, quoted. */
  inbox: string;
  batchSize: number;
  options: { timeLimitMs: number; around?: (event: Event, transaction: () => Promise<void>) => Promise<unknown> };
  config: ClientConfig;
  orm: Adapter<Db> | undefined;
  stopping: AbortSignal;
  abandoning: AbortSignal;
  handle(event: Event, db: Db, signal: AbortSignal): Promise<void>;
  log(message: string, ...error: [unknown?]): void;
}

export class Batches<Db> {
  constructor(readonly pool: Pool, private readonly worker: Owner<Db>) {}

  inOwnTransaction<T>(work: (db: PoolClient) => Promise<T>): Promise<T> {
    return this.#transaction(own(this.pool), work);
  }

  #transaction<Own, T>(adapter: Adapter<Own>, work: (db: Own, clock: Clock) => Promise<T>): Promise<T> {
    return leased(adapter, (db, clock) => {
      this.#limitQueries(clock);
      return work(db, clock);
    }, { beginMs: this.worker.config.connectionTimeoutMillis, signal: this.worker.abandoning });
  }

  #limitQueries(clock: Clock): void {
    const limit = this.worker.config.query_timeout;
    clock.limit(limit, `A query got no response within ${limit} ms: the connection is lost, or query_timeout is too short`);
  }

  /** Handles the next events, or one that this loop has rolled back. Returns whether there were any. */
  async handleBatch(rolledBack?: Event): Promise<boolean> {
    const size = this.worker.batchSize;
    const take: Take = (request, mayRetake) => [
      `SELECT * FROM ${this.worker.inbox}.take_with_context(
        CASE WHEN set_config('inorder.retakes', $1, true) || set_config('inorder.event', $2, true) IS NOT NULL THEN $3::text END,
        $4::text::integer), ${this.worker.inbox}.replay_of(flow_id, seq)`,
      [mayRetake ? 'on' : 'off', request, this.worker.subscription, String(request ? 1 : size)],
    ];
    const events: Event[] = [];
    try {
      return await this.handleNext(rolledBack ? () => take(requestFor(rolledBack), true) : take, events);
    } catch (error) {
      const [event, ...others] = events;
      if (!event && isConflict(error)) return false;
      if (!event) throw error;
      if (others.length === 0) return this.#fail(event, error).then(() => true);
      this.worker.log(`retries a batch of ${events.length} events singly after ${describe(error)}`);
    }
    // Other workers leave them alone until the consumer has counted their rollback.
    for (const event of events) if (!this.worker.stopping.aborted) await this.handleBatch(event);
    return true;
  }

  /** Leaves what it takes in `events`, so that the caller knows them after a failure too. Returns whether it found any. */
  async handleNext(take: Take, events: Event[]): Promise<boolean> {
    const { around } = this.worker.options;
    if (!around) return this.#transact(take, '', events).then(() => events.length > 0);
    await this.#take(take('look', false), async taken => {
      events.push(...taken);
      throw LOOKED;
    }).catch((error: unknown) => error === LOOKED || Promise.reject(error));
    const [event] = events;
    if (!event) return false;
    let transaction: Promise<void> | undefined;
    await around({ ...event, payload: Object(decode(event.json, true)) }, () => (transaction ??= this.#transact(take, requestFor(event), events)));
    // The hook may have swallowed its error.
    await (transaction ?? Promise.reject(new Error('around must call its second argument, which runs the transaction')));
    return true;
  }

  async #transact(take: Take, request: string, events: Event[]): Promise<void> {
    for (let retries = 0, statement = take(request, false); ; retries++) {
      events.length = 0;
      try {
        const hasAppended = await this.#take(statement, async (taken, db, clock) => {
          if (request && taken.some(event => requestFor(event) !== request)) throw new Error('around needs a node of release 0.6 or later');
          events.push(...taken);
          await this.#handleEach(taken, db, clock);
          return appended.has(Object(db));
        });
        // The node also polls, so a wake-up may be lost.
        if (hasAppended && this.worker.orm) void this.pool.query('NOTIFY inorder_outbox').catch(() => undefined);
        return;
      } catch (error) {
        if (retries === CONFLICT_RETRIES || events.length > 1 || !isConflict(error)) throw error;
        if (events[0]) statement = take(requestFor(events[0]), true);
        await pause(Math.random() * 10 * retries, this.worker.stopping);
      }
    }
  }

  async #handleEach(events: Event[], db: Db, clock: Clock): Promise<void> {
    const { timeLimitMs } = this.worker.options;
    for (const event of events) {
      clock.limit(timeLimitMs, `The handler did not finish within its timeLimitMs of ${timeLimitMs}. It is slow or hangs, `
        + 'waits for a connection of a pool that is used up, or the connection is lost');
      await this.worker.handle(event, db, clock.signal);
      clock.signal.throwIfAborted();
    }
    this.#limitQueries(clock);
  }

  /** Runs a transaction that begins by taking events. */
  async #take<T>(
    [take, values]: ReturnType<Take>, work: (taken: Event[], db: Db, clock: Clock) => Promise<T>,
  ): Promise<T> {
    const adapter = this.worker.orm ?? own<Db>(this.pool);
    const mark = String(randomInt(2 ** 31));
    const sql = `WITH event AS (${take}) SELECT to_json(event)::text AS row, payload::text AS json
      FROM event, pg_advisory_xact_lock_shared(${MARK}, $${values.length + 1}::text::integer) AS mark`;
    try {
      return await this.#transaction(adapter, async (db, clock) => {
        const rows = await select(adapter.join(db), sql, [...values, mark]);
        return work(rows.map(([row = '', json = '']) => received(JSON.parse(row), json)), db, clock);
      });
    } catch (error) {
      // A session that is lost or busy does not notice its closed socket, and would keep its flows locked.
      if (error instanceof TimeoutError) {
        await this.inOwnTransaction(async db => {
          await db.query('SET LOCAL ROLE NONE'); // Only the login role may end its sessions.
          await db.query(TERMINATE, [mark]);
        }).catch(() => undefined);
      }
      throw error;
    }
  }

  async #fail({ flowId, seq, source }: Event, error: unknown): Promise<void> {
    this.worker.log(`seq ${seq} of flow ${JSON.stringify(flowId)} failed`, error);
    await this.inOwnTransaction(async db => {
      await db.query("SET LOCAL lock_timeout = '5s'"); // A worker in plain SQL may have taken the event by now.
      const values = [this.worker.subscription, flowId, seq, withStackTrace(error), source];
      await db.query(`SELECT ${this.worker.inbox}.fail($1, $2, $3, $4, $5)`, values);
    }).catch((refusal: unknown) => codeOf(refusal) === LOCK_TIMEOUT || Promise.reject(refusal));
  }
}

/** The transactions of a worker's own pool begin without the settings that earlier handlers have left. */
function own<Db = PoolClient>(pool: Pool): Adapter<Db> {
  return guarded<Db>(pool, `RESET ALL; RESET ROLE; ${WORKER_GUARD}`);
}

function isConflict(error: unknown): boolean {
  return [SERIALIZATION_FAILURE, DEADLOCK].includes(codeOf(error));
}

function requestFor({ seq, source, flowId }: Event): string {
  return `${seq} ${source ?? ''} ${flowId}`;
}

export function pause(milliseconds: number, signal: AbortSignal): Promise<void> {
  return setTimeout(milliseconds, undefined, { signal }).catch(() => undefined);
}
