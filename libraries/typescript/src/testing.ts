// Tests appends and handlers on a PostgreSQL database of their own, without a node.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { inspect } from 'node:util';
import { Client, type ClientConfig } from 'pg';
import { InorderError, translated } from './errors.js';
import { checkedEvent, checkedId, received, type Event, type ReadOptions } from './events.js';
import { decode } from './json.js';
import type { Worker } from './worker.js';

export interface DeliverOptions {
  /** Default: the node's other upstream if it has exactly one, or else `upstream`. */
  source?: string;
  /** The version of the payload's schema. Default: 1. */
  schema?: number;
  eventId?: string;
}

/** A worker with any ORM. */
type AnyWorker = Pick<Worker, 'subscription' | 'start'>;

const NO_COMMAND = 'The tests need the package inorder-node, the command inorder on the PATH, or INORDER_TEST_SCRIPT naming '
  + 'a file with the output of inorder schema --test';
/** In a checkout, the command may have to build first. */
const COMMAND_MS = 600_000;
const HANDLED_LIMIT = 1000;

let script: string | undefined;

/** Prefers the command of the package inorder-node, which is on the PATH only under npm. */
function command(): string {
  const load = createRequire(__filename);
  try {
    load.resolve('inorder-node');
  } catch {
    return 'inorder';
  }
  return (load('inorder-node') as { command(): string }).command();
}

function setUpScript(): string {
  const saved = process.env.INORDER_TEST_SCRIPT;
  if (saved) {
    const content = readFileSync(saved);
    return new TextDecoder(content[0] === 0xff ? 'utf-16le' : 'utf-8').decode(content);
  }
  // Jest gives a test its own process.env, which a child process gets only if it is passed.
  const options = { encoding: 'utf8', env: process.env, timeout: COMMAND_MS, maxBuffer: 2 ** 28 } as const;
  const { error, status, stdout, stderr } = spawnSync(command(), ['schema', '--test'], options);
  if (error) throw new InorderError(`${NO_COMMAND} (${error.message})`);
  if (status !== 0) throw new InorderError(`inorder schema --test failed in ${process.cwd()}: ${stderr.trim()}`);
  return stdout;
}

/** Prepares the database at its first use, unless Inorder has run on it. It keeps no connection open. */
export class Tester {
  readonly #config: ClientConfig;
  readonly #options: ReadOptions;
  #script: string | undefined;

  constructor(database: string | ClientConfig, options: ReadOptions = {}) {
    if (!database || 'connect' in Object(database)) throw new TypeError('Pass a PostgreSQL URL, or the settings of a pg.Client');
    this.#config = { connectionTimeoutMillis: 10_000, ...(typeof database === 'string' ? { connectionString: database } : database) };
    this.#options = options;
    // This runs a command, which could exceed the timeout of a test's hook.
    this.#script = script ??= setUpScript();
  }

  /** Deletes all events and flows. Your own tables stay as they are. */
  async reset(): Promise<void> {
    await this.#query('SELECT inorder_test.reset()');
  }

  /** Returns the committed events since the last reset, in the order of their appends. */
  async appended(flowId?: string): Promise<Event[]> {
    const rows = await this.#query(
      `SELECT to_json(event)::text, payload::text FROM inorder_test.appended AS event
      WHERE flow_id = coalesce($1, flow_id) ORDER BY position`, [flowId === undefined ? null : checkedId('flowId', flowId)]);
    return rows.map(([row = '', json = '']) => this.#withPayload(received({ ...JSON.parse(row), attempt: 1 }, json)));
  }

  /** Lets another service's event wait for `handle`, and returns its seq. */
  async deliver(flowId: string, kind: string, payload: object | string = {}, { source, ...options }: DeliverOptions = {}): Promise<number> {
    const event = checkedEvent(flowId, payload, options);
    const values = [source, event.flowId, kind, event.json, event.schema ?? 1, event.eventId];
    return Number(await this.#query('SELECT inorder_test.deliver($1, $2, $3, $4, $5, $6)::text', values));
  }

  /** Appends the event of the flow's running timeout, and returns its seq. */
  async appendTimeout(flowId: string): Promise<number> {
    return Number(await this.#query('SELECT inorder_test.append_timeout($1)::text', [checkedId('flowId', flowId)]));
  }

  /** Handles the waiting events, and those that the handlers append, and returns them. It throws their errors. */
  async handle(...workers: AnyWorker[]): Promise<Event[]> {
    if (workers.length === 0) throw new TypeError('Pass the workers whose handlers should run');
    if (this.#script) await this.reset();
    const handled: Event[] = [];
    for (let before = -1; handled.length > before;) {
      before = handled.length;
      for (const worker of workers as Worker[]) {
        const take = "SELECT * FROM inorder_test.take($1::text, string_to_array($2::text, ' '))";
        const values = [worker.subscription, [...worker['routes'].keys()].join(' ')];
        handled.push(...await worker.handleOnce(take, values).catch((cause: unknown) => {
          if (!inspect(cause).includes('"inorder_test" does not exist')) throw cause;
          throw new InorderError(`The worker ${worker.subscription} uses another database than the tester`, { cause });
        }));
      }
      if (handled.length > HANDLED_LIMIT) {
        throw new Error(`More than ${HANDLED_LIMIT} events were handled; does ${handled.at(-1)?.kind} cause itself?`);
      }
    }
    return handled.map(event => this.#withPayload(event));
  }

  #withPayload(event: Event): Event {
    return { ...event, payload: decode(event.json, this.#options.bigint) as Event['payload'] };
  }

  async #query(text: string, values: unknown[] = []): Promise<string[][]> {
    const client = new Client(this.#config).on('error', () => undefined);
    try {
      await client.connect();
      if (this.#script) await client.query(this.#script);
      this.#script = undefined;
      return (await client.query({ text, values, rowMode: 'array' })).rows;
    } catch (error) {
      throw translated(error);
    } finally {
      await client.end();
    }
  }
}
