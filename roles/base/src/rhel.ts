import {
  assert,
  type Declared,
  type DiagnosticText,
  diagnostic,
  type Host,
  programText,
  RoleError,
  service,
  timer,
} from '@rolecall/roles';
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

const NO_ADVISORIES =
  'CentOS Stream publishes no advisories, so its security updates cannot be installed automatically';
const OTHER_UPDATERS = 'dnf-automatic or "controller patch"';

const isCentOs = ({ facts: { os } }: Pick<Host, 'facts'>): boolean =>
  os !== undefined && 'id' in os && os.id === 'centos';

/** Warns if the site omits `automatic`, and `dnfUpgrades` cannot install security updates on this host. */
export function dnfWarnings(
  { upgrades: { automatic } }: Pick<Params, 'upgrades'>,
  on: { readonly upgrades: boolean },
  host: Pick<Host, 'facts'>,
): readonly DiagnosticText[] {
  if (automatic !== undefined) return [];
  if (on.upgrades)
    return isCentOs(host) ? [diagnostic('no_automatic_updates', NO_ADVISORIES, `use ${OTHER_UPDATERS}`)] : [];
  const message = 'updates are left to dnf-automatic, which may only download them, and which ignores upgrades.except';
  return [diagnostic('no_automatic_updates', message)];
}

/** Installs security updates daily. A host with an enabled dnf-automatic keeps that, unless the site sets `automatic`. */
export function dnfUpgrades(
  { upgrades: { automatic, except } }: Pick<Params, 'upgrades'>,
  on: { readonly upgrades: boolean },
  host: Pick<Host, 'facts'>,
): readonly Declared[] {
  if (automatic === undefined && (!on.upgrades || isCentOs(host))) return [];
  if (automatic !== 'none' && isCentOs(host))
    throw new RoleError('bad_params', `${NO_ADVISORIES}. Use ${OTHER_UPDATERS}, and omit upgrades.automatic`);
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
