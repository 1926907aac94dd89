import {
  ask,
  assert,
  byFamily,
  type Declared,
  defineRole,
  distributionOf,
  firewall,
  type Host,
  limits,
  locale,
  pkg,
  RoleError,
  swap,
  timezone,
} from '@rolecall/roles';
import { people } from './admin-accounts.ts';
import { type Decision, decide, FILES, type OnHost, UNTOUCHED } from './decide.ts';
import { look } from './inspect.ts';
import { journal, keptLimitWarnings } from './journal.ts';
import { kernel } from './kernel.ts';
import { type Params, params } from './params.ts';
import { readBack } from './read-back.ts';
import { dnfUpgrades, dnfWarnings, requireSshdDropIns } from './rhel.ts';
import { refuseLockout, sshd } from './ssh.ts';
import { portResources, previousPortResources } from './ssh-port.ts';
import { upgrades } from './upgrades.ts';

const SSH_PORT = 22;

function timezoneAndLocale({ timezone: zone, locale: name }: Params, host: Host): readonly Declared[] {
  const localeResources =
    name === undefined
      ? []
      : [
          ...distributionOf(host)
            .localePackages(name)
            .map((provider) => pkg(provider)),
          locale(name, { default: true }),
        ];
  return [pkg('tzdata'), ...(zone === undefined ? [] : [timezone(zone)]), ...localeResources];
}

/** Declares the firewall. The first rule allows SSH on every port that sshd listens on. */
function firewallRules({ firewall: given, ssh }: Params, { listens }: OnHost): readonly Declared[] {
  if (given === undefined) return [];
  const { sshFrom, ingress, publishedPorts } = given;
  const ports = listens.length === 0 ? [ssh.port ?? SSH_PORT] : [...new Set(listens.map(({ port }) => port))];
  const login = { ports, comment: 'ssh', ...(sshFrom === undefined ? {} : { peers: sshFrom }) };
  const published = publishedPorts === undefined ? {} : { publishedPorts };
  return [pkg('nftables'), firewall('base', { ingress: [login, ...ingress], ...published })];
}

/**
 * Declares session limits. If `openFiles` is unset, a limit below the default is raised, but a higher one is never
 * lowered.
 */
function sessionLimits({ openFiles: given }: Params, { openFiles, raiseFiles, core }: OnHost): readonly Declared[] {
  const soft = given ?? (openFiles ? FILES : undefined);
  const hard = given ?? (openFiles && raiseFiles ? FILES : undefined);
  const values = (nofile: number | undefined) => ({
    ...(nofile === undefined ? {} : { nofile }),
    ...(core ? { core: 0 } : {}),
  });
  return soft === undefined && !core ? [] : [limits('*', { soft: values(soft), hard: values(hard) })];
}

/** Returns the decision for a host, or undefined if the host was offline during planning and must be left unchanged. */
const decisionFor = ({ hosts }: Decision, host: string): OnHost | undefined =>
  hosts === undefined ? UNTOUCHED : hosts[host];

const offlineAssertion = (host: string): Declared =>
  assert(`logins on ${host} were checked during planning`, {
    command: ['false'],
    hint: 'The host was offline during planning. Apply again.',
  });

/** Baseline configuration for every host, regardless of its other roles. */
export const base = defineRole({
  name: 'base',
  needs: { families: { debian: 'tested', rhel: 'tested' } },
  params,
  observe: { found: ({ params, host }) => look(params, distributionOf(host).family) },
  decide: ({ params, peers, answers }): Decision => decide(params, peers, answers.found),
  resources: ({ params, host, decided }) => {
    const decision = decisionFor(decided, host.name);
    const on = decision ?? UNTOUCHED;
    if (on.refused !== undefined) throw new RoleError('bad_params', on.refused);
    // If the host reported who can log in, `decide` has already checked for a lockout. Otherwise, check the parameters
    // alone.
    if (decision?.listens.length === 0) refuseLockout(params);
    return [
      ...(decision === undefined ? [offlineAssertion(host.name)] : []),
      ...byFamily(host, { debian: [], rhel: [requireSshdDropIns()] }),
      ...timezoneAndLocale(params, host),
      // Set up the admins before sshd restricts logins.
      ...people(params, on),
      ...(on.moved === undefined ? [] : portResources(on.moved, host)),
      ...sshd(params, on.listens.length === 0 ? undefined : on, distributionOf(host)),
      ...(on.moved === undefined ? [] : previousPortResources(on.moved, host)),
      ...firewallRules(params, on),
      ...sessionLimits(params, on),
      ...kernel(params, on.sysctl),
      ...((params.swap ?? (on.swapOff ? 'off' : 'keep')) === 'off' ? [swap('all', { on: false })] : []),
      ...journal(params, on.journal),
      ...(distributionOf(host).family === 'rhel' ? dnfUpgrades(params, on, host) : upgrades(params, on)),
      readBack(params, on, distributionOf(host)),
    ];
  },
  warnings: ({ params, host, decided }) => {
    const on = decisionFor(decided, host.name) ?? UNTOUCHED;
    return [
      ...on.says,
      ...keptLimitWarnings(params.journal, on.journal),
      ...(distributionOf(host).family === 'rhel' ? dnfWarnings(params, on, host) : []),
    ];
  },
  probe: ({ params, host, decided }) => {
    const { listens: [at] = [], moved } = decisionFor(decided, host.name) ?? {};
    // A rollback is about to take that port away.
    if (moved !== undefined && params.ssh.port === undefined)
      return ask.unit(moved.sockets.length > 0 ? 'ssh.socket' : `${distributionOf(host).sshUnit}.service`);
    return ask.tcp(at?.port ?? params.ssh.port ?? SSH_PORT, at?.host === undefined ? {} : { host: at.host });
  },
  outputs: ({ host }) => ({ address: host.address }),
});
