// Describes invalid data by path and rule. The errors of validators quote it, and would put payloads into logs.
import { InorderError } from './errors.js';

const FAULTS = 5;
const CAUSES = 20;

/** Calls a handler's `parse`. It may be any function, so no message of its errors is kept. */
export async function parsed<Payload>(parse: (payload: unknown) => Payload | Promise<Payload>, payload: unknown): Promise<Payload> {
  try {
    return await parse(payload);
  } catch (error) {
    if (error instanceof InorderError) throw error;
    throw replaced(error, `the payload is invalid: ${faultsOf(error) ?? `parse threw ${Object(error).constructor?.name}`}`);
  }
}

/** Replaces a handler's error if a validator has caused it. */
export function withoutValues(error: unknown): unknown {
  const faults = faultsOf(error);
  return faults ? replaced(error, `a value is invalid: ${faults}`) : error;
}

/** Reads the issues of Zod, Valibot, ArkType and other Standard Schemas, and the errors of Yup, Joi and Ajv. */
function faultsOf(thrown: unknown): string | undefined {
  for (let error = Object(thrown), depth = 0; depth < CAUSES; error = Object(error.cause), depth++) {
    const isNamed = error.name === 'ValidationError' || error.ajv === true;
    const others = isNamed && (error.inner?.length ? error.inner : error.details ?? (error.inner ? [error] : error.ajv && error.errors));
    const issues: unknown = error.arkErrors ?? error.issues ?? others;
    if (Array.isArray(issues) && issues.length > 0) return Array.from(issues).slice(0, FAULTS).map(fault).join('; ');
  }
  return undefined;
}

function fault(issue: unknown): string {
  const { path = [], instancePath, keyword, code, type, expected } = Object(issue);
  const pointer = instancePath ?? Array.from(Array.isArray(path) ? path : [path], step => `/${String(Object(step).key ?? step)}`).join('');
  return `${pointer || '/'}: ${keyword ?? code ?? type ?? 'invalid'}${typeof expected === 'string' ? `, expected ${expected}` : ''}`.slice(0, 300);
}

/** Keeps only the frames. A stack begins with the message, which may have several lines. */
function replaced(error: unknown, message: string): Error {
  const { stack = '', message: old = '' } = error instanceof Error ? error : {};
  const frames = stack.replace(old, '').match(/^ {4}at .*/gm) ?? [];
  return Object.assign(new Error(message), { stack: [`Error: ${message}`, ...frames].join('\n') });
}
