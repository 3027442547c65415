import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from 'node:http';
import { join } from 'node:path';
import type { Pool } from 'pg';
import { Webhook } from 'standardwebhooks';
import { select, type Adapter, type Orm, type TransactionOf } from './adapters.js';
import { watchDrivers } from './drivers.js';
import { describe, InvalidWebhook } from './errors.js';
import { hash, received, type Event } from './events.js';
import { Handlers } from './handlers.js';
import { parse } from './json.js';
import { leased } from './lease.js';
import { guarded } from './transaction.js';

type DbOf<Store> = Store extends string ? undefined : TransactionOf<Store>;
/** The IDs under which a request is recorded, each with whether an earlier record of it makes the request a repeat. */
type Ids = Map<string, boolean>;

const BODY_BYTES = 1 << 20;
const BUSY = 'An earlier request for this flow is still being handled';
const CREATE = `DO 'BEGIN IF to_regclass(''inorder_webhook'') IS NULL THEN
  CREATE TABLE inorder_webhook (subscription text, id text,
    handled_at timestamptz NOT NULL DEFAULT CURRENT_TIMESTAMP, PRIMARY KEY (subscription, id)); END IF; END'`;
const STORE = 'INSERT INTO inorder_webhook (subscription, id) VALUES ($1, $2) ON CONFLICT DO NOTHING RETURNING id';
const LOCK = 'SELECT 1 WHERE pg_try_advisory_xact_lock(hashtextextended($1, 0))';

/** Verifies a subscription's webhooks, and passes each event to its handler unless it is a repeat. */
export class Webhooks<Store extends Pool | Orm | string> extends Handlers<DbOf<Store>> {
  readonly #verifiers: Webhook[];
  readonly #running = new Set<string>();
  readonly #store: Adapter<DbOf<Store>> | string;
  #table: Promise<unknown> | undefined;

  /** `store` records each handled event: a pool or an ORM, in the transaction that the handler gets as `db`, or a folder. */
  constructor(store: Store, subscription: string, { secrets }: { secrets: string | string[] }) {
    super(subscription);
    if (typeof store === 'string' && store.includes('://')) throw new TypeError('Pass a pg.Pool or a folder, not a URL');
    this.#store = typeof store === 'string' ? store : guarded(store);
    if (typeof store !== 'string') watchDrivers();
    const all = [secrets].flat();
    if (all.length === 0 || !all.every(secret => /^whsec_\S/.test(secret))) {
      throw new TypeError('Pass at least one secret; each must be like whsec_...');
    }
    this.#verifiers = all.map(secret => new Webhook(secret.trim()));
  }

  /** Reads a request and responds to it, for `http.createServer` or an Express route without a body parser. */
  readonly listener = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    try {
      if (request.readableEnded) throw new Error('A body parser has read the request; put this route before it');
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
    const event = received({ ...message, ...message.event }, parse(json) ? json : JSON.stringify(message.event.payload));
    const flow = [this.subscription, event.source, event.flowId].join('\n');
    // The ID covers the producer, the seq and any replay. Comparing seqs would drop older events that are new here.
    const ids: Ids = new Map([[String(named['webhook-id']), true]]);
    if (message.original_id) ids.set(message.original_id, message.is_history === false);
    const store = this.#store;
    // A request that has timed out may still be running when its retry arrives.
    if (this.#running.has(flow)) throw new Error(BUSY);
    this.#running.add(flow);
    return (typeof store === 'string' ? this.#inFolder(store, ids, event) : this.#inDatabase(store, ids, event, flow))
      .finally(() => this.#running.delete(flow));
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

  async #inDatabase(store: Adapter<DbOf<Store>>, ids: Ids, event: Event, flow: string): Promise<boolean> {
    await (this.#table ??= leased(store, db => select(store.join(db), CREATE))).catch((error: unknown) => {
      this.#table = undefined;
      throw error;
    });
    return leased(store, async db => {
      if ((await select(store.join(db), LOCK, [flow])).length === 0) throw new Error(BUSY);
      for (const [id, counts] of ids) {
        if ((await select(store.join(db), STORE, [this.subscription, id])).length === 0 && counts) return false;
      }
      await this.handle(event, db);
      return true;
    });
  }

  async #inFolder(folder: string, ids: Ids, event: Event): Promise<boolean> {
    const fileOf = (id: string): string => join(folder, `${this.subscription}-${hash(id)}`);
    await mkdir(folder, { recursive: true });
    if ([...ids].some(([id, counts]) => counts && existsSync(fileOf(id)))) return false;
    await this.handle(event, undefined as DbOf<Store>);
    for (const id of ids.keys()) await writeFile(fileOf(id), '', { flush: true });
    return true;
  }
}
