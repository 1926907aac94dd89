import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Processes } from './processes.ts';

/** Gives helpers that are already exiting, such as the `tee` of a process substitution, time to do so. */
const SETTLE_MS = 200;
const MAX_NAMED = 5;

function describe(pid: number): readonly string[] {
  try {
    return [`${readFileSync(`/proc/${pid}/comm`, 'utf8').trim()} (pid ${pid})`];
  } catch {
    return [];
  }
}

/** Returns a notice about the processes that outlive the program and are about to be stopped, if there are any. */
export async function backgroundNoticeFor(processes: Processes): Promise<string | undefined> {
  if (!processes.signal(0)) return undefined;
  await sleep(SETTLE_MS);
  const running = processes.list().flatMap(describe);
  if (running.length === 0) return undefined;
  const more = running.length > MAX_NAMED ? ` and ${running.length - MAX_NAMED} more` : '';
  return `programs left running in the background were stopped when the command exited: ${running.slice(0, MAX_NAMED).join(', ')}${more}`;
}
