import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { ansiblePython } from '../ansible-python.ts';
import { warningsIn } from '../convert/load-project.ts';
import { ansibleEnvironment, lastLines } from '../convert/own-modules.ts';
import { UnreadableFile } from '../convert/read-yaml.ts';
import { hostNames } from '../convert/write-inventory.ts';

export { UnreadableFile };

const SCRIPT = join(import.meta.dirname, 'read-inventory.py');
const TIMEOUT_MS = 600_000;

export interface InventoryRequest {
  readonly inventories: readonly string[];
  /** An Ansible host pattern. */
  readonly limit?: string | undefined;
  readonly vaultPasswordFile?: string | undefined;
  /** Further options for ansible-inventory. */
  readonly moreArgs?: readonly string[] | undefined;
}

/** How Ansible connects to a host. A setting is `null` if neither the inventory nor ansible.cfg has it. */
export interface ConnectionSettings {
  readonly connection: string;
  readonly becomeMethod: string;
  readonly address: string;
  readonly port: string | null;
  /** From the host's variables only, because `--user` overrides `defaultUser`. */
  readonly user: string | null;
  readonly defaultUser: string | null;
  readonly sshProgram: string | null;
  readonly sudoProgram: string | null;
  readonly keyFile: string | null;
  readonly password: string | null;
  readonly sudoPassword: string | null;
  readonly checksHostKeys: boolean;
  readonly sshArgs: readonly string[];
}

type LoadedHost = { readonly inventoryName: string; readonly groups: readonly string[] } & (
  | { readonly settings: ConnectionSettings }
  | { readonly error: string }
);

/** A host, with the name and labels that an imported site gives it. */
export type InventoryHost = LoadedHost & { readonly name: string; readonly labels: Readonly<Record<string, string>> };

export interface Inventory {
  readonly hosts: readonly InventoryHost[];
  readonly warnings: readonly string[];
}

/**
 * Has the user's Ansible load inventories of any type. The ansible.cfg of the current directory applies.
 * @throws UnreadableFile
 */
export function readInventory({ inventories, limit, vaultPasswordFile, moreArgs = [] }: InventoryRequest): Inventory {
  const python = ansiblePython();
  if (python === undefined)
    throw new UnreadableFile(
      'ansible not found: install ansible-core to read an inventory, or list the hosts after --ssh',
    );
  const args = [
    ...moreArgs,
    ...inventories.map((path) => `--inventory=${path}`),
    ...(limit === undefined ? [] : [`--limit=${limit}`]),
    ...(vaultPasswordFile === undefined ? [] : [`--vault-password-file=${vaultPasswordFile}`]),
  ];
  const { status, output, stderr, error } = spawnSync(python, [SCRIPT, ...args], {
    // By default, Ansible only warns about a source that it cannot parse, and continues without its hosts.
    env: { ...ansibleEnvironment(), ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED: 'true' },
    encoding: 'utf8',
    timeout: TIMEOUT_MS,
    maxBuffer: 512 * 1024 * 1024,
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  });
  const loaded: { readonly error: string } | { readonly everyone: string[]; readonly hosts: LoadedHost[] } =
    status === 0 ? JSON.parse(output[3] ?? '') : { error: error?.message ?? lastLines(stderr) };
  const warnings = warningsIn(stderr ?? '');
  if ('error' in loaded)
    throw new UnreadableFile(
      [`Ansible cannot load ${inventories.join(', ')}: ${loaded.error}`, ...warnings].join('\n  '),
    );
  // A host's name depends on the other hosts, and must not change with the limit.
  const names = hostNames(loaded.everyone);
  const hosts = loaded.hosts.map((host) => ({
    ...host,
    name: names.get(host.inventoryName) ?? host.inventoryName,
    labels: labelsOf(host.groups),
  }));
  return { hosts, warnings };
}

const labelsOf = (groups: readonly string[]): Record<string, string> =>
  Object.fromEntries(
    groups.filter((group) => !['all', 'ungrouped'].includes(group)).map((group) => [group.replaceAll('_', '-'), 'yes']),
  );
