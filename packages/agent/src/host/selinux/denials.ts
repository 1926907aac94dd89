import type { Fault } from '@rolecall/protocol';
import { redact } from '../../fault.ts';
import { query } from '../query.ts';
import { hasSelinux } from './labels.ts';

const MAX_DENIALS = 3;
const MAX_HINT_LENGTH = 1_000;

function describe(line: string): string {
  const field = (name: string): string | undefined => new RegExp(` ${name}="?([^"\\s]{1,120})`).exec(line)?.[1];
  const typeIn = (name: string): string | undefined => field(name)?.split(':')[2];
  const port = field('src') ?? field('dest');
  const target = port === undefined ? (field('path') ?? field('name') ?? field('tclass')) : `port ${port}`;
  const access = /\{ (.*?) \}/.exec(line)?.[1];
  return `${access} on ${target} (${typeIn('tcontext')}) to ${field('comm') ?? 'a program'} (${typeIn('scontext')})`;
}

const timeOf = (line: string): number => Math.round(Number(/audit\(([\d.]+):/.exec(line)?.[1]) * 1000);

const enforcedSince = (log: string, sinceMs: number): readonly string[] =>
  log
    .split('\n')
    .filter((line) => /avc: +denied .* permissive=0/.test(line))
    // Node asks for io_uring at every start, and works without it.
    .filter((line) => !line.includes('io_uring'))
    .filter((line) => timeOf(line) >= sinceMs);

/** Describes the last few denials in an audit or kernel log that were enforced at or after `sinceMs`. */
export const denialsIn = (log: string, sinceMs: number): readonly string[] =>
  [...new Set(enforcedSince(log, sinceMs).map(describe))].slice(-MAX_DENIALS);

/** Like `denialsIn` for some processes only, with the time at which each denial last occurred. */
export function denialsOfProcesses(
  log: string,
  sinceMs: number,
  isSelected: (pid: string) => boolean,
): readonly (readonly [denial: string, at: number])[] {
  const lines = enforcedSince(log, sinceMs).filter((line) => isSelected(/ pid=(\d+)/.exec(line)?.[1] ?? ''));
  const latest = new Map(lines.map((line) => [describe(line), timeOf(line)]));
  return [...latest].sort(([, first], [, second]) => first - second).slice(-MAX_DENIALS);
}

/** Includes the kernel's log, where denials go if auditd is not running. */
export async function readAuditLog(): Promise<string> {
  const logs = await Promise.allSettled([query(['dmesg']), query(['tail', '--bytes=1M', '/var/log/audit/audit.log'])]);
  return logs.map((log) => (log.status === 'fulfilled' ? log.value.stdout : '')).join('\n');
}

/** Adds the SELinux denials of the last `durationMs` to an error. Programs only report "Permission denied". */
export async function withDenials(fault: Fault, durationMs: number, hide: readonly string[] = []): Promise<Fault> {
  if (!hasSelinux()) return fault;
  const sinceMs = Date.now() - durationMs;
  const denials = denialsIn(await readAuditLog(), sinceMs);
  if (denials.length === 0) return fault;
  const hint = `During this step, SELinux denied ${denials.join('; ')}. If that is the cause, declare a selinuxPort, selinuxFileContext or selinuxBoolean. ${fault.hint ?? ''}`;
  return { ...fault, hint: redact(hint, hide).trim().slice(0, MAX_HINT_LENGTH) };
}
