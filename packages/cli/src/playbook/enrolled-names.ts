import type { LoadedProject } from '@rolecall/ansible/convert';
import { readInventory } from '@rolecall/ansible/inventory';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { DiagnosticText } from '@rolecall/protocol/diagnostic';
import { hostResolver, type ResolverOptions, type Target } from '../ansible/host-resolver.ts';
import type { PlaybookOptions } from './options.ts';

const MAX_LISTED = 20;

export interface EnrolledNames {
  /** By inventory name, for the hosts that were found. */
  readonly names: ReadonlyMap<string, string>;
  /**
   * Returns the warnings about these inventory hosts.
   * @throws ControllerError unless each of them is an enrolled host of its own
   */
  check(used: Iterable<string>): readonly DiagnosticText[];
}

type Settings = Partial<Record<'enrolledName' | 'address' | 'port', unknown>>;

interface PlayTarget extends Target {
  readonly name: string;
  /** False for a host that tasks can only be delegated to. */
  readonly isInPlay: boolean;
}

/** Returns the parts of a target that these variables set. */
function settingsIn(vars: Readonly<Record<string, unknown>>): Settings {
  const settings = {
    enrolledName: vars.rolecall_host,
    address: vars.ansible_ssh_host ?? vars.ansible_host,
    port: vars.ansible_ssh_port ?? vars.ansible_port,
  };
  return Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== undefined));
}

/** Ansible is only started if it has to evaluate an address or a port. */
function inventorySettings(
  { hosts, inventories }: LoadedProject,
  options: PlaybookOptions,
): ReadonlyMap<string, Settings> {
  const all = new Map(hosts.map(({ name, vars }) => [name, settingsIn(vars)]));
  // This also matches encrypted values, which are objects.
  if (![...all.values()].some(({ address, port }) => JSON.stringify([address, port]).includes('{'))) return all;
  const request = { inventories, vaultPasswordFile: options.vaultPasswordFile, moreArgs: options.inventoryArgs };
  for (const { inventoryName: name, ...host } of readInventory(request).hosts)
    if ('settings' in host)
      all.set(name, { ...all.get(name), address: host.settings.address, port: host.settings.port });
  return all;
}

/** Describes each host of the inventory, once for every way in which plays connect to it. */
export function targetsOf(project: LoadedProject, options: PlaybookOptions): readonly PlayTarget[] {
  const defaultPort = project.settings.find(({ name }) => name === 'DEFAULT_REMOTE_PORT')?.value;
  const plays = project.plays.map(({ hosts, port, vars, varsFiles }) => {
    const files = varsFiles.flatMap((entry) => Object.values(entry.files)).map((file) => file.vars);
    return { hosts: new Set(hosts), port, settings: settingsIn(Object.assign({}, vars, ...files)) };
  });
  return [...inventorySettings(project, options)].flatMap(([name, own]) => {
    const itsPlays = plays.filter(({ hosts }) => hosts.has(name));
    const targets = (itsPlays.length > 0 ? itsPlays : [undefined]).map((play) => {
      const settings = { ...own, ...play?.settings, ...settingsIn(project.extra) };
      const port = Number(settings.port ?? play?.port ?? defaultPort ?? 22);
      const enrolledName = settings.enrolledName ? String(settings.enrolledName) : null;
      return { name, enrolledName, address: String(settings.address ?? name), port, isInPlay: play !== undefined };
    });
    return [...new Map(targets.map((target) => [JSON.stringify(target), target])).values()];
  });
}

/** Finds the enrolled hosts as `controller ansible-playbook` does. Errors wait until it is known which hosts run tasks. */
export async function findEnrolledNames(
  targets: readonly PlayTarget[],
  { list, matchNames }: Omit<ResolverOptions, 'warn'>,
): Promise<EnrolledNames> {
  const [names, warnings, errors] = [
    new Map<string, string>(),
    new Map<string, DiagnosticText>(),
    new Map<string, Error>(),
  ];
  let enrolled: ReturnType<typeof list> | undefined;
  const listOnce = () => {
    enrolled ??= list();
    return enrolled;
  };
  for (const target of targets) {
    const { name } = target;
    const resolve = hostResolver({ list: listOnce, matchNames, warn: (text) => warnings.set(name, text) });
    const found = await resolve(target).catch((error: Error) => error);
    if (typeof found !== 'string') errors.set(name, found);
    else if ((names.get(name) ?? found) === found) names.set(name, found);
    else errors.set(name, new Error(`${name} is ${names.get(name)} in one play, and ${found} in another`));
  }
  // The first name that a play uses stands for the machine.
  const inPlays = new Set(targets.filter(({ isInPlay }) => isInPlay).map(({ name }) => name));
  for (const [found, aliases] of Map.groupBy(names.keys(), (name) => names.get(name))) {
    const kept = aliases.find((name) => inPlays.has(name)) ?? aliases[0];
    for (const name of aliases.filter((alias) => alias !== kept)) {
      names.delete(name);
      errors.set(name, new Error(`${kept} and ${name} are the same enrolled host, ${found}`));
    }
  }
  return {
    names,
    check(used) {
      const hosts = [...used];
      const found = [...new Set(hosts.flatMap((name) => errors.get(name) ?? []))];
      if (found.length === 0) return hosts.flatMap((name) => warnings.get(name) ?? []);
      if (found.length === 1 && found[0] instanceof ControllerError) throw found[0];
      const more = found.length > MAX_LISTED ? [`and ${found.length - MAX_LISTED} more`] : [];
      const lines = [...found.slice(0, MAX_LISTED).map(({ message }) => message), ...more];
      throw new ControllerError('usage', lines.join('\n  '), { hint: 'to leave hosts out, use --limit' });
    },
  };
}
