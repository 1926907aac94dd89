import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Host } from '../contract/host.ts';
import { succeeded } from '../host/checked.ts';
import { textAt } from '../host/text-at.ts';

/** Expiry dates for usermod, in days since 1970. Unlike a locked password, an expired account also blocks SSH keys. */
const EXPIRED = '1';
const NEVER = '-1';

/** Maximum number of sessions or processes to list in the plan. */
const MAX_NAMED = 8;

export const expiryFor = (locked: boolean | undefined): string | undefined =>
  locked === undefined ? undefined : locked ? EXPIRED : NEVER;

/** Returns the names of the locked users in /etc/shadow. */
export async function lockedUsers(host: Host): Promise<ReadonlySet<string>> {
  const entries = ((await textAt(host, '/etc/shadow')) ?? '').split('\n').map((line) => line.split(':'));
  return new Set(entries.flatMap((fields) => (fields[7] === EXPIRED ? [fields[0] ?? ''] : [])));
}

const DAY_MS = 86_400_000;

/** Returns the day on which each account expired, by user name, for accounts that another tool set to expire. */
export async function expiredUsers(host: Host): Promise<ReadonlyMap<string, string>> {
  const entries = ((await textAt(host, '/etc/shadow')) ?? '').split('\n').map((line) => line.split(':'));
  return new Map(
    entries.flatMap(([name = '', , , , , , , day = '']) => {
      const isPast = /^\d+$/.test(day) && day !== EXPIRED && Number(day) * DAY_MS <= Date.now();
      return isPast ? [[name, new Date(Number(day) * DAY_MS).toISOString().slice(0, 10)] as const] : [];
    }),
  );
}

const rowsOf = (text: string): readonly (readonly string[])[] =>
  text.split('\n').flatMap((line) => (line.trim() === '' ? [] : [line.trim().split(/\s+/)]));

const listOf = (named: readonly string[], total: number): string =>
  `${named.join(', ')}${total > named.length ? ` and ${total - named.length} more` : ''}`;

async function describeSession(host: Host, id: string): Promise<string> {
  const { stdout } = await host.query(['loginctl', 'show-session', id, '--property=TTY', '--property=RemoteHost']);
  const [tty, from] = [/^TTY=(.+)$/m.exec(stdout)?.[1], /^RemoteHost=(.+)$/m.exec(stdout)?.[1]];
  return `session ${id}${tty === undefined ? '' : ` on ${tty}`}${from === undefined ? '' : ` from ${from}`}`;
}

/** Returns the plan's warning about sessions that stay open after the user is locked. */
export async function sessionsAfterLock(host: Host, name: string): Promise<readonly DiagnosticText[]> {
  const listed = await host.query(['loginctl', 'list-sessions', '--no-legend']);
  const ids = rowsOf(succeeded(listed) ? listed.stdout : '').flatMap(([id = '', , user]) =>
    user === name ? [id] : [],
  );
  if (ids.length === 0) return processesAfterLock(host, name);
  const sessions = await Promise.all(ids.slice(0, MAX_NAMED).map((id) => describeSession(host, id)));
  const message = `locking does not end open sessions: ${listOf(sessions, ids.length)}`;
  return [diagnostic('sessions_stay_open', message, `end them with: loginctl terminate-user ${name}`)];
}

/** Fallback for hosts without pam_systemd and for background processes, which logind does not list. */
async function processesAfterLock(host: Host, name: string): Promise<readonly DiagnosticText[]> {
  const listed = await host.query(['pgrep', '--list-name', '--uid', name]);
  if (listed.exitCode === 1) return [];
  if (!succeeded(listed))
    return [diagnostic('check_skipped', 'its open sessions could not be listed, because pgrep failed')];
  const processes = rowsOf(listed.stdout).map(([pid, ...program]) => `${program.join(' ')} (pid ${pid})`);
  const named = listOf(processes.slice(0, MAX_NAMED), processes.length);
  const message = `locking does not end open sessions or running programs: ${named}`;
  return [diagnostic('sessions_stay_open', message, `end them with: pkill --uid ${name}`)];
}
