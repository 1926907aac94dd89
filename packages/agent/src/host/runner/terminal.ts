import { closeSync, constants as flags, openSync } from 'node:fs';
import { constants } from 'node:os';
import type { Terminal } from 'node-pty';
import { type Ended, type Program, type ProgramInput, type Show, spawnArgv } from './program.ts';
import type { StepRequest } from './request.ts';

/** Wide enough for the progress lines of package managers. */
const TERMINAL = { name: 'xterm-256color', columns: 120, rows: 40 } as const;

/** Ctrl-D (EOT). */
const END_OF_INPUT = '\u0004';

/**
 * Starts the program in a pseudo-terminal, which merges its output into one stream. This is the only place that loads
 * the native addon.
 */
export async function startInTerminal(request: StepRequest, show: Show): Promise<Program> {
  const { spawn } = await import('node-pty');
  const [file, ...rest] = spawnArgv(request);
  const { columns, rows } = request.interactive ?? TERMINAL;
  const terminal = spawn(file, rest, {
    name: TERMINAL.name,
    cols: columns,
    rows,
    cwd: request.directory,
    env: { TERM: TERMINAL.name, ...request.environment },
    encoding: null,
  });
  // node-pty hangs up when the last descriptor closes, which would kill a program that closes its own before exiting.
  const keepOpen = openSync(terminal.ptsName, flags.O_RDONLY | flags.O_NOCTTY);
  const ended = new Promise<Ended>((resolve) => {
    terminal.onExit(({ exitCode, signal }) => {
      closeSync(keepOpen);
      const name = signalName(signal);
      resolve({ exitCode: name === null ? exitCode : null, signal: name });
    });
  });
  terminal.onData((bytes) => show('terminal', bytes));
  if (request.interactive !== undefined) throttle(terminal);
  if (request.input !== undefined) terminal.write(request.input + END_OF_INPUT);
  return { pid: terminal.pid, ended, input: typedInput(terminal) };
}

const typedInput = (terminal: Terminal): ProgramInput => ({
  type: (bytes) =>
    new Promise((resolve) => {
      if (terminal._socket.writable) terminal._socket.write(bytes, () => resolve());
      else resolve();
    }),
  endInput: () => terminal.write(END_OF_INPUT),
  resize: ({ columns, rows }) => {
    try {
      terminal.resize(columns, rows);
    } catch {
      // The program has just exited.
    }
  },
});

/**
 * Throttles terminal output, to a rate that is still faster than anyone can read. Otherwise Ctrl-C on a flooding
 * program would appear to take effect only after megabytes of queued output.
 */
const CHUNK_BYTES = 64 * 1024;
const PAUSE_MS = 50;

function throttle(terminal: Terminal): void {
  let shown = 0;
  terminal.onData(({ length }) => {
    shown += length;
    if (shown < CHUNK_BYTES) return;
    shown = 0;
    terminal.pause();
    setTimeout(() => terminal.resume(), PAUSE_MS);
  });
}

const signalName = (number: number | undefined): string | null =>
  Object.entries(constants.signals).find(([, value]) => value === number)?.[0] ?? null;
