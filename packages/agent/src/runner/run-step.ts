import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeDurably } from '../durable.ts';
import { messageOf } from '../error.ts';
import { endAll, endLeftOvers, GRACE_MS } from './end.ts';
import { identityOf } from './identity.ts';
import { Keyboard } from './keyboard.ts';
import { type Processes, processesOf } from './processes.ts';
import { type Ended, NOT_EXECUTABLE, type Program, startPiped } from './program.ts';
import { KEYBOARD, RESULT, RUNNER, type StepRequest, type StepResult, takeRequest } from './request.ts';
import { openSpools, type Spools } from './spools.ts';
import { SOCKET_ENDING, standBy } from './stand-by.ts';
import { startInTerminal } from './terminal.ts';

/** The longest time that a timer of Node can wait, about 24 days. */
const LONGEST_TIMER_MS = 2 ** 31 - 1;

/**
 * Runs one command in the unit that this process is the main one of: `runner.cjs FOLDER`, with the request in that folder. It
 * needs no agent: output goes to the spool as it comes, the time limit is kept here, and the result is on disk before this ends.
 * A spare is started as `runner.cjs SOCKET`, and is told its folder there.
 */
export async function runStep(place: string): Promise<void> {
  if (!place.endsWith(SOCKET_ENDING)) return runRequest(place);
  const given = await standBy(place);
  if (given !== undefined) await runRequest(given.folder, given.taken);
}

async function runRequest(folder: string, onTaken?: () => void): Promise<void> {
  // Before the request is taken: from then on an agent that wants it to end sends a signal.
  const asked = askedToEnd();
  const request = takeRequest(folder);
  writeFileSync(join(folder, RUNNER), JSON.stringify(identityOf(process.pid)), { mode: 0o600 });
  onTaken?.();
  let pid: number | undefined;
  const processes = processesOf(() => pid);
  const limit = startLimit(request, processes, asked);
  const spools = openSpools(request, limit.end);
  let keyboard: Keyboard | undefined;
  const ended = await inTurn(request, limit, async (one) => {
    const program = await start(one, spools);
    pid = program.pid;
    if (request.interactive !== undefined && program.input !== undefined)
      keyboard = new Keyboard(join(folder, KEYBOARD), program.input);
    return program.ended;
  });
  limit.stop();
  keyboard?.close();
  await endLeftOvers(processes);
  leaveResult({ ...ended, timedOut: limit.wasReached(), ...spools.end() }, request.spool, folder);
}

/** Runs the program and those behind it, until one does not end well or the end is due; how the last one ended. */
async function inTurn(
  request: StepRequest,
  limit: { readonly isDue: () => boolean },
  run: (one: StepRequest) => Promise<Ended>,
): Promise<Ended & { readonly reached?: number }> {
  const programs = [request.argv, ...(request.next ?? [])];
  for (const [reached, argv] of programs.entries()) {
    const ended = await run({ ...request, argv });
    const isLast = reached === programs.length - 1 || ended.exitCode !== 0 || limit.isDue();
    if (isLast) return programs.length === 1 ? ended : { ...ended, reached };
  }
  throw new Error('a step needs a program');
}

/** Resolves when systemd, before it shuts down, or an agent asks for the end. */
function askedToEnd(): Promise<void> {
  for (const ignored of ['SIGINT', 'SIGHUP', 'SIGPIPE'] as const) process.on(ignored, () => {});
  return new Promise((resolve) => {
    process.on('SIGTERM', () => resolve());
  });
}

async function start(request: StepRequest, { show, isFull }: Spools): Promise<Program> {
  try {
    return request.tty ? await startInTerminal(request, show) : startPiped(request, show, isFull);
  } catch (thrown) {
    const text = `${request.argv[0]} could not be started: ${messageOf(thrown)}\n`;
    show(request.tty ? 'terminal' : 'stderr', Buffer.from(text));
    return { pid: undefined, ended: Promise.resolve({ exitCode: NOT_EXECUTABLE, signal: null }) };
  }
}

/** Ends the program at its time limit, or when that is asked for; never one that must not be cut off. */
function startLimit(
  { timeoutMs, uninterruptible, interactive }: StepRequest,
  processes: Processes,
  asked: Promise<void>,
) {
  let isReached = false;
  let isAsked = false;
  const end = (): void => {
    // Shells do not hear SIGTERM; what a closed terminal sends ends them, and tells what they started.
    if (!uninterruptible) void endAll(processes, GRACE_MS, interactive === undefined ? 'SIGTERM' : 'SIGHUP');
  };
  const timer = setTimeout(
    () => {
      isReached = true;
      end();
    },
    Math.min(timeoutMs, LONGEST_TIMER_MS),
  );
  void asked.then(() => {
    isAsked = true;
    end();
  });
  return { end, stop: () => clearTimeout(timer), wasReached: () => isReached, isDue: () => isReached || isAsked };
}

/** On disk; with the disk full, in memory, which is enough as long as the machine runs. */
function leaveResult(result: StepResult, spool: string, folder: string): void {
  const text = JSON.stringify(result);
  try {
    writeDurably(join(spool, RESULT), text);
  } catch {
    writeDurably(join(folder, RESULT), text);
  }
}
