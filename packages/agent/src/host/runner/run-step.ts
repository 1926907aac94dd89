import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeDurably } from '../../durable.ts';
import { messageOf } from '../../error.ts';
import { backgroundNoticeFor } from './background.ts';
import { endAll, endLeftOvers, GRACE_MS } from './end.ts';
import { readProcessIdentity } from './identity.ts';
import { Keyboard } from './keyboard.ts';
import { type Processes, processesOf } from './processes.ts';
import { type Ended, NOT_EXECUTABLE, type Program, startPiped } from './program.ts';
import { KEYBOARD, RESULT, RUNNER, type StepRequest, type StepResult, takeRequest } from './request.ts';
import { openSpools, type Spools } from './spools.ts';
import { startInTerminal } from './terminal.ts';

/** Node's maximum timer delay, about 24 days. */
const MAX_TIMER_MS = 2 ** 31 - 1;

/**
 * Runs one command, as the main process of its systemd unit. Invoked as `runner.cjs DIR`, where DIR contains the
 * request.
 *
 * The runner works without the agent: it spools output as it arrives, enforces the timeout, and writes the result
 * before it exits.
 */
export async function runStep(dir: string): Promise<void> {
  // Install the handler before claiming the request, because after that the agent cancels by sending a signal.
  const stopRequested = waitForSigterm();
  const request = takeRequest(dir);
  writeFileSync(join(dir, RUNNER), JSON.stringify(readProcessIdentity(process.pid)), { mode: 0o600 });
  let pid: number | undefined;
  const processes = processesOf(() => pid);
  const limit = startLimit(request, processes, stopRequested);
  const spools = openSpools(request, limit.end);
  let keyboard: Keyboard | undefined;
  const ended = await runInSequence(request, limit, async (programRequest) => {
    const program = await start(programRequest, spools);
    pid = program.pid;
    if (request.interactive !== undefined && program.input !== undefined)
      keyboard = new Keyboard(join(dir, KEYBOARD), program.input);
    return program.ended;
  });
  limit.stop();
  keyboard?.close();
  const hasExited = ended.exitCode !== null && !limit.isDue() && request.interactive === undefined;
  const backgroundNotice = hasExited ? await backgroundNoticeFor(processes) : undefined;
  // After a failure, the notice would take the place of the program's own last line in error messages.
  if (backgroundNotice !== undefined && ended.exitCode === 0) {
    const line = `[rolecall: ${backgroundNotice}. To keep a program running, declare it with \`unit\` and \`service\`.]\n`;
    spools.show(request.tty ? 'terminal' : 'stderr', Buffer.from(line));
  }
  await endLeftOvers(processes);
  writeResult({ ...ended, timedOut: limit.wasReached(), backgroundNotice, ...spools.end() }, request.spool, dir);
}

/**
 * Runs the programs in sequence until one fails, the timeout expires or a stop is requested. Returns the last one's
 * result.
 */
async function runInSequence(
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

/** Resolves on SIGTERM, which comes from the agent or from systemd at shutdown. */
function waitForSigterm(): Promise<void> {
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

/** Terminates the program at its timeout or when a stop is requested, unless it is uninterruptible. */
function startLimit(
  { timeoutMs, uninterruptible, interactive }: StepRequest,
  processes: Processes,
  stopRequested: Promise<void>,
) {
  let isReached = false;
  let isStopRequested = false;
  const end = (): void => {
    // Interactive shells ignore SIGTERM. They exit on SIGHUP and forward it to their jobs.
    if (!uninterruptible) void endAll(processes, GRACE_MS, interactive === undefined ? 'SIGTERM' : 'SIGHUP');
  };
  const timer = setTimeout(
    () => {
      isReached = true;
      end();
    },
    Math.min(timeoutMs, MAX_TIMER_MS),
  );
  void stopRequested.then(() => {
    isStopRequested = true;
    end();
  });
  return {
    end,
    stop: () => clearTimeout(timer),
    wasReached: () => isReached,
    isDue: () => isReached || isStopRequested,
  };
}

/** Writes the result to disk. If the disk is full, falls back to memory, which lasts until the next reboot. */
function writeResult(result: StepResult, spool: string, dir: string): void {
  const text = JSON.stringify(result);
  try {
    writeDurably(join(spool, RESULT), text);
  } catch {
    writeDurably(join(dir, RESULT), text);
  }
}
