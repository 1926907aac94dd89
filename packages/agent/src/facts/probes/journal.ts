import { readFileSync } from 'node:fs';
import { uptime } from 'node:os';
import type { Answer, JsonObject } from '@rolecall/protocol';
import { denialsOfProcesses, readAuditLog } from '../../host/selinux/denials.ts';
import { hasSelinux } from '../../host/selinux/labels.ts';
import { type AskOf, absent, rowsAs, unknown, value } from './answers.ts';
import { answerCommand } from './command.ts';

/** Members of this group can read every journal, and get no other access. */
const READERS = 'systemd-journal';
/** Longer lines are truncated. A program may log a whole document as one line. */
const MAX_LINE = 4_096;
const WARNING = 4;

/** Returns the last journal lines of a unit, read without root privileges, and the SELinux denials of its processes. */
export async function answerJournal(
  { unit, lines, withinMs, timeoutMs }: AskOf<'journal'>,
  hide: readonly string[],
): Promise<Answer> {
  // Request one extra line to detect that the time window holds more.
  const limit = withinMs === undefined ? lines : lines + 1;
  const argv = [
    ...[
      'journalctl',
      '--quiet',
      '--no-pager',
      '--output=json',
      '--output-fields=MESSAGE,PRIORITY,SYSLOG_IDENTIFIER,_PID',
    ],
    // Newest first, so that truncation drops the oldest lines.
    ...['--reverse', `--lines=${limit}`, `--unit=${unit}`],
    ...(withinMs === undefined ? [] : [`--since=-${Math.ceil(withinMs / 1_000)}s`]),
  ];
  const answer = await answerCommand({ ask: 'command', argv, group: READERS, timeoutMs }, hide);
  if (answer.is !== 'value') return answer;
  const { exitCode, stdout, stderr, cut } = answer.value as unknown as ExitResult;
  if (exitCode !== 0) return unknown(`cannot read the journal: ${stderr.trim().split('\n').at(-1)}`);
  const all = stdout.split('\n');
  // The text after the last newline is either empty or a truncated line.
  const newest = all.slice(0, -1).map(parseLine);
  if (hasSelinux()) {
    newest.push(...(await denialLines(unit, stdout, withinMs)));
    newest.sort((first, second) => Number(second.at) - Number(first.at));
  }
  if (newest.length === 0 && cut !== true) return absent(`no journal entries for ${unit}`);
  const { shown, cut: isFull } = rowsAs('shown', newest.slice(0, lines)) as {
    shown: readonly JsonObject[];
    cut?: true;
  };
  const isCut = cut === true || isFull === true || newest.length > lines;
  return value({ lines: shown.toReversed(), ...(isCut ? { cut: true } : {}) });
}

function runsIn(unit: string, pid: string): boolean {
  try {
    const groups = readFileSync(`/proc/${pid}/cgroup`, 'utf8').split(/[/\n]/);
    return groups.includes(unit) || groups.includes(`${unit}.service`);
  } catch {
    return false;
  }
}

/** A process that has exited is recognized by its lines in `journal`. Process IDs from before the boot mean nothing. */
async function denialLines(unit: string, journal: string, withinMs = Infinity): Promise<readonly JsonObject[]> {
  const sinceMs = Date.now() - Math.min(withinMs, uptime() * 1_000);
  const logged = new Set([...journal.matchAll(/"_PID" ?: ?"(\d+)"/g)].map(([, pid]) => pid));
  const isOwn = (pid: string): boolean => pid !== '1' && (logged.has(pid) || runsIn(unit, pid));
  const denials = denialsOfProcesses(await readAuditLog(), sinceMs, isOwn);
  return denials.map(([denial, at]) => ({ at, priority: WARNING, program: 'audit', text: `SELinux denied ${denial}` }));
}

interface ExitResult {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  readonly cut?: true;
}

function parseLine(text: string): JsonObject {
  const line = JSON.parse(text) as Readonly<Record<string, string | readonly number[] | null | undefined>>;
  return {
    at: Math.floor(Number(line.__REALTIME_TIMESTAMP) / 1_000),
    priority: line.PRIORITY === undefined ? null : Number(line.PRIORITY),
    program: textOf(line.SYSLOG_IDENTIFIER),
    text: textOf(line.MESSAGE),
  };
}

/** journalctl emits non-UTF-8 fields as byte arrays, and very long fields as null. */
const textOf = (field: string | readonly number[] | null | undefined): string =>
  (typeof field === 'string' ? field : Buffer.from(field ?? []).toString('utf8')).slice(0, MAX_LINE);
