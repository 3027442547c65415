// Runs SQL whose failure must not abort the transaction: PostgreSQL answers the COMMIT of an aborted one without an error.
import pg from 'pg';
import { select, type Joined } from './adapters.js';

const RESULT = 'inorder.result';

/**
 * Runs PL/pgSQL that sets the text `result`, and returns that. An error is rolled back, and thrown as pg would throw it.
 * The inner block is a savepoint within one statement. Between SAVEPOINT and ROLLBACK TO, a concurrent query of the
 * application could run and be undone. DO has no result, so it uses a local setting.
 */
export async function attempt(transaction: Joined, statements: string): Promise<string | null> {
  await select(transaction, block(`DECLARE result text; detail text; hint text; BEGIN
    BEGIN
      ${statements}
      result := json_build_object('result', result);
    EXCEPTION WHEN OTHERS OR query_canceled THEN
      GET STACKED DIAGNOSTICS detail = PG_EXCEPTION_DETAIL, hint = PG_EXCEPTION_HINT;
      result := json_build_object('code', SQLSTATE, 'message', SQLERRM, 'detail', detail, 'hint', hint);
    END;
    PERFORM set_config('${RESULT}', result, true);
  END`));
  const [[text] = []] = await select(transaction, `SELECT current_setting('${RESULT}')`);
  if (!text) throw new Error('The transaction has ended');
  const { result, message, ...fields } = JSON.parse(text);
  if (!fields.code) return result;
  // A retry loop for Drizzle looks for the code in the cause.
  const cause = Object.assign(new Error(message), fields);
  throw Object.assign(new pg.DatabaseError(message, 0, 'error'), fields, { cause });
}

export function block(body: string): string {
  return `DO ${literal(body)}`;
}

export function literal(text: string): string {
  return `'${text.replaceAll("'", "''")}'`;
}
