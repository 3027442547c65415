import { joined, select, type Database, type Joined } from './adapters.js';
import { checkPayload } from './definitions.js';
import { codeOf, translated } from './errors.js';
import {
  checkedEvent, checkedId, recorded, type AppendOptions, type Flow, type ReadOptions, type RecordedEvent, type WireEvent,
} from './events.js';
import { decode } from './json.js';
import { currentTraceparent } from './tracing.js';
import { appended, failure, quoted } from './transaction.js';

interface Schema {
  /** The producer's schema. Default: `outbox`. */
  outbox?: string;
}

interface SqlOptions extends AppendOptions, Schema {
  /** Lets the transaction commit after a refusal. By default, its commit fails. */
  savepoint?: boolean;
}

type Request = ReturnType<typeof checkedEvent> & { kind: string };

// The first row carries the request. A commit evaluates the second and fails: at once outside a transaction.
const OPEN = `DECLARE inorder_append NO SCROLL CURSOR WITH HOLD FOR SELECT $1::text UNION ALL
  SELECT ${failure('An append has not finished, so this transaction cannot commit. Await it')}::text`;
const REFUSED = failure('A refusal of append was caught, so this transaction cannot commit. '
  + 'Let the error roll it back, or pass savepoint: true to append');
const INVALID_TEXT = '22P02';
const OUTSIDE = 'append must run in a transaction, and not on a pool or the root object of an ORM. Pass it the object that '
  + "your row is written through: the tx of your ORM's transaction, a handler's db, or that of transaction(pool, db => ...)";

let refusals = 0;

/**
 * The inner block is a savepoint within one statement. Between SAVEPOINT and ROLLBACK TO, a concurrent query of the
 * application could run and be undone. DO has no parameters or result, so it uses the cursor and a local setting.
 */
function appendStatement(outbox: string): string {
  return `DO '${`DECLARE requests refcursor := 'inorder_append'; request jsonb; result text; BEGIN
    BEGIN
      FETCH requests INTO request;
      result := ${quoted(outbox)}.append(request->>'flowId', request->>'kind', request->>'json', request->>'eventId',
        (request->>'expectedSeq')::bigint, (request->>'schema')::integer, request->>'traceparent');
      CLOSE requests;
    EXCEPTION WHEN OTHERS THEN
      result := json_build_object('code', SQLSTATE, 'message', SQLERRM);
      IF SQLSTATE !~ '^(IN|22|42|3F)' THEN RAISE; END IF;
    END;
    PERFORM set_config('inorder.appended', result, true);
  END`.replaceAll("'", "''")}'`;
}

/** Appends an event if the transaction commits, and returns its seq. After `Refused`, roll the transaction back. */
export async function append(
  db: Database, flowId: string, kind: string, payload: object | string = {},
  { outbox = 'outbox', savepoint, ...options }: SqlOptions = {},
): Promise<number> {
  const transaction = joined(db);
  const refuse = async (error: unknown): Promise<never> => {
    // This fails only if nothing can commit anyway. The rollback of an enclosing savepoint removes the cursor.
    if (!savepoint) await select(transaction, `DECLARE inorder_refused_${++refusals} CURSOR WITH HOLD FOR SELECT ${REFUSED}`).catch(ignore);
    throw error;
  };
  let request: Request;
  try {
    request = { ...checkedEvent(flowId, payload, options), kind, traceparent: options.traceparent ?? currentTraceparent() };
  } catch (error) {
    return inTurn(transaction, () => refuse(error));
  }
  return inTurn(transaction, async () => {
    await select(transaction, OPEN, [JSON.stringify(request)]).catch((cause: unknown) => {
      throw codeOf(cause) === INVALID_TEXT ? new Error(OUTSIDE, { cause }) : cause;
    });
    return write(transaction, outbox, request).catch(error =>
      refuse(translated(error)).finally(() => select(transaction, 'CLOSE inorder_append').catch(ignore)));
  });
}

/** Every append passes through here, in a transaction. What this throws counts as a refusal. */
async function write(transaction: Joined, outbox: string, request: Request): Promise<number> {
  await checkPayload(transaction, outbox, request);
  await select(transaction, appendStatement(outbox));
  const [[text = ''] = []] = await select(transaction, "SELECT current_setting('inorder.appended')");
  const result = JSON.parse(text);
  if (typeof result === 'number') return result;
  throw Object.assign(new Error(result.message), { code: result.code });
}

/** Runs the appends of one transaction in the order of their calls. The first starts at once, ahead of any COMMIT. */
function inTurn<T>({ db }: Joined, step: () => Promise<T>): Promise<T> {
  const result = appended.get(db)?.then(step) ?? step();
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
