import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Host } from '../contract/host.ts';
import { succeeded } from '../host/checked.ts';
import { decodeLossless } from '../host/lossless-text.ts';
import { textAt } from '../host/text-at.ts';
import { linesOf } from '../host/text-lines.ts';

/** Returns true for shells that deny login. */
export const isNoLoginShell = (shell: string): boolean => /\/(nologin|false)$/.test(shell);

async function hasPassword(host: Host, name: string): Promise<boolean> {
  const entry = ((await textAt(host, '/etc/shadow')) ?? '').split('\n').find((line) => line.startsWith(`${name}:`));
  return /^[^!*]/.test(entry?.split(':')[1] ?? '');
}

async function countKeys(host: Host, name: string, home: string): Promise<number> {
  const path = `${home.replace(/\/+$/, '')}/.ssh/authorized_keys`;
  if ((await host.stat(path))?.type !== 'file') return 0;
  const lines = linesOf(decodeLossless(await host.readFile(path, { sole: true, owner: name })));
  return lines.filter(({ text }) => !/^[ \t]*#/.test(text) && / AAAA/.test(text)).length;
}

/** Counts the user's sessions. `loginctl` prints one per line: session ID, UID, user name. */
async function countSessions(host: Host, name: string): Promise<number> {
  const listed = await host.query(['loginctl', 'list-sessions', '--no-legend']);
  if (!succeeded(listed)) return 0;
  return listed.stdout.split('\n').filter((line) => line.trim().split(/\s+/)[2] === name).length;
}

const pluralize = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

/**
 * Describes the login methods and open sessions affected by disabling an account. Returns an empty list if there are
 * none.
 */
export async function loginsOf(
  host: Host,
  { name, home }: { readonly name: string; readonly home: string },
): Promise<readonly DiagnosticText[]> {
  const [password, keys, sessions] = [
    await hasPassword(host, name),
    await countKeys(host, name, home),
    await countSessions(host, name),
  ];
  const methods = [...(password ? ['by password'] : []), ...(keys > 0 ? [`with ${pluralize(keys, 'key')}`] : [])];
  const parts = [
    ...(methods.length > 0 ? [`ends logins ${methods.join(' and ')}`] : []),
    ...(sessions > 0 ? [`${pluralize(sessions, 'session')} ${sessions === 1 ? 'is' : 'are'} open`] : []),
  ];
  return parts.length === 0 ? [] : [diagnostic('logins_ended', parts.join('; '))];
}
