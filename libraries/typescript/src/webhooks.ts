import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from 'node:http';
import { join } from 'node:path';
import type { Pool } from 'pg';
import { Webhook } from 'standardwebhooks';
import { select, type Adapter, type Orm, type TransactionOf } from './adapters.js';
import { wrapPg } from './drivers.js';
import { describe, InvalidWebhook } from './errors.js';
import { hash, received, type Event } from './events.js';
import { Handlers } from './handlers.js';
import { parse } from './json.js';
import { leased } from './lease.js';
import { guarded } from './transaction.js';

type DbOf<Store> = Store extends string ? undefined : TransactionOf<Store>;
/** The IDs under which a request is recorded. The last two are absent outside a replay. */
interface Ids {
  request: string;
  original?: string;
  /** It notes that this replay repeats the flow's history. */
  history?: string;
}

const BODY_BYTES = 1 << 20;
const BUSY = 'An earlier request for this flow is still being handled';
const CREATE = `DO 'BEGIN IF to_regclass(''inorder_webhook'') IS NULL THEN
  CREATE TABLE inorder_webhook (subscription text, id text,
    handled_at timestamptz NOT NULL DEFAULT CURRENT_TIMESTAMP, PRIMARY KEY (subscription, id)); END IF; END'`;
const STORE = 'INSERT INTO inorder_webhook (subscription, id) VALUES ($1, $2) ON CONFLICT DO NOTHING RETURNING id';
const FIND = 'SELECT id FROM inorder_webhook WHERE subscription = $1 AND id = $2';
const LOCK = 'SELECT 1 WHERE pg_try_advisory_xact_lock(hashtextextended($1, 0))';

function toStore({ request, original, history }: Ids, event: Event): string[] {
  return [request, original, event.isHistory ? history : undefined].filter(id => id !== undefined);
}

/** Returns nothing for a repeat, given the IDs that were recorded before, and whether the event was handled before a rebuild. */
function toHandle(ids: Ids, event: Event, known: Set<string | undefined>, isOutdated: boolean): Event | undefined {
  if (known.has(ids.request)) return undefined;
  if (!known.has(ids.original)) return isOutdated ? Object.assign(event, { isHistory: true }) : event;
  return event.isHistory || known.has(ids.history) ? Object.assign(event, { isHistory: true }) : undefined;
}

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
    if (typeof store !== 'string') wrapPg();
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
    const message = Object(parse(text));
    if (!message.event) throw new InvalidWebhook('The body is signed, but is not an Inorder event');
    const json = text.slice(text.indexOf(',"payload":') + ',"payload":'.length, text.lastIndexOf(',"schema":'));
    const event = received({ ...message, ...message.event }, parse(json) ? json : JSON.stringify(message.event.payload));
    const flow = [this.subscription, event.source, event.flowId].join('\n');
    // The ID covers the producer, the seq and any replay. Comparing seqs would drop older events that are new here.
    const id = String(named['webhook-id']);
    const history = hash(`${flow}\n${message.after_replay ?? message.replayed_at}`);
    let ids: Ids = message.original_id ? { request: id, original: message.original_id, history } : { request: id };
    if (message.after_replay) ids = { request: `${id} ${message.after_replay}`, original: id, history };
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
      const known = new Set<string | undefined>();
      const finds = async (sql: string, id: string, owner = this.subscription): Promise<boolean> =>
        (await select(store.join(db), sql, [owner, id])).length > 0;
      for (const id of toStore(ids, event)) if (!await finds(STORE, id)) known.add(id);
      if (ids.history && known.has(ids.original) && await finds(FIND, ids.history)) known.add(ids.history);
      const wanted = toHandle(ids, event, known, await finds(FIND, ids.original ?? ids.request, `outdated ${this.subscription}`));
      if (wanted) await this.handle(wanted, db);
      return wanted !== undefined;
    });
  }

  async #inFolder(folder: string, ids: Ids, event: Event): Promise<boolean> {
    const fileOf = (id: string, subfolder = ''): string => join(folder, subfolder, `${this.subscription}-${hash(id)}`);
    await mkdir(folder, { recursive: true });
    const known = new Set(Object.values(ids).filter(id => existsSync(fileOf(id))));
    const wanted = toHandle(ids, event, known, existsSync(fileOf(ids.original ?? ids.request, 'outdated')));
    if (!wanted) return false;
    await this.handle(wanted, undefined as DbOf<Store>);
    for (const id of toStore(ids, event)) await writeFile(fileOf(id), '', { flush: true });
    return true;
  }
}
