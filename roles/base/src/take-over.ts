import type { ExistingJournal } from './journal.ts';

/** Existing host settings that a default would shorten, lower or replace, as reported by `existing-settings.sh`. */
export interface ExistingSettings {
  readonly journal: ExistingJournal;
  readonly swap: boolean;
  /** The limits.conf items that are set for all users. */
  readonly limits: readonly string[];
  /** Hard limit on open files for sessions. */
  readonly mostFiles: number;
  /** The sysctl keys that other files set. */
  readonly sysctl: readonly string[];
  /** Current sysctl values. */
  readonly live: Readonly<Record<string, number>>;
  /** Whether automatic upgrades were explicitly disabled, or are left to dnf-automatic. */
  readonly upgradesOff: boolean;
  /** Whether the role's sshd configuration exists. */
  readonly sshOurs: boolean;
  /** Accounts that the role has made admins or has since locked. Omitted if there are none. */
  readonly accounts?: { readonly admins: readonly string[]; readonly locked: readonly string[] };
  /** Name of another firewall that is enabled on the host. */
  readonly firewall?: string;
  /** Origins for unattended upgrades, keyed by apt list name. */
  readonly origins: Readonly<Record<string, readonly string[]>>;
}

/** Parses the output of `existing-settings.sh`. */
export function parseExistingSettings(text: string): ExistingSettings {
  const rows = text.split('\n').map((line) => line.split(' '));
  const rowsOf = (tag: string): readonly (readonly string[])[] =>
    rows.filter(([first]) => first === tag).map(([, ...rest]) => rest);
  const firstFields = (tag: string): readonly string[] => rowsOf(tag).flatMap(([first]) => first ?? []);
  const ownJournal = new Map(rowsOf('own-journal').map(([name, value = '']) => [name, Number.parseInt(value, 10)]));
  const [size, seconds] = [ownJournal.get('SystemMaxUse'), ownJournal.get('MaxRetentionSec')];
  const apt = rowsOf('apt').map(([name = '', ...value]) => ({ name, value: value.join(' ') }));
  const listed = apt.filter(({ name }) => name.startsWith('Unattended-Upgrade::'));
  const [firewall] = firstFields('firewall');
  const accounts = (state: string) =>
    rowsOf('account').flatMap(([found, name]) => (found === state ? (name ?? []) : []));
  return {
    ...(rowsOf('account').length > 0 && { accounts: { admins: accounts('admin'), locked: accounts('locked') } }),
    sshOurs: firstFields('ssh').includes('ours'),
    ...(firewall === undefined ? {} : { firewall }),
    journal: { isKept: rowsOf('journal').length > 0, ...(size && { size }), ...(seconds && { keep: seconds * 1000 }) },
    swap: rowsOf('swap').length > 0,
    limits: firstFields('limit'),
    mostFiles: Number(firstFields('files')[0]) || Number.POSITIVE_INFINITY,
    sysctl: firstFields('sysctl'),
    live: Object.fromEntries(rowsOf('live').flatMap(([name = '', value]) => (value ? [[name, Number(value)]] : []))),
    upgradesOff:
      firstFields('upgrades').includes('other') ||
      (!firstFields('upgrades').includes('ours') &&
        apt.some(({ name, value }) => name === 'APT::Periodic::Unattended-Upgrade' && value === '0')),
    origins: Object.fromEntries(
      [...Map.groupBy(listed, ({ name }) => name.slice(0, -2))].map(([name, all]) => [
        name,
        all.map(({ value }) => value),
      ]),
    ),
  };
}
