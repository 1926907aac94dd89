import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { quoteIfNeeded } from '@rolecall/protocol/shell-quote';
import { BIN } from '../fleet/harness/controller-process.ts';
import { FOLDER } from './state.ts';

const TIMEOUT_MS = 900_000;

export const log = (message: string): void => void process.stdout.write(`demo: ${message}\n`);

export const commandLine = (...args: readonly string[]): string => `controller ${args.map(quoteIfNeeded).join(' ')}`;

/** Runs a command on the demo's terminal, so that it shows its live view. */
export async function show(...args: readonly string[]): Promise<void> {
  process.stdout.write(`\n$ ${commandLine(...args)}\n`);
  const child = spawn(process.execPath, [BIN, '--data', FOLDER, ...args], { stdio: 'inherit', timeout: TIMEOUT_MS });
  const [code, signal] = await once(child, 'exit');
  if (code !== 0) throw new Error(`${args[0]} exited with ${signal ?? code}. The logs are in ${FOLDER}.`);
}
