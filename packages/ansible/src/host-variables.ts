import { type Host, type NetworkedHost, z } from '@rolecall/roles';
import type { ExactVariables } from './direct/exact-variables.ts';
import { ansibleFacts } from './facts.ts';
import { HostPackages, HostServices } from './host-lists.ts';
import type { Dict } from './jinja/values.ts';
import type { AnsibleRole } from './role-definition.ts';
import { Unavailable, withImplicitHosts } from './unavailable.ts';
import { Literal, type Variables } from './variables.ts';

const values = z.record(z.string(), z.unknown());

/** The parameters of every converted role and play. */
export const params = z.strictObject({
  /** Variables for all hosts. */
  vars: values.default({}),
  /** Variables by group. A later group overrides an earlier one. */
  groupVars: z.record(z.string(), values).optional(),
  /** Variables by host. */
  hosts: z.record(z.string(), values).default({}),
  /** Host names by group, in the order of the inventory. */
  groups: z.record(z.string(), z.array(z.string())).default({}),
  /** The `inventory_hostname` of each host that has another name in Rolecall. */
  names: z.record(z.string(), z.string()).optional(),
  /** The order of the play's hosts. The first one runs `run_once` tasks. Default: that of `groups.all`. */
  order: z.array(z.string()).optional(),
  /** Set by plays with `delegations`: the part to declare, and the hosts that are only there as delegates. */
  part: z.int().min(0).optional(),
  delegates: z.array(z.string()).optional(),
  /** The secret that protects the results of `run_once` tasks on their way to the other hosts. */
  resultsKey: z.unknown().optional(),
  /** Variables that take precedence over all others, like Ansible's extra variables. */
  play: values.default({}),
  /** Fallback output for registered commands, by `register` name. Used on hosts that don't have the program yet. */
  readings: z.record(z.string(), z.string()).default({}),
});
type Params = z.output<typeof params>;

/** The host that a play runs for, among the play's other hosts. */
export interface HostContext {
  readonly host: NetworkedHost;
  readonly peers: readonly Host[];
  readonly params: Params;
}

/** The variables set by `service_facts` and `package_facts`. */
const LISTS: Dict = { services: new HostServices(), packages: new HostPackages() };

/** Ansible's built-in variables. Roles check the version in order to reject old releases. */
const ANSIBLE: Dict = {
  ansible_managed: 'Ansible managed',
  ansible_check_mode: false,
  ansible_diff_mode: false,
  ansible_verbosity: 0,
  ansible_connection: 'ssh',
  ansible_version: { full: '2.17.0', major: 2, minor: 17, revision: 0, string: '2.17.0' },
  ...LISTS,
};

/** Returns the Rolecall names of the play's hosts, in Ansible's order. */
export function playHosts({ peers, params: { order, groups, delegates = [] } }: HostContext): readonly string[] {
  const names = new Set(peers.map(({ name }) => name).filter((name) => !delegates.includes(name)));
  return [...new Set([...(order ?? groups.all ?? []).filter((name) => names.has(name)), ...names])];
}

function inventoryVariables(host: string, { vars, groupVars = {}, groups, hosts }: Params): Dict {
  const ofGroups = Object.entries(groupVars).filter(([group]) => groups[group]?.includes(host));
  return Object.assign({}, vars, ...ofGroups.map(([, own]) => own), hosts[host]);
}

/** Adds the inventory's variables, the host's facts, and the variables that Ansible provides itself. */
export function addHostVariables(
  variables: Variables,
  role: AnsibleRole,
  context: HostContext,
  exact?: ExactVariables,
): void {
  const { host, params: given } = context;
  const isLegacy = role.format === undefined;
  const facts = ansibleFacts(host);
  variables.add({ ...ANSIBLE, ...exact?.special }, 'play defaults');
  if (isLegacy) variables.add(role.defaults ?? {}, 'role defaults');
  else variables.add({ ansible_host: given.names?.[host.name] ?? host.name }, 'play defaults');
  variables.add(inventoryVariables(host.name, given), 'inventory');
  variables.add(
    exact?.factsOf(host, LISTS) ?? { ...facts, ansible_facts: { ...(facts.ansible_facts as Dict), ...LISTS } },
    'inventory',
  );
  variables.add(builtIn(context, isLegacy, variables, exact), 'built in');
  if (exact?.hasHostvars === false)
    variables.add({ hostvars: new Unavailable('`hostvars` is not available in this play') }, 'built in');
  if (isLegacy) {
    variables.add({ ansible_host: host.address, role_name: role.name, role_path: `/roles/${role.name}` }, 'built in');
    variables.add(role.vars ?? {}, 'role vars');
  }
  variables.add(given.play, 'extra vars');
}

/** The lists are computed lazily, because otherwise every host would iterate over all the others. */
function builtIn(context: HostContext, isLegacy: boolean, variables: Variables, exact?: ExactVariables): Dict {
  const { host, peers, params: given } = context;
  const nameOf = (name: string): string => given.names?.[name] ?? name;
  const names = (): readonly string[] => (isLegacy ? peers.map(({ name }) => name) : playHosts(context).map(nameOf));
  const groupsOf = (name: string) => Object.keys(given.groups).filter((group) => given.groups[group]?.includes(name));
  const identity = (name: string): Dict => ({
    inventory_hostname: nameOf(name),
    inventory_hostname_short: nameOf(name).split('.')[0],
    group_names: groupsOf(name)
      .filter((group) => group !== 'all')
      .sort(),
  });
  let hostvars: Literal | undefined;
  const all: Dict = {
    inventory_hostname: nameOf(host.name),
    inventory_hostname_short: nameOf(host.name).split('.')[0],
    playbook_dir: '/playbook',
    get ansible_play_hosts() {
      return names();
    },
    get ansible_play_hosts_all() {
      return isLegacy ? undefined : names();
    },
    get ansible_play_batch() {
      return names();
    },
    get play_hosts() {
      return names();
    },
    get groups() {
      const renamed = Object.entries(given.groups).map(([group, members]) => [group, members.map(nameOf)]);
      return { all: names(), ...Object.fromEntries(renamed) };
    },
    get group_names() {
      return isLegacy ? groupsOf(host.name) : identity(host.name).group_names;
    },
    get hostvars() {
      if (hostvars !== undefined) return hostvars;
      const peerOf = new Map<string, Host>(peers.map((peer) => [peer.name, peer]));
      const known = new Set([
        ...((!isLegacy && given.groups.all) || []),
        ...Object.keys(given.hosts),
        ...peerOf.keys(),
      ]);
      const entries = [...known].map((name) => {
        const peer = peerOf.get(name);
        const facts =
          exact?.sharedBy(name, peer, host) ??
          (peer && { ...ansibleFacts(peer), ...(isLegacy && { ansible_host: peer.address }) });
        const own = isLegacy ? { inventory_hostname: name } : { ...given.play, ...identity(name) };
        const values = { ...inventoryVariables(name, given), ...facts, ...own };
        return [nameOf(name), isLegacy ? values : evaluatedLazily(values, [exact?.special ?? {}, all], variables)];
      });
      if (isLegacy) return Object.fromEntries(entries);
      hostvars = new Literal(exact ? withImplicitHosts(Object.fromEntries(entries)) : Object.fromEntries(entries));
      return hostvars;
    },
  };
  return all;
}

/** Returns a host's variables for `hostvars`. Each is evaluated when it is read, with the variables of that host. */
function evaluatedLazily(values: Dict, builtIns: readonly Dict[], like: Variables): Dict {
  const variables = like.empty();
  for (const layer of [ANSIBLE, ...builtIns, values]) variables.add(layer, 'inventory');
  const getters = Object.keys(values).map((name) => [name, { enumerable: true, get: () => variables.get(name) }]);
  return Object.defineProperties({}, Object.fromEntries(getters));
}
