import type { ClientBase, Pool } from 'pg';
import { translated } from './errors.js';
import { checkedEvent, checkedId, recorded, type AppendOptions, type Flow, type RecordedEvent } from './events.js';
import { currentTraceparent } from './tracing.js';
import { appended, quoted } from './transaction.js';

interface Schema {
  /** The producer's schema. Default: `outbox`. */
  outbox?: string;
}

/** Appends an event if the transaction commits, and returns its seq. After `Refused`, roll the transaction back. */
export async function append(
  db: ClientBase, flowId: string, kind: string, payload: object | string = {},
  { outbox = 'outbox', ...options }: AppendOptions & Schema = {},
): Promise<number> {
  if (!['T', 'E'].includes(db.getTransactionStatus?.() ?? '')) {
    throw new Error("append needs a client in a transaction: a handler's db, that of transaction(pool, db => ...), "
      + "or one of pg 8.21 or newer after BEGIN. A pool or an ORM's transaction is none of these");
  }
  const event = checkedEvent(flowId, payload, options);
  const [seq] = await select(db, `${quoted(outbox)}.append($1, $2, $3::text, $4, $5, $6::integer, $7)`, [
    event.flowId, kind, event.json, event.eventId, event.expectedSeq, event.schema, event.traceparent ?? currentTraceparent(),
  ]);
  appended.add(db);
  return Number(seq);
}

/** Returns a flow's seq, state and legal next events. A flow without events is at seq 0. */
export async function readFlow(
  db: ClientBase | Pool, flowId: string, type: string, { outbox = 'outbox' }: Schema = {},
): Promise<Flow> {
  const [flow] = await select(db, `${quoted(outbox)}.read_flow($1, $2)`, [checkedId('flowId', flowId), type]);
  return JSON.parse(String(flow));
}

/** Returns all of a flow's stored events after a seq, in order. */
export async function readEvents(
  db: ClientBase | Pool, flowId: string, afterSeq = 0, { outbox = 'outbox' }: Schema = {},
): Promise<RecordedEvent[]> {
  const rows = await select(db, `${quoted(outbox)}.read_events($1, $2)`, [checkedId('flowId', flowId), afterSeq]);
  return rows.map(row => recorded(JSON.parse(row)));
}

/** Returns a function's rows as JSON text, which none of the application's type parsers changes. */
async function select(db: ClientBase | Pool, call: string, values: unknown[]): Promise<string[]> {
  try {
    const { rows } = await db.query<{ json: string }>(`SELECT to_json(result)::text AS json FROM ${call} AS result`, values);
    return rows.map(row => row.json);
  } catch (cause) {
    throw translated(cause);
  }
}
