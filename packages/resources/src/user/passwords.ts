import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { ACCOUNT_TIMEOUT_MS } from '../host/accounts.ts';
import { runChecked } from '../host/checked.ts';
import { textAt } from '../host/text-at.ts';
import { PASSWORD_HASH } from './password-hash.ts';
import type { UserParams } from './resource.ts';

/** Returns the password hashes from /etc/shadow, by user name. */
export async function passwordsOf(host: Host): Promise<ReadonlyMap<string, string>> {
  const lines = ((await textAt(host, '/etc/shadow')) ?? '').split('\n');
  return new Map(lines.map((line) => line.split(':')).map(([name = '', hash = '']) => [name, hash]));
}

/** Compares the current hash with the declared one, without revealing either. */
export function comparePasswordHash(found: string | undefined, declared: string): 'as declared' | 'another' | 'none' {
  if (found === declared) return 'as declared';
  return found === undefined || /^[!*]*$/.test(found) ? 'none' : 'another';
}

/** Sets the declared password hashes. They are passed on stdin, because any user can read a command's arguments. */
export async function setPasswords(host: Host, users: readonly UserParams[]): Promise<void> {
  const lines = users.flatMap((params) => {
    const { name, password } = params;
    if (password === undefined) return [];
    if (PASSWORD_HASH.test(password)) return [`${name}:${password}\n`];
    throw new ResourceError('no_hash', `the password of ${name} is not a hash.`, {
      hint: 'Generate a hash with "openssl passwd -6" or "mkpasswd".',
      concerns: [params],
    });
  });
  if (lines.length === 0) return;
  const command = { argv: ['chpasswd', '--encrypted'], input: lines.join(''), timeoutMs: ACCOUNT_TIMEOUT_MS };
  const concerned = users.filter(({ password }) => password !== undefined);
  const names = concerned.map(({ name }) => name).join(', ');
  await runChecked(host, `the password of ${names} could not be set`, command, undefined, concerned);
}
