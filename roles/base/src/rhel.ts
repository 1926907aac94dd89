import { assert, type Declared, programText, RoleError, rhelScript, service, timer } from '@rolecall/roles';
import type { Params } from './params.ts';

const THERE_ON_RHEL = programText(new URL('./there-rhel.sh', import.meta.url));
const HAS_DROP_INS = programText(new URL('./has-drop-ins.sh', import.meta.url));
const HOUR_MS = 3_600_000;

/** Adapts `there.sh`. Comments are dropped, because a probe's argument has at most 4096 characters. */
export const existingSettingsScript = (script: string): string =>
  rhelScript(script, [
    ['in firewalld shorewall', 'in iptables shorewall'],
    ['/etc/nftables.conf', '/etc/sysconfig/nftables.conf /etc/nftables/*.nft'],
    [/^\[ ! -e \/etc\/apt\/.*/ms, THERE_ON_RHEL],
    [/^# .*\n/m, ''],
  ]);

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

/** Installs security updates daily. A host with dnf-automatic keeps that, unless the site sets `automatic`. */
export function dnfUpgrades(
  { upgrades: { automatic, except } }: Pick<Params, 'upgrades'>,
  on: { readonly upgrades: boolean },
): readonly Declared[] {
  if (automatic === undefined && !on.upgrades) return [];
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
