import { assert, type Declared, type Host, programText, RoleError, service, timer } from '@rolecall/roles';
import type { Params } from './params.ts';

const HAS_DROP_INS = programText(new URL('./has-drop-ins.sh', import.meta.url));
const HOUR_MS = 3_600_000;

/** RHEL 8 has no such line. Adding it here would activate files that the lockout check has not seen. */
export const requireSshdDropIns = (): Declared =>
  assert('sshd reads /etc/ssh/sshd_config.d', {
    command: ['sh', '-c', HAS_DROP_INS, 'sh', '/etc/ssh/sshd_config'],
    hint: 'Create that directory, make "Include /etc/ssh/sshd_config.d/*.conf" the first line of /etc/ssh/sshd_config, and check it with "sshd -t".',
  });

/** unattended-upgrades matches a regular expression at the start of a name, while dnf takes a glob. */
function globOf(pattern: string): string {
  const [, body, end] = /^\^?((?:[\w-]|\.\*?)+)(\$?)$/.exec(pattern) ?? [];
  if (body === undefined)
    throw new RoleError(
      'bad_params',
      `dnf cannot exclude "${pattern}": in upgrades.except, use only names, ".", ".*" and a final "$"`,
    );
  return `${body.replaceAll('.*', '*').replaceAll('.', '?')}${end ? '' : '*'}`;
}

const warn = (warning: string): Declared => assert('automatic updates', { path: '/', warning, hint: warning });

const LEFT_TO_DNF_AUTOMATIC =
  'Updates are left to dnf-automatic, which may only download them, and which ignores upgrades.except. Set upgrades.automatic to replace it';
const NO_ADVISORIES =
  'CentOS Stream publishes no advisories, so its security updates cannot be installed automatically. Use dnf-automatic or "controller patch"';

/** Installs security updates daily. A host with an enabled dnf-automatic keeps that, unless the site sets `automatic`. */
export function dnfUpgrades(
  { upgrades: { automatic, except } }: Pick<Params, 'upgrades'>,
  on: { readonly upgrades: boolean },
  { facts: { os } }: Pick<Host, 'facts'>,
): readonly Declared[] {
  if (automatic === undefined && !on.upgrades) return [warn(LEFT_TO_DNF_AUTOMATIC)];
  if (automatic !== 'none' && os !== undefined && 'id' in os && os.id === 'centos') {
    if (automatic === undefined) return [warn(NO_ADVISORIES)];
    throw new RoleError('bad_params', `${NO_ADVISORIES}, and omit upgrades.automatic`);
  }
  const others = automatic === undefined ? [] : ['dnf-automatic.timer', 'dnf-automatic-install.timer'];
  const stopped = others.map((name) => service(name, { enabled: false, running: false }));
  if (automatic === 'none') return stopped;
  const excludes = except.map((pattern) => `--exclude=${globOf(pattern)}`);
  const argv = ['/usr/bin/dnf', '--assumeyes', '--refresh', '--nobest', ...excludes, 'upgrade', '--security'];
  return [
    ...stopped,
    timer('rolecall-security-updates', { argv, calendar: '06:00', spreadMs: HOUR_MS, timeoutMs: 12 * HOUR_MS }),
  ];
}
