import { appended, joined, select, type Database, type Joined } from './adapters.js';
import { attempt, block, literal } from './blocks.js';
import { checkPayload } from './definitions.js';
import { codeOf, isAfterEnd, translated } from './errors.js';
import {
  checkedEvent, checkedId, recorded, type AppendOptions, type Flow, type ReadOptions, type RecordedEvent, type WireEvent,
} from './events.js';
import { decode } from './json.js';
import { currentTraceparent } from './tracing.js';
import { failure, quoted } from './transaction.js';

interface Schema {
  /** The producer's schema. Default: `outbox`. */
  outbox?: string;
}

interface SqlOptions extends AppendOptions, Schema {
  /** Lets the transaction commit after a refusal or a timeout. By default, its commit fails. */
  savepoint?: boolean;
}

type Request = ReturnType<typeof checkedEvent> & { kind: string };

const UNFINISHED = failure('An append has not finished, so this transaction cannot commit. Always await append');
// The first row carries the request. A commit evaluates the second and fails: at once outside a transaction.
const REQUEST = `NO SCROLL CURSOR WITH HOLD FOR SELECT $1::text UNION ALL SELECT ${UNFINISHED}::text`;
const REFUSED = failure('A refusal or an error of append was caught, so this transaction cannot commit. '
  + 'Let the error roll it back, or pass savepoint: true to carry on without the event');
/** This fails if the savepoint in which an append has waited for its turn was rolled back. */
const STILL_QUEUED = "EXECUTE 'MOVE 0 inorder_queued';";
const INVALID_TEXT = '22P02';
const OUTSIDE = 'append must run in a transaction, and not on a pool or the root object of an ORM. Pass it the object that '
  + "your row is written through: the tx of your ORM's transaction, a handler's db, or that of transaction(pool, db => ...). "
  + 'Always await append before that ends';
const LATE = 'The transaction has ended before its append, so the event may be missing. Always await append inside its transaction';

/** Numbers the cursors, so that an append which outlasts its transaction finds none of the next one's. */
let appends = 0;
/** The transactions in which appends wait for their turn. */
const queued = new WeakSet<object>();

/** Appends an event if the transaction commits, and returns its seq. After `Refused`, roll the transaction back. */
export async function append(
  db: Database, flowId: string, kind: string, payload: object | string = {},
  { outbox = 'outbox', savepoint, ...options }: SqlOptions = {},
): Promise<number> {
  const transaction = joined(db);
  let request: Request | undefined;
  let invalid: unknown;
  try {
    request = { ...checkedEvent(flowId, payload, options), kind, traceparent: options.traceparent ?? currentTraceparent() };
  } catch (error) {
    invalid = error;
  }
  const cursor = `inorder_append_${++appends}`;
  // The rollback of an enclosing savepoint removes the cursor.
  const forbidCommit = savepoint ? '' : `EXECUTE ${literal(`DECLARE inorder_refused_${appends} CURSOR WITH HOLD FOR SELECT ${REFUSED}`)};`;
  return inTurn(transaction, async isQueued => {
    if (!request) {
      await select(transaction, block(`BEGIN ${forbidCommit} END`)).catch(ignore);
      throw invalid;
    }
    await select(transaction, `DECLARE ${cursor} ${REQUEST}`, [JSON.stringify(request)]).catch((cause: unknown) => {
      throw codeOf(cause) === INVALID_TEXT ? new Error(OUTSIDE, { cause }) : cause;
    });
    return write(transaction, outbox, request, { cursor, isQueued }).catch(async (error: unknown) => {
      // This fails only if nothing can commit anyway.
      await close(transaction, cursor, forbidCommit).catch(ignore);
      throw translated(error);
    });
  }).catch((cause: unknown) => {
    throw isAfterEnd(cause) ? new Error(LATE, { cause }) : cause;
  });
}

/** Every append passes through here, in a transaction. DO has no parameters, so it reads the request from the cursor. */
async function write(
  transaction: Joined, outbox: string, request: Request, { cursor, isQueued }: { cursor: string; isQueued: boolean },
): Promise<number> {
  await checkPayload(transaction, outbox, request);
  return Number(await attempt(transaction, `DECLARE requests refcursor := '${cursor}'; request jsonb; BEGIN
    ${isQueued ? STILL_QUEUED : ''}
    FETCH requests INTO request;
    result := ${quoted(outbox)}.append(request->>'flowId', request->>'kind', request->>'json', request->>'eventId',
      (request->>'expectedSeq')::bigint, (request->>'schema')::integer, request->>'traceparent');
    CLOSE requests;
  END;`));
}

/** The rollback of a savepoint may have removed the cursor. A plain CLOSE would then abort the enclosing transaction. */
function close(transaction: Joined, cursor: string, then = ''): Promise<unknown> {
  return select(transaction, block(`BEGIN EXECUTE 'CLOSE ${cursor}'; ${then} EXCEPTION WHEN invalid_cursor_name THEN NULL; END`));
}

/** Runs the appends of one transaction in the order of their calls. The first starts at once, ahead of any COMMIT. */
function inTurn<T>(transaction: Joined, step: (isQueued: boolean) => Promise<T>): Promise<T> {
  const { db } = transaction;
  const previous = appended.get(db);
  if (previous && !queued.has(db)) {
    // Between two appends, neither has its cursor open.
    queued.add(db);
    select(transaction, `DECLARE inorder_queued CURSOR WITH HOLD FOR SELECT ${UNFINISHED}`).catch(ignore);
  }
  const result: Promise<T> = (previous?.then(() => step(true)) ?? step(false))
    .finally(() => appended.get(db) === end && queued.delete(db) && close(transaction, 'inorder_queued').catch(ignore));
  const forget = (): void => void (appended.get(db) === end && appended.set(db, undefined));
  const end: Promise<void> = result.then(forget, forget);
  appended.set(db, end);
  return result;
}

function ignore(): void {}

/** Returns a flow's seq, state and legal next events. A flow without events is at seq 0. */
export async function readFlow(db: Database, flowId: string, type: string, { outbox = 'outbox' }: Schema = {}): Promise<Flow> {
  const [flow] = await read(db, `${quoted(outbox)}.read_flow($1::text, $2::text)`, [checkedId('flowId', flowId), type]);
  return JSON.parse(String(flow));
}

/** Returns all of a flow's stored events after a seq, in order. */
export async function readEvents(
  db: Database, flowId: string, afterSeq = 0, { outbox = 'outbox', bigint }: Schema & ReadOptions = {},
): Promise<RecordedEvent[]> {
  const values = [checkedId('flowId', flowId), String(afterSeq ?? 0)];
  const rows = await read(db, `${quoted(outbox)}.read_events($1::text, $2::text::bigint)`, values);
  return rows.map(row => recorded(decode(row, bigint) as WireEvent));
}

/** Returns a function's rows as JSON text. */
async function read(db: Database, call: string, values: string[]): Promise<string[]> {
  try {
    return (await select(joined(db), `SELECT to_json(result)::text AS json FROM ${call} AS result`, values)).flat();
  } catch (cause) {
    throw translated(cause);
  }
}
