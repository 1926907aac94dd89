import { execFileSync } from 'node:child_process';
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { isDict, isList } from '../jinja/values.ts';
import { readProjectFile, readYaml, UnreadableFile, VaultText } from './read-yaml.ts';

const LIMIT_MS = 300_000;

/** How the user's own Ansible is called. */
export interface AnsibleCall {
  /** The folder of the project, where ansible.cfg is. */
  readonly folder: string;
  readonly inventory?: string | undefined;
  readonly vaultPasswordFile?: string | undefined;
}

/** Hosts, groups and variables, as Ansible has them. */
export interface Inventory {
  readonly hosts: readonly string[];
  /** Names of hosts by group; without `all` and `ungrouped`. */
  readonly groups: Readonly<Record<string, readonly string[]>>;
  /** All variables of a host, whatever group they come from. */
  readonly variables: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  /** Names of variables that stand encrypted in the project. */
  readonly secrets: ReadonlySet<string>;
}

const wordsFor = ({ inventory, vaultPasswordFile }: AnsibleCall): readonly string[] => [
  ...(inventory === undefined ? [] : ['--inventory', inventory]),
  ...(vaultPasswordFile === undefined ? [] : ['--vault-password-file', vaultPasswordFile]),
];

/** Runs a program of Ansible's in the project. @throws UnreadableFile with its last lines */
export function ansible(program: string, words: readonly string[], call: AnsibleCall): string {
  const options = { cwd: call.folder, encoding: 'utf8', timeout: LIMIT_MS, maxBuffer: 512 * 1024 * 1024 } as const;
  const environment = { ...process.env, ANSIBLE_NOCOLOR: '1', ANSIBLE_DEPRECATION_WARNINGS: 'False' };
  try {
    return execFileSync(program, [...words, ...wordsFor(call)], {
      ...options,
      env: environment,
      stdio: ['inherit', 'pipe', 'pipe'],
    });
  } catch (cause) {
    const { code, stderr = '' } = cause as { readonly code?: string; readonly stderr?: string };
    if (code === 'ENOENT')
      throw new UnreadableFile(`there is no ${program} on this machine: run this where you run Ansible`);
    throw new UnreadableFile(`${program} ${words.join(' ')} failed: ${stderr.trim().split('\n').slice(-5).join('\n')}`);
  }
}

/** Names of what is encrypted in group_vars and host_vars: single values, and all that is in encrypted files. */
function encryptedNames(call: AnsibleCall): ReadonlySet<string> {
  const names = new Set<string>();
  const add = (value: unknown, isWhole: boolean): void => {
    for (const [name, one] of Object.entries(isDict(value) ? value : {})) if (isWhole || hasVault(one)) names.add(name);
  };
  for (const name of globSync('**/{group_vars,host_vars}/**/*', { cwd: call.folder, withFileTypes: true })) {
    if (!name.isFile() || !/(\.ya?ml|\/[^.]+)$/.test(join('/', name.name))) continue;
    const path = join(name.parentPath, name.name);
    const text = readProjectFile(path);
    const isWhole = text.startsWith('$ANSIBLE_VAULT');
    add(
      readYaml(isWhole ? ansible('ansible-vault', ['view', path], { ...call, inventory: undefined }) : text, path)
        .value,
      isWhole,
    );
  }
  return names;
}

const hasVault = (value: unknown): boolean =>
  value instanceof VaultText || (isList(value) ? value : isDict(value) ? Object.values(value) : []).some(hasVault);

/** How hosts are reached is Ansible's business, but for their addresses. */
const isOfConnection = (name: string): boolean =>
  /^ansible_(user|password|port|connection|ssh_|become|python_interpreter|shell|private_key|sudo|remote)/.test(name);

/** Asks the user's own `ansible-inventory`. @throws UnreadableFile */
export function readInventory(call: AnsibleCall): Inventory {
  const listed: unknown = JSON.parse(ansible('ansible-inventory', ['--list'], call));
  const all = isDict(listed) ? listed : {};
  const meta = isDict(all._meta) && isDict(all._meta.hostvars) ? all._meta.hostvars : {};
  const membersOf = (group: string, seen: readonly string[] = []): readonly string[] => {
    const known = all[group];
    if (!isDict(known) || seen.includes(group)) return [];
    const own = isList(known.hosts) ? known.hosts.map(String) : [];
    const below = isList(known.children)
      ? known.children.flatMap((child) => membersOf(String(child), [...seen, group]))
      : [];
    return [...new Set([...own, ...below])];
  };
  const hosts = [...new Set([...membersOf('all'), ...Object.keys(meta)])].sort();
  const names = Object.keys(all).filter((name) => !['_meta', 'all', 'ungrouped'].includes(name));
  const variables = hosts.map((host) => {
    const own = isDict(meta[host]) ? meta[host] : {};
    return [host, Object.fromEntries(Object.entries(own).filter(([name]) => !isOfConnection(name)))] as const;
  });
  return {
    hosts,
    groups: Object.fromEntries(names.map((name) => [name, [...membersOf(name)].sort()])),
    variables: Object.fromEntries(variables),
    secrets: encryptedNames(call),
  };
}
