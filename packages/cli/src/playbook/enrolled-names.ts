import type { LoadedProject } from '@rolecall/ansible/convert';
import { readInventory } from '@rolecall/ansible/inventory';
import { ControllerError } from '@rolecall/protocol/controller-error';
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
  check(used: Iterable<string>): readonly string[];
}

const textOf = (value: unknown): string | null => (value === undefined || value === null ? null : String(value));

/** Describes the inventory's hosts. Ansible is only started if it has to evaluate an address or a port. */
export function targetsOf({ hosts, inventories, extra }: LoadedProject, options: PlaybookOptions): readonly Target[] {
  const raw = hosts.map(({ name, vars: own }) => {
    const vars = { ...own, ...extra };
    const [address, port] = [vars.ansible_ssh_host ?? vars.ansible_host, vars.ansible_ssh_port ?? vars.ansible_port];
    return { name, enrolledName: textOf(vars.rolecall_host), address: address ?? name, port: port ?? null };
  });
  // This also matches encrypted values, which are objects.
  const isPlain = raw.every(({ address, port }) => !JSON.stringify([address, port]).includes('{'));
  const request = { inventories, vaultPasswordFile: options.vaultPasswordFile, moreArgs: options.inventoryArgs };
  const evaluated = new Map(
    (isPlain ? [] : readInventory(request).hosts).map((host) => [
      host.inventoryName,
      'error' in host ? {} : host.settings,
    ]),
  );
  return raw.map((host) => {
    const { name, enrolledName, address, port } = { ...host, ...evaluated.get(host.name) };
    return { name, enrolledName, address: String(address), port: port === null ? null : Number(port) };
  });
}

/** Finds the enrolled hosts as `controller ansible-playbook` does. Errors wait until it is known which hosts run tasks. */
export async function findEnrolledNames(
  targets: readonly Target[],
  { list, matchNames }: Omit<ResolverOptions, 'warn'>,
): Promise<EnrolledNames> {
  const [names, warnings, errors] = [new Map<string, string>(), new Map<string, string>(), new Map<string, Error>()];
  let enrolled: ReturnType<typeof list> | undefined;
  const listOnce = () => {
    enrolled ??= list();
    return enrolled;
  };
  const find = async (target: Target): Promise<void> => {
    const name = target.name ?? target.address;
    const resolve = hostResolver({ list: listOnce, matchNames, warn: (text) => warnings.set(name, text) });
    await resolve(target).then(
      (found) => names.set(name, found),
      (error: Error) => errors.set(name, error),
    );
  };
  for (const target of targets) await find(target);
  for (const [found, aliases] of Map.groupBy(names.keys(), (name) => names.get(name))) {
    if (aliases.length === 1) continue;
    const error = new ControllerError('usage', `${aliases.join(' and ')} are the same enrolled host, ${found}`);
    for (const name of aliases) {
      names.delete(name);
      errors.set(name, error);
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
