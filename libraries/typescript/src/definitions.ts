// Checks an append's payload against the flow type that the database has stored.
import type { Joined } from './adapters.js';
import { attempt } from './blocks.js';
import { codeOf, InvalidRequest } from './errors.js';
import { compile, type Check } from './schemas.js';
import { quoted } from './transaction.js';
import { warnOnce } from './warnings.js';

const CACHE_MS = 1000;
const CACHE_SIZE = 1000;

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
  const check = definition === cached?.definition ? cached.check : checkOf(definition, outbox, kind, version);
  if (cache.size >= CACHE_SIZE) cache.clear();
  cache.set(key, { expiry: performance.now() + CACHE_MS, definition, check });
  const fault = check(json);
  if (fault) throw new InvalidRequest(`the payload violates version ${version} of the schema of ${kind}: ${fault}`);
}

/** Without a digest, append_validated writes nothing and returns the definition. The append itself reports other errors. */
function readDefinition(transaction: Joined, outbox: string, kind: string): Promise<string | null> {
  return attempt(transaction, `result := ${quoted(outbox)}.append_validated('any', '${kind}', '', NULL, NULL, 1, NULL, NULL);`).catch(error => {
    if (!/^(IN|42|3F)/.test(codeOf(error))) throw error;
    return codeOf(error) === '42501' ? 'denied' : null;
  });
}

function checkOf(definition: string, outbox: string, kind: string, version: number): Check {
  if (definition === 'denied') {
    return unchecked(`Run: GRANT EXECUTE ON FUNCTION ${quoted(outbox)}.append_validated TO the application's role`);
  }
  try {
    return compile(definition, kind, version);
  } catch (error) {
    return unchecked(`Ajv cannot use the schema of ${kind}: ${(error as Error).message}`);
  }
}

function unchecked(cause: string): Check {
  warnOnce(`Inorder does not check payloads against their JSON Schema, so an invalid one would block its flow. ${cause}`);
  return () => undefined;
}
