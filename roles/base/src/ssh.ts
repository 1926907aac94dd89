import {
  assert,
  type Declared,
  type Distribution,
  guardedFile,
  pkg,
  programText,
  RoleError,
  wait,
} from '@rolecall/roles';
import type { Access } from './access.ts';
import type { Params, Ssh } from './params.ts';
import { portLines, SSHD_CONF } from './ssh-port.ts';

type PreservedAccess = Pick<Access, 'allowUsers' | 'allowGroups' | 'byPassword' | 'moved'>;
const NONE_KEPT: PreservedAccess = { allowUsers: [], allowGroups: [], byPassword: [] };

const yesNo = (value: boolean): string => (value ? 'yes' : 'no');
const listDirective = (list: string, names: readonly string[]): readonly string[] =>
  names.length === 0 ? [] : [`${list} ${names.join(' ')}`];
const inSeconds = (ms: number): number => Math.ceil(ms / 1000);

/**
 * Returns `Match` blocks that allow passwords for `names`. They must come last, because `Match` ends the global
 * section.
 */
const withPassword = (names: readonly string[]): readonly string[] =>
  names.flatMap((name) => [
    `Match User ${name}`,
    '  PasswordAuthentication yes',
    '  KbdInteractiveAuthentication yes',
    ...(name === 'root' ? ['  PermitRootLogin yes'] : []),
  ]);

export const sshdSettings = (ssh: Ssh): Readonly<Record<string, string>> => ({
  PermitRootLogin: ssh.root === 'no' ? 'no' : 'prohibit-password',
  PubkeyAuthentication: 'yes',
  PasswordAuthentication: yesNo(ssh.passwords === true),
  KbdInteractiveAuthentication: yesNo(ssh.passwords === true),
  PermitEmptyPasswords: 'no',
  MaxAuthTries: `${ssh.maxAuthTries}`,
  LoginGraceTime: `${inSeconds(ssh.loginGrace)}`,
  ClientAliveInterval: `${inSeconds(ssh.aliveEvery)}`,
  ClientAliveCountMax: '3',
  X11Forwarding: 'no',
  AllowAgentForwarding: 'no',
  AllowTcpForwarding: yesNo(ssh.forwarding === true),
});

/** Renders the sshd configuration. `AllowUsers` and `AllowGroups` add to the lists in other files. */
export const sshdConf = (
  ssh: Ssh,
  { allowUsers, allowGroups, byPassword, moved }: PreservedAccess = NONE_KEPT,
): string =>
  [
    '# Written by Rolecall.',
    ...(moved === undefined ? [] : portLines(moved)),
    ...Object.entries(sshdSettings(ssh)).map(([name, value]) => `${name} ${value}`),
    ...listDirective('AllowUsers', [...(ssh.users ?? []), ...allowUsers]),
    ...listDirective('AllowGroups', allowGroups),
    ...withPassword(byPassword),
    '',
  ].join('\n');

/** In RHEL 8's OpenSSH, the old name of this setting defaults to yes and overrides the new one. */
const withChallengeResponse = (conf: string): string =>
  conf.replace(/^KbdInteractive(Authentication \w+)$/m, '$&\nChallengeResponse$1');

const SSHD = programText(new URL('./sshd.sh', import.meta.url));
const KEY_IS_THERE = programText(new URL('./key-is-there.sh', import.meta.url));

/** @throws RoleError if the parameters alone show that everyone would be locked out */
export function refuseLockout({ admins, ssh }: Pick<Params, 'admins' | 'ssh'>): void {
  const { root = 'key', users } = ssh;
  const inList = (name: string): boolean => users === undefined || users.includes(name);
  const withKey = admins.filter(({ name, keys }) => keys.length > 0 && inList(name));
  if (withKey.length > 0 || ssh.passwords || (root === 'key' && inList('root'))) return;
  throw new RoleError(
    'bad_params',
    'nobody would be able to log in: add an admin with a key, or allow root to log in with a key',
  );
}

/** Declares the sshd configuration. `access` is undefined if the host did not report who can log in. */
export function sshd(
  { admins, ssh }: Pick<Params, 'admins' | 'ssh'>,
  access: Access | undefined,
  { family, sshUnit }: Pick<Distribution, 'family' | 'sshUnit'> = { family: 'debian', sshUnit: 'ssh' },
): readonly Declared[] {
  const sshdTask = (...args: readonly string[]): string[] => ['sh', '-c', SSHD, 'sshd', ...args];
  const needsKey = access === undefined && !ssh.passwords && admins.every(({ keys }) => keys.length === 0);
  return [
    pkg('openssh-server'),
    ...(needsKey ? [requireLoginKey()] : []),
    guardedFile(SSHD_CONF, {
      content: family === 'rhel' ? withChallengeResponse(sshdConf(ssh, access)) : sshdConf(ssh, access),
      validate: sshdTask('accepts', '{}'),
      apply: sshdTask('apply', sshUnit),
    }),
    // Fails if sshd_config does not include the directory, or if an earlier file overrides ours.
    wait('verify the sshd configuration', {
      command: sshdTask('goes-by', String(ssh.maxAuthTries), yesNo(ssh.passwords === true)),
      timeoutMs: 5_000,
    }),
  ];
}

const requireLoginKey = (): Declared =>
  assert('at least one account has an SSH key', {
    command: ['sh', '-c', KEY_IS_THERE],
    hint: 'Password login will be disabled. Add an admin with a key, or add a key to /root/.ssh/authorized_keys.',
  });
