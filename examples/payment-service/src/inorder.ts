// Appends and handles Inorder's events in your own transactions. This file needs only `pg`, so you can copy it.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Pool, PoolClient } from 'pg';

export interface Received<Payload = unknown> {
  source: string;
  flow_id: string;
  seq: string; // a bigint
  event_id: string;
  kind: string;
  schema: number;
  payload: Payload;
  traceparent: string | null;
  attempt: number;
}

export interface NewEvent {
  flowId: string;
  kind: string;
  payload: object;
  /** In a handler, derive it from the cause. Handling that again after a restore then appends nothing. */
  eventId?: string;
  /** Pass on the cause's, to continue its trace. */
  traceparent?: string | null;
}

/** One function for each kind. The payloads' types are your claim; the flow type's schemas are what is checked. */
export type Handlers<Payloads> = {
  [Kind in keyof Payloads]: (db: PoolClient, event: Received<Payloads[Kind]>) => Promise<void>;
};

/** Commits what `work` does, or rolls it back and throws. */
export async function transaction<T>(pool: Pool, work: (db: PoolClient) => Promise<T>): Promise<T> {
  const db = await pool.connect();
  // Without a listener, a lost connection would end the process. The next query reports it.
  const ignore = (): void => undefined;
  db.on('error', ignore);
  let committed = false;
  try {
    await db.query('BEGIN');
    const result = await work(db);
    committed = (await db.query('COMMIT')).command === 'COMMIT';
    if (!committed) throw new Error('The transaction rolled back, because an SQL error was caught and ignored');
    return result;
  } catch (error) {
    await db.query('ROLLBACK').catch(ignore);
    throw error;
  } finally {
    db.release(!committed); // After a failure, the pool opens a new connection.
    db.off('error', ignore);
  }
}

/** Appends an event if the transaction commits. A refusal throws, and the transaction can then only roll back. */
export async function append(db: PoolClient, event: NewEvent): Promise<void> {
  await db.query(
    'SELECT outbox.append($1, $2, $3::text, event_id => $4, traceparent => $5)',
    [event.flowId, event.kind, JSON.stringify(event.payload), event.eventId, event.traceparent]);
}

/** Handles a subscription's events until `stop` is aborted. What a handler writes through `db` happens exactly once. */
export async function consume<Payloads>(
  pool: Pool, subscription: string, handlers: Handlers<Payloads>, stop: AbortSignal,
): Promise<void> {
  while (!stop.aborted) {
    try {
      if (await handleBatch(pool, subscription, handlers) === 0) await sleep(100);
    } catch (error) {
      console.error(`Subscription ${subscription} will retry: ${String(error)}`);
      await sleep(1000);
    }
  }
}

/** Returns how many events it took. */
async function handleBatch<Payloads>(pool: Pool, subscription: string, handlers: Handlers<Payloads>): Promise<number> {
  let running: Received | undefined;
  try {
    return await transaction(pool, async db => {
      const { rows } = await db.query<Received>('SELECT * FROM inbox.take_with_context($1, 100)', [subscription]);
      for (const event of rows) {
        running = event;
        const kind = event.kind as keyof Payloads;
        if (!Object.hasOwn(handlers, kind)) throw new Error(`There is no handler for ${event.kind}`);
        await handlers[kind](db, event as Received<Payloads[keyof Payloads]>);
      }
      running = undefined;
      return rows.length;
    });
  } catch (error) {
    if (!running) throw error;
    // The whole batch has rolled back. This backs off only the failed event's flow, and the others are taken again.
    const { flow_id, seq, source, attempt } = running;
    console.error(`Attempt ${attempt} at seq ${seq} of ${flow_id} failed: ${String(error)}`);
    await pool.query('SELECT inbox.fail($1, $2, $3, $4, $5)', [subscription, flow_id, seq, String(error), source]);
    return 1;
  }
}
