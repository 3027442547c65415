// Runs the node of Inorder that comes with this package.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { accessSync, constants } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { createInterface } from 'node:readline';

export interface Node extends AsyncDisposable {
  readonly producerUrl: string;
  readonly consumerUrl: string;
  readonly consoleUrl: string;
  /** Resolves when the node has exited. */
  stop(): Promise<void>;
}

const PLATFORM_PACKAGE = `inorder-node-${process.platform}-${process.arch}`;
const READY = /is ready: producer (\S+), consumer (\S+), console ([^\s"]+)/;

/** Returns the path of the command inorder. */
export function command(): string {
  try {
    const path = join(dirname(require.resolve(`${PLATFORM_PACKAGE}/package.json`)), 'home/bin/inorder');
    accessSync(path, constants.X_OK);
    return path;
  } catch (cause) {
    throw new Error(`The package ${PLATFORM_PACKAGE} is missing or damaged. Install inorder-node again on this machine, `
      + 'without --omit=optional. It supports macOS, and Linux with glibc, on x64 and arm64.', { cause });
  }
}

/**
 * Runs `inorder node`, and resolves once the node is ready. It is meant for scripts and tests, because nothing
 * restarts this node. Its warnings go to standard error.
 */
export async function start(file?: string): Promise<Node> {
  const child = spawn(command(), ['node', ...file ? [resolve(file)] : []], {
    env: { LOG_LEVEL: 'WARN', ...process.env }, stdio: ['ignore', 'pipe', 'pipe'],
  });
  // The shell's input closes when this process ends, even by SIGKILL.
  const guard = spawn('/bin/sh', ['-c', 'read -r _; kill "$0"', String(child.pid)], { stdio: ['pipe', 'ignore', 'ignore'] });
  const closed = once(child, 'close').finally(() => guard.kill('SIGKILL'));
  const stop = async (): Promise<void> => {
    child.kill();
    await closed;
  };

  return new Promise((resolveNode, reject) => {
    let last = '';
    for (const input of [child.stdout, child.stderr]) {
      createInterface({ input }).on('line', line => {
        const [isReady, producerUrl = '', consumerUrl = '', consoleUrl = ''] = READY.exec(line) ?? [];
        if (isReady) resolveNode({ producerUrl, consumerUrl, consoleUrl, stop, [Symbol.asyncDispose]: stop });
        else if (!line.includes(' serving http')) process.stderr.write(`${last = line}\n`);
      });
    }
    closed.then(([code, signal]) => {
      const hint = last.includes('in use by another process') ? '. If this node is already running, leave out start()' : '';
      reject(new Error(`inorder node exited with ${signal ?? `code ${code}`} before it was ready: ${last}${hint}`));
    }, reject);
  });
}
