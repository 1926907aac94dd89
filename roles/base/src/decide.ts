import { type Answers, type Host, RoleError } from '@rolecall/roles';
import { type Access, accessTo } from './access.ts';
import { type Locks, locksFor } from './former-admins.ts';
import type { Found } from './inspect.ts';
import type { ExistingJournal } from './journal.ts';
import { DEFAULTS } from './kernel.ts';
import { listensAt } from './logins.ts';
import type { Params } from './params.ts';
import { otherFirewallWarnings } from './ssh-port.ts';
import type { ExistingSettings } from './take-over.ts';
import { customOrigins, type Origins } from './upgrades.ts';

/**
 * The defaults that apply to a host. A default is skipped if it would shorten, lower or replace an existing setting.
 */
export interface Defaults {
  readonly journal: ExistingJournal;
  readonly swapOff: boolean;
  readonly openFiles: boolean;
  /** Whether the host's open file limit is below the role's default. */
  readonly raiseFiles: boolean;
  readonly core: boolean;
  readonly sysctl: Readonly<Record<string, number>>;
  readonly upgrades: boolean;
  readonly origins: Origins;
}

export interface OnHost extends Access, Defaults, Locks {
  /** The reason why the role cannot be applied to this host. Other hosts are not affected. */
  readonly refused?: string;
}

/** Decisions by host. Hosts that were offline or not queried have no entry. */
export interface Decision {
  readonly hosts?: Readonly<Record<string, OnHost>>;
}

/**
 * The kernel cannot change this from 1 without a reboot, while 2 is reversible. So the role uses 1 only if it is
 * already 1.
 */
const BPF = 'kernel.unprivileged_bpf_disabled';
const KPTR = 'kernel.kptr_restrict';

function kernelDefaults({ sysctl, live }: Pick<ExistingSettings, 'sysctl' | 'live'>): Readonly<Record<string, number>> {
  const free = Object.entries(DEFAULTS).filter(([name]) => !sysctl.includes(name));
  return Object.fromEntries(
    free.map(([name, value]) => [name, name === BPF || name === KPTR ? stricter(name, value, live[name]) : value]),
  );
}
const stricter = (name: string, value: number, live: number | undefined): number =>
  name === BPF ? (live === 1 ? 1 : value) : Math.max(value, live ?? 0);

export const FILES = 65_536;

const defaultsOn = (there: ExistingSettings): Defaults => ({
  journal: there.journal,
  swapOff: !there.swap,
  openFiles: !there.limits.includes('nofile'),
  raiseFiles: there.mostFiles < FILES,
  core: !there.limits.includes('core'),
  sysctl: kernelDefaults(there),
  upgrades: !there.upgradesOff,
  origins: customOrigins(there.origins),
});

/** The decision for a freshly installed host. Also used for hosts that were not queried. */
export const UNTOUCHED: OnHost = {
  ...{ listens: [], allowUsers: [], allowGroups: [], byPassword: [], accounts: [], says: [] },
  ...{ journal: { isKept: false }, swapOff: true, openFiles: true, raiseFiles: true, core: true, upgrades: true },
  ...{ sysctl: DEFAULTS, origins: {} },
};

const DISABLE_COMMANDS: Readonly<Record<string, string>> = {
  ufw: 'ufw disable',
  // Stopping the unit leaves its rules loaded, and its own `flush` would also delete Docker's rules.
  'netfilter-persistent':
    'systemctl disable --now netfilter-persistent && for tool in iptables ip6tables; do $tool -P INPUT ACCEPT && $tool -F INPUT; done',
};

/**
 * Throws if the host already has another firewall. Incoming traffic must pass both, so opening a port in only one has
 * no effect.
 */
function refuseSecondFirewall(host: string, { firewall }: ExistingSettings, params: Params): void {
  if (firewall === undefined || params.firewall === undefined) return;
  if (firewall === 'customized-firewalld') {
    if (params.firewall.overFirewalld) return;
    throw new RoleError(
      'bad_params',
      `firewalld on ${host} has custom rules, and \`firewall\` would close their ports: ` +
        'add the ports from "firewall-cmd --list-all-zones" to `ingress`, then set `overFirewalld: true`',
    );
  }
  const disableCommand = DISABLE_COMMANDS[firewall] ?? `systemctl disable --now ${firewall}`;
  throw new RoleError(
    'bad_params',
    `${host} already runs ${firewall}, so incoming traffic would have to pass two firewalls: ` +
      `disable it with "${disableCommand}", or omit \`firewall\``,
  );
}

function onHost(host: string, { there, logins, failed }: Found, params: Params): OnHost {
  const defaults = { ...UNTOUCHED, ...defaultsOn(there), ...locksFor(params, there) };
  if (failed !== undefined) throw new RoleError('bad_params', `cannot determine who can log in to ${host}: ${failed}`);
  refuseSecondFirewall(host, there, params);
  if (logins === undefined) return defaults;
  if (!logins.unread) {
    const access = accessTo(host, logins, params, defaults.lock);
    const blocked = params.firewall === undefined ? otherFirewallWarnings(access.moved, there.firewall) : [];
    return { ...defaults, ...access, says: [...access.says, ...blocked] };
  }
  // The agent is too old to read the login settings. If the role is already applied, leave the host as it is.
  if (there.sshOurs) return { ...defaults, ...(logins.refused === undefined ? { listens: listensAt(logins) } : {}) };
  throw new RoleError('bad_params', `the agent on ${host} is too old to report who can log in: enroll ${host} again`);
}

/**
 * Like `onHost`, but stores a refusal in the result, so that it fails only that host when its resources are evaluated.
 */
function orRefused(host: string, found: Found, params: Params): OnHost {
  try {
    return onHost(host, found, params);
  } catch (error) {
    if (error instanceof RoleError) return { ...UNTOUCHED, refused: error.message };
    throw error;
  }
}

export function decide(params: Params, peers: readonly Host[], found: Answers<Found>): Decision {
  const hosts = peers.flatMap(({ name }) => {
    const answer = found[name];
    return answer?.is === 'value' ? [[name, orRefused(name, answer.value, params)] as const] : [];
  });
  return { hosts: Object.fromEntries(hosts) };
}
