// Checks an append's payload against the flow type that the database has stored.
import type { Joined } from './adapters.js';
import { attempt } from './blocks.js';
import { codeOf, InorderError, InvalidRequest } from './errors.js';
import { compile, type Check } from './schemas.js';
import { quoted } from './transaction.js';

const CACHE_MS = 1000;
const CACHE_SIZE = 1000;
const UNCHECKED = 'The payload cannot be checked against its JSON Schema, and an invalid one would block its flow.';

const cache = new Map<string, { expiry: number; definition: string; check: Check }>();

/** Throws `InvalidRequest` if the payload violates its schema. */
export async function checkPayload(
  transaction: Joined, outbox: string, { kind, schema, json }: { kind: string; schema?: number; json: string },
): Promise<void> {
  if (typeof kind !== 'string' || !/^[\w.-]{1,128}$/.test(kind)) return;
  const version = schema ?? 1;
  const key = `${kind} ${version} ${outbox}`;
  const cached = cache.get(key);
  // The cached definition may be outdated, so only one that was just read may refuse.
  if (cached && performance.now() < cached.expiry && !cached.check(json)) return;
  const definition = await readDefinition(transaction, outbox, kind);
  if (!definition) return;
  const check = definition === cached?.definition ? cached.check : checkOf(definition, kind, version);
  if (cache.size >= CACHE_SIZE) cache.clear();
  cache.set(key, { expiry: performance.now() + CACHE_MS, definition, check });
  const fault = check(json);
  if (fault) throw new InvalidRequest(`the payload violates version ${version} of the schema of ${kind}: ${fault}`);
}

/** Without a digest, append_validated writes nothing and returns the definition. The append itself reports other errors. */
function readDefinition(transaction: Joined, outbox: string, kind: string): Promise<string | null> {
  return attempt(transaction, `result := ${quoted(outbox)}.append_validated('any', '${kind}', '', NULL, NULL, 1, NULL, NULL);`).catch(error => {
    if (codeOf(error) === '42501') {
      throw new InorderError(`${UNCHECKED} Run: GRANT EXECUTE ON FUNCTION ${quoted(outbox)}.append_validated TO the application's role`);
    }
    if (!/^(IN|42|3F)/.test(codeOf(error))) throw error;
    return null;
  });
}

function checkOf(definition: string, kind: string, version: number): Check {
  try {
    return compile(definition, kind, version);
  } catch (error) {
    const cause = `Ajv cannot use the schema of ${kind} (${(error as Error).message})`;
    return () => `/payload cannot be validated: ${cause}; change the schema, or append with a Producer`;
  }
}
