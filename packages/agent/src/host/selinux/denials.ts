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

/** Describes the last few denials in an audit or kernel log that were enforced at or after `sinceMs`. */
export function denialsIn(log: string, sinceMs: number): readonly string[] {
  const lines = log
    .split('\n')
    .filter((line) => /avc: +denied .* permissive=0/.test(line))
    // Node asks for io_uring at every start, and works without it.
    .filter((line) => !line.includes('io_uring'))
    .filter((line) => Number(/audit\(([\d.]+):/.exec(line)?.[1]) * 1000 >= sinceMs);
  return [...new Set(lines.map(describe))].slice(-MAX_DENIALS);
}

/** Adds the SELinux denials of the last `durationMs` to an error. Programs only report "Permission denied". */
export async function withDenials(fault: Fault, durationMs: number, hide: readonly string[] = []): Promise<Fault> {
  if (!hasSelinux()) return fault;
  const sinceMs = Date.now() - durationMs;
  // Denials go to the kernel's log if auditd is not running.
  const logs = await Promise.allSettled([query(['tail', '--bytes=1M', '/var/log/audit/audit.log']), query(['dmesg'])]);
  const denials = denialsIn(
    logs.map((log) => (log.status === 'fulfilled' ? log.value.stdout : '')).join('\n'),
    sinceMs,
  );
  if (denials.length === 0) return fault;
  const hint = `During this step, SELinux denied ${denials.join('; ')}. If that is the cause, declare a selinuxPort, selinuxFileContext or selinuxBoolean. ${fault.hint ?? ''}`;
  return { ...fault, hint: redact(hint, hide).trim().slice(0, MAX_HINT_LENGTH) };
}
