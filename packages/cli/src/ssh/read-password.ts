import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { readSavedText } from '@rolecall/protocol/saved-text';
import type { Context } from '../context.ts';
import { untimed } from '../stopwatch.ts';

/** Prompts for a password without echoing it. `option` is the flag that requested the prompt. */
export async function askPassword(prompt: string, option: string, { stderr }: Context): Promise<string> {
  if (process.stdin.isTTY !== true) throw new ControllerError('usage', `${option} needs a terminal`);
  const silent = new Writable({ write: (_chunk, _encoding, done) => done() });
  const lines = createInterface({ input: process.stdin, output: silent, terminal: true });
  stderr.write(prompt);
  try {
    return await untimed(() => lines.question(''));
  } finally {
    lines.close();
    stderr.write('\n');
  }
}

/** Returns the first line of a file. */
export function readPasswordFile(path: string): string {
  try {
    return readSavedText(path).split(/\r?\n/)[0] ?? '';
  } catch (cause) {
    throw new ControllerError('unreadable', `cannot read ${path}`, { hint: (cause as Error).message, cause });
  }
}
