import { format } from 'node:util';

/** The base class of this package's errors. */
export class InorderError extends Error {
  override readonly name: string = this.constructor.name;
}

/** The producer refused a request, and wrote nothing. */
export class Refused extends InorderError {}

/** A value is invalid, or the flow type or schema version is unknown. */
export class InvalidRequest extends Refused {}

/** A different event has this ID. `readEvents` shows what was recorded. */
export class Conflict extends Refused {}

/** The flow is not at `expectedSeq`. Read it, and decide again. */
export class Stale extends Refused {}

/** The event is not legal in the flow's state, or the flow has another type. */
export class InvalidTransition extends Refused {}

/** The producer cannot take the request at present. Retry later. */
export class Unavailable extends Refused {}

/** The event may be committed. Send it again with `eventId`. */
export class OutcomeUnknown extends InorderError {
  constructor(message: string, readonly eventId: string) {
    super(message);
  }
}

/** The request is not a correctly signed event. Respond with 401. */
export class InvalidWebhook extends InorderError {}

/** The key is the HTTP status, which the SQLSTATE has after "IN". */
export const REFUSALS: Record<string, typeof Refused> = {
  400: InvalidRequest, 409: Conflict, 412: Stale, 413: InvalidRequest, 422: InvalidTransition, 503: Unavailable,
};

export const RULE = 'Only Inorder may end this transaction. Return to commit, or throw to roll back';
export const ENDED = `The transaction has ended. ${RULE}, and await every query`;

const START = 'Start a current Inorder node once on this database, or name the schema that it uses. '
  + 'In tests, let a Tester of inorder/testing prepare the database';
const REMEDIES: Record<string, string> = {
  '3F000': START, 42883: START, 42501: 'Give the role the grants in docs/develop/packages.md',
};

/** Gives an error of one of Inorder's SQL functions its type or its remedy. */
export function translated(cause: unknown): unknown {
  const { code = '', message } = unwrapped(cause);
  // An ORM's error has the statement's parameters, and with them the payload.
  const bare = { cause: Object.assign(new Error(message), { code }) };
  if (/^IN\d{3}$/.test(code)) return new (REFUSALS[code.slice(2)] ?? Refused)(message, bare);
  return REMEDIES[code] ? new InorderError(`${message}. ${REMEDIES[code]}`, bare) : cause;
}

/** Returns whether the guard's cursor or its trigger has refused a commit, which ends the transaction. */
export function isRefusedCommit(message: string): boolean {
  return message.includes('Only Inorder may ');
}

/** Returns whether an ORM has refused a query because its transaction had ended. Prisma's time limit has its own message. */
export function isAfterEnd(error: unknown): boolean {
  const text = `${Object(error).message} ${Object(error).cause?.message}`;
  return !(error instanceof Refused) && !/^(\d|P0)/.test(codeOf(error)) && !text.includes('expired')
    && /has ended|already (closed|complete|released|committed|rolled)|called on this transaction/i.test(text);
}

export function codeOf(error: unknown): string {
  return String(unwrapped(error).code ?? '');
}

/** Returns the driver's error, which ORMs wrap in up to two of their own. */
function unwrapped(error: unknown, depth = 3): { code?: string; message?: string } {
  const { code, message, originalCode, originalMessage, meta, cause, driverError, original } = Object(error);
  const inner = depth > 0 && (meta?.driverAdapterError ?? meta ?? driverError ?? original ?? cause);
  const found = inner ? unwrapped(inner, depth - 1) : {};
  return found.code ? found : { code: originalCode ?? code, message: originalMessage ?? message };
}

/** Returns an error on one line, with its cause. */
export function describe(error: unknown): string {
  const cause = error instanceof Error && !(error instanceof InorderError) && error.cause ? `; ${inspect(error.cause)}` : '';
  return (inspect(error) + cause).slice(0, 1000).replace(/\p{Cc}+/gu, ' ');
}

/** Returns that line, and then where the error was thrown. */
export function withStackTrace(error: unknown): string {
  const frames = error instanceof Error ? String(error.stack).match(/^ {4}at \P{Cc}*/gmu) ?? [] : [];
  return [describe(error), ...frames.map(frame => frame.slice(2))].join('\n');
}

function inspect(error: unknown): string {
  return error instanceof Error ? `${error.name}: ${error.message || codeOf(error)}` : format('%s', error);
}
