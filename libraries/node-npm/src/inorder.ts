#!/usr/bin/env node
// The command inorder. Java replaces this process, so it gets the signals and gives the exit code.
import { command } from './index.js';

try {
  const path = command();
  if (!process.execve) throw new Error(`Node.js 26 or newer is required, but this is ${process.version}`);
  process.execve(path, [path, ...process.argv.slice(2)], process.env);
} catch (error) {
  console.error(`inorder: ${(error as Error).message}`);
  process.exitCode = 70;
}
