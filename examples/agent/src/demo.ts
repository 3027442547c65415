// Starts the node, the executor and the agent, kills the last two midway, and plays the approver.
import { spawn, type ChildProcess } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout } from 'node:timers/promises';
import { Producer, Stale } from 'inorder';
import { flakyTool } from './tool.js';

const BOOKING = 'booking:1';
const folder = await mkdtemp(join(tmpdir(), 'inorder-agent-'));
const children: ChildProcess[] = [];
const effects: string[] = [];
const say = (who: string) => (line: string): void => console.log(`${who.padEnd(8)} ${line}`);

async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}

function start(print: (line: string) => void, command: string, ...rest: string[]): ChildProcess {
  const child = spawn(command, rest, { stdio: ['ignore', 'pipe', 'inherit'] });
  createInterface(child.stdout).on('line', print);
  children.push(child);
  return child;
}

async function until<T>(condition: () => T | Promise<T>): Promise<T> {
  for (; ; await setTimeout(100)) {
    const failed = children.find(child => child.exitCode || (child.signalCode && !child.killed));
    if (failed) throw new Error(`${failed.spawnargs.join(' ')} has ended with ${failed.exitCode ?? failed.signalCode}`);
    const result = await condition();
    if (result) return result;
  }
}

async function stopAll(): Promise<void> {
  await Promise.all(children.filter(child => child.kill()).map(child => once(child, 'exit')));
  await rm(folder, { recursive: true, force: true });
}

for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => void stopAll().then(() => process.exit(1)));
const tool = createServer(flakyTool(effects, say('tool')));
const toolUrl = `http://127.0.0.1:${await listen(tool)}`;
const probe = createServer();
const executorPort = await listen(probe);
probe.close();
Object.assign(process.env, {
  DATA: join(folder, 'node'),
  EXECUTOR_URL: `http://127.0.0.1:${executorPort}`,
  WEBHOOK_SECRET: `whsec_${randomBytes(24).toString('base64')}`,
  LOG_LEVEL: 'ERROR',
});

try {
  let url = '';
  start(line => (url ||= /is ready: producer (\S+),/.exec(line)?.[1] ?? ''), '../../inorder', 'node', 'inorder.yaml');
  const producer = new Producer(await until(() => url));
  const read = () => producer.readFlow(BOOKING, 'booking');
  const startBoth = (): ChildProcess[] => [
    start(say('agent'), process.execPath, 'target/agent.js', url, BOOKING),
    start(say('executor'), process.execPath, 'target/executor.js', `${executorPort}`, toolUrl, join(folder, 'executor')),
  ];

  const first = startBoth();
  await until(async () => effects.length > 0 && (await read()).seq >= 2);
  say('demo')('kills the agent and the executor with SIGKILL, and starts them again');
  await Promise.all(first.filter(child => child.kill('SIGKILL')).map(child => once(child, 'exit')));
  const [agent] = startBoth();

  // The approver ignores the first request, which therefore times out.
  await until(async () => {
    const { seq, state } = await read();
    if (state === 'waiting' && seq > 2) {
      await producer.advance(BOOKING, 'booking.approved', {}, { expectedSeq: seq }).then(
        () => say('approver')(`approves the request at seq ${seq}`),
        error => (error instanceof Stale ? undefined : Promise.reject(error)));
    }
    return agent?.exitCode === 0;
  });
  const steps = (await producer.readEvents(BOOKING)).map(event => event.kind.replace('booking.', ''));
  await until(() => effects.length >= steps.filter(step => !step.startsWith('approv')).length);
  console.log(`\nThe flow: ${steps.join(', ')}\nThe tool's effects: ${effects.join(', ')}`);
} finally {
  await stopAll();
  tool.close().closeAllConnections();
}
