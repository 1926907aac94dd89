import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, fchownSync, openSync, readSync, writeSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { PassThrough, Readable, Writable } from 'node:stream';
import type { Login } from './login.ts';

/** A child process and its streams, which are pipes or a terminal. */
export interface Channel {
  readonly child: ChildProcess;
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly stderr: Readable;
}

const POLL_MS = 5;
const DEV_NULL = openSync('/dev/null', 'r');
const terminalDescriptors = new Set<number>();
const addon = { exports: {} as { open?(columns: number, rows: number): { master: number; slave: number } } };

/** The addon's descriptors are inheritable. Masking them keeps a process out of other users' terminals. */
function start({ argv, cwd, env }: Login, standard: number | 'pipe'): ChildProcess {
  const stdio = Array.from({ length: Math.max(2, ...terminalDescriptors) + 1 }, (_, descriptor) => {
    if (descriptor <= 2) return standard;
    return terminalDescriptors.has(descriptor) ? DEV_NULL : 'ignore';
  });
  return spawn('/usr/bin/setsid', [...(standard === 'pipe' ? [] : ['--ctty']), ...argv], { cwd, env, stdio });
}

export function startWithPipes(login: Login): Channel {
  const child = start(login, 'pipe');
  return { child, stdin: child.stdin as Writable, stdout: child.stdout as Readable, stderr: child.stderr as Readable };
}

/** Uses node-pty's addon directly. Its wrapper discards output that is still unread 200 ms after the exit. */
export function startWithTerminal(login: Login): Channel {
  if (addon.exports.open === undefined) process.dlopen(addon, join(dirname(process.execPath), 'pty.node'));
  const { master, slave } = (addon.exports as Required<typeof addon.exports>).open(80, 24);
  terminalDescriptors.add(master).add(slave);
  fchownSync(slave, login.uid, -1);
  const child = start(login, slave);
  const stdout = readTerminal(master, child).on('close', () => {
    stdin.destroy();
    for (const descriptor of [master, slave]) {
      terminalDescriptors.delete(descriptor);
      closeSync(descriptor);
    }
  });
  // Only passwords are typed, and they fit in the terminal's buffer.
  const stdin = new Writable({
    write(chunk: Buffer, _, done) {
      writeSync(master, chunk);
      done();
    },
  });
  return { child, stdin, stdout, stderr: new PassThrough().end() };
}

/** The stream ends once the process has exited and the terminal is empty. */
function readTerminal(master: number, child: ChildProcess): Readable {
  const buffer = Buffer.alloc(65_536);
  const read = (): void => {
    if (stream.destroyed) return;
    try {
      const length = readSync(master, buffer);
      stream.push(length === 0 ? null : Buffer.from(buffer.subarray(0, length)));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') stream.destroy(error as Error);
      else if (child.exitCode === null && child.signalCode === null) setTimeout(read, POLL_MS);
      else stream.push(null);
    }
  };
  const stream = new Readable({ read });
  return stream;
}
