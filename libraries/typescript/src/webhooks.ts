import { mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from 'node:http';
import { join } from 'node:path';
import type { Pool, PoolClient } from 'pg';
import { Webhook } from 'standardwebhooks';
import { describe, InvalidWebhook, codeOf } from './errors.js';
import { hash, received } from './events.js';
import { Handlers } from './handlers.js';
import { transaction } from './transaction.js';

/** A flow's last handled seq, and the latest commit time of its handled events. */
interface Position {
  seq: number;
  latest: string;
}

/** Gets the stored position and a handler's `db`, and returns the position to store, if any. */
type Step = (stored: Position | undefined, db?: PoolClient) => Promise<Position | undefined>;
type DbOf<Store> = Store extends string ? undefined : PoolClient;

const BODY_BYTES = 1 << 20;
const CREATE = `DO $$ BEGIN IF to_regclass('inorder_webhook') IS NULL THEN
  CREATE TABLE inorder_webhook (key text PRIMARY KEY, seq bigint NOT NULL, latest text NOT NULL); END IF; END $$`;
const STORE = 'INSERT INTO inorder_webhook VALUES ($1, $2, $3) ON CONFLICT (key) DO UPDATE SET seq = $2, latest = $3';

/** Verifies a subscription's webhooks, and passes each event to its handler unless it is a repeat. */
export class Webhooks<Store extends Pool | string> extends Handlers<DbOf<Store>> {
  readonly #verifiers: Webhook[];
  readonly #running = new Map<string, Promise<unknown>>();
  #table: Promise<unknown> | undefined;

  /** `store` keeps each flow's last seq: a pool, in the transaction that the handler gets as `db`, or a folder. */
  constructor(private readonly store: Store, subscription: string, { secrets }: { secrets: string | string[] }) {
    super(subscription);
    if (typeof store === 'string' && store.includes('://')) throw new TypeError('Pass a pg.Pool or a folder, not a URL');
    const all = [secrets].flat();
    if (all.length === 0 || !all.every(secret => /^whsec_\S/.test(secret))) {
      throw new TypeError('Pass at least one secret; each must be like whsec_...');
    }
    this.#verifiers = all.map(secret => new Webhook(secret.trim()));
  }

  /** Reads a request and responds to it, for `http.createServer` or an Express route without a body parser. */
  readonly listener = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    try {
      let body = Buffer.alloc(0);
      for await (const chunk of request) body = Buffer.concat([body, chunk]).subarray(0, BODY_BYTES);
      await this.receive(body, request.headers);
      response.writeHead(204).end();
    } catch (error) {
      response.writeHead(error instanceof InvalidWebhook ? 401 : 500, { 'content-type': 'text/plain' }).end(describe(error));
    }
  };

  /**
   * Handles a request, given its unchanged body. Respond with 2xx if this resolves; false means a repeat.
   * Rejects with `InvalidWebhook`, or whatever the handler throws.
   */
  async receive(body: string | Uint8Array, headers: IncomingHttpHeaders | Headers): Promise<boolean> {
    const text = typeof body === 'string' ? body : new TextDecoder().decode(body);
    const named = Object.fromEntries(new Headers(headers as Headers));
    this.#verify(text, named);
    const message = JSON.parse(text);
    const json = text.slice(text.indexOf(',"payload":') + ',"payload":'.length, text.lastIndexOf(',"schema":'));
    const event = received({ ...message, ...message.event }, json);
    const flow = [this.subscription, event.source, event.flowId].join('\n');
    const at: string = message.committed_at ?? '';
    // A replayed event has its old seq. One that was committed after all handled ones is new too, whatever its seq:
    // its producer has been restored or recreated.
    const key = message.replayed_at ? `${flow}\n${named['webhook-id']}` : flow;
    const step: Step = async ({ seq, latest } = { seq: 0, latest: '' }, db) => {
      if (event.seq <= seq && at <= latest) return undefined;
      await this.handle(event, db as DbOf<Store>);
      return { seq: event.seq, latest: at > latest ? at : latest };
    };
    // Both lock the flow, because a request that has timed out may still be running when its retry arrives.
    const store: Pool | string = this.store;
    return typeof store === 'string' ? this.#inFolder(store, flow, key, step) : this.#inDatabase(store, flow, key, step);
  }

  #verify(text: string, headers: Record<string, string>): void {
    for (const verifier of this.#verifiers) {
      try {
        return void verifier.verify(text, headers);
      } catch {
        continue;
      }
    }
    throw new InvalidWebhook(
      'No signature matches, or the timestamp is over 5 minutes off; check the secret, and pass the unchanged body');
  }

  async #inDatabase(pool: Pool, flow: string, key: string, step: Step): Promise<boolean> {
    await (this.#table ??= pool.query(CREATE)).catch((error: unknown) => {
      this.#table = undefined;
      throw error;
    });
    return transaction(pool, async db => {
      await db.query('SELECT pg_advisory_xact_lock(hashtextextended($1, 0))', [flow]);
      const { rows } = await db.query<Position>('SELECT seq::float8, latest FROM inorder_webhook WHERE key = $1', [key]);
      const next = await step(rows[0], db);
      if (next) await db.query(STORE, [key, next.seq, next.latest]);
      return Boolean(next);
    });
  }

  #inFolder(folder: string, flow: string, key: string, step: Step): Promise<boolean> {
    const file = join(folder, `${hash(key)}.json`);
    const run = async (): Promise<boolean> => {
      await mkdir(folder, { recursive: true });
      const stored = await readFile(file, 'utf8')
        .catch(error => (codeOf(error) === 'ENOENT' ? undefined : Promise.reject(error)));
      const next = await step(stored && JSON.parse(stored));
      if (!next) return false;
      await writeFile(`${file}.new`, JSON.stringify(next), { flush: true });
      await rename(`${file}.new`, file);
      return true;
    };
    const turn: Promise<boolean> = (this.#running.get(flow) ?? Promise.resolve()).then(run, run)
      .finally(() => this.#running.get(flow) === turn && this.#running.delete(flow));
    this.#running.set(flow, turn);
    return turn;
  }
}
