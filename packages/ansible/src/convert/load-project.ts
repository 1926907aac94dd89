import { spawnSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { ansiblePython } from '../ansible-python.ts';
import { type Dict, floatOf, isDict } from '../jinja/values.ts';
import { ansibleEnvironment, lastLines } from './own-modules.ts';
import { UnreadableFile, VaultText, verbatim } from './read-yaml.ts';
import { vaultArguments } from './vault-arguments.ts';

const LOAD = join(import.meta.dirname, 'load-project.py');
const TIMEOUT_MS = 600_000;

/** The releases of ansible-core that the import is tested with. It uses Ansible's internals, which change often. */
export const SUPPORTED_VERSIONS: readonly string[] = ['2.14', '2.16', '2.19', '2.21', '2.22'];

/** Options for invoking the user's Ansible installation. */
export interface AnsibleCall {
  /** The project directory, which contains ansible.cfg. */
  readonly folder: string;
  readonly playbook: string;
  readonly inventory?: string | undefined;
  readonly vaultPasswordFile?: string | undefined;
  /** The values of `--extra-vars`. */
  readonly extraVars?: readonly string[] | undefined;
  /** The value of `--skip-tags`. */
  readonly skipTags?: string | undefined;
  /** The values of `--vault-id`. */
  readonly vaultIds?: readonly string[] | undefined;
  readonly direct?: DirectRun;
}

/** Describes a conversion that is planned at once, while the playbook remains the source. */
export interface DirectRun {
  /** The project's name, which keeps its site and plays apart from others. */
  readonly name: string;
  /** Further options for ansible-playbook. Their paths are relative to the current directory. */
  readonly args: readonly string[];
  /** The value of `ansible_connection`, other than SSH, that leads to the same host as this run. */
  readonly connection?: string;
  /** True if the run logs in as Ansible would, so that an unknown user must not default to root. */
  readonly logsIn?: boolean;
  /** The tasks that must be host tasks because of a host's state, as `FILE:LINE`. */
  readonly hostTasks?: readonly string[];
  /** Returns a suffix for the name of a secret with this value. */
  readonly fingerprint: (value: string) => string;
}

/** A string that Ansible has decrypted. `text` is the plain text. */
export class DecryptedText extends VaultText {}

/** An entry of `vars_files`, with every file that it resolves to for some host. */
export interface LoadedVarsFile {
  readonly names: readonly string[];
  readonly files: Readonly<Record<string, { readonly path: string; readonly vars: Dict }>>;
  readonly error?: string;
}

/** A task that Ansible knows before the play starts. */
export interface CompiledTask {
  readonly name: string;
  readonly module: string;
  /** Including the inherited ones. */
  readonly keywords: Dict;
  /** The files and roles through which it is imported, as the imports name them. */
  readonly imports: readonly string[];
}

/** A play, as resolved by Ansible. */
export interface LoadedPlay {
  readonly file: string;
  readonly line: number;
  /** The directory that relative paths start from. */
  readonly directory: string;
  /** In the order in which Ansible runs them. */
  readonly hosts: readonly string[];
  /** `vars`, `when` and `tags` include those of `import_playbook`. */
  readonly vars: Dict;
  readonly when: readonly unknown[];
  readonly tags: readonly string[];
  /** The special variables that are the same for all of its hosts and tasks. */
  readonly special: Dict;
  readonly port?: unknown;
  readonly compiled: readonly CompiledTask[];
  readonly varsFiles: readonly LoadedVarsFile[];
  /** The directories of the roles that Ansible loads before the play starts, by name. */
  readonly rolePaths: Readonly<Record<string, string>>;
  /** The roles that are imported with `import_role`, and whose variables the whole play sees. */
  readonly importedRoles: readonly string[];
  /** True if group_vars or host_vars in the play's directory give its hosts other variables than the main playbook's. */
  readonly hasOwnInventoryVars: boolean;
}

/** A setting that comes from ansible.cfg or the environment. */
export interface Setting {
  readonly name: string;
  readonly value: unknown;
  readonly origin: string;
}

/** A project, as resolved by Ansible. */
export interface LoadedProject {
  readonly version: string;
  readonly settings: readonly Setting[];
  readonly rolesPath: readonly string[];
  readonly inventoryDirectory: string;
  /** In the order of the inventory. Their variables include those of their groups. */
  readonly hosts: readonly { readonly name: string; readonly vars: Dict }[];
  /** From the lowest precedence to the highest. */
  readonly groups: readonly { readonly name: string; readonly hosts: readonly string[]; readonly vars: Dict }[];
  readonly plays: readonly LoadedPlay[];
  /** The YAML files that Ansible has read, apart from encrypted ones. */
  readonly files: readonly string[];
  /** The variables of encrypted files that hold numbers, booleans or dictionaries, with their file. */
  readonly exposed: Readonly<Record<string, string>>;
  readonly extra: Dict;
  /** From the command line and the settings. */
  readonly skipTags: readonly string[];
  readonly tags: readonly string[];
  /** The user that SSH chooses if Ansible names none. */
  readonly loginUser?: string;
  /** The names under which inventory hosts are enrolled, if they are known. */
  readonly enrolledNames?: ReadonlyMap<string, string> | undefined;
  readonly inventories: readonly string[];
  readonly direct?: DirectRun | undefined;
  readonly warnings: readonly string[];
}

/** Restores the values that JSON cannot express. */
export function revive(_name: string, value: unknown): unknown {
  if (!isDict(value) || Object.keys(value).length !== 1) return value;
  if (typeof value.$secret === 'string') return new DecryptedText(value.$secret);
  if (typeof value.$unsafe === 'string') return verbatim(value.$unsafe);
  return typeof value.$float === 'string' ? floatOf(Number(value.$float)) : value;
}

/** Returns the first paragraph of each of Ansible's warnings. Later paragraphs quote files, which may hold secrets. */
export function warningsIn(stderr: string): readonly string[] {
  const warnings = stderr.split(/^\[(?:DEPRECATION )?WARNING\]:/m).slice(1);
  const summaryOf = (text: string): string =>
    (text.split('\n\n')[0] ?? '')
      .replace(/-\n/g, '-')
      .replace(/\s+/g, ' ')
      .replace(/The offending line.*/, '')
      .trim();
  return [...new Set(warnings.map(summaryOf))];
}

/** @throws UnreadableFile unless the version is supported */
export function checkVersion(version: string): void {
  if (SUPPORTED_VERSIONS.includes(version.split('.').slice(0, 2).join('.'))) return;
  throw new UnreadableFile(
    `ansible-core ${version} is not supported. Install one of ${SUPPORTED_VERSIONS.join(', ')}, for example in a virtual environment`,
  );
}

function checkedPython(): string {
  const python = ansiblePython();
  if (python === undefined)
    throw new UnreadableFile('ansible not found: run this command on the machine where you run Ansible');
  const program = 'from ansible.release import __version__; print(__version__)';
  const { status, stdout, stderr, error } = spawnSync(python, ['-c', program], {
    encoding: 'utf8',
    timeout: TIMEOUT_MS,
  });
  if (status !== 0) throw new UnreadableFile(`${python} cannot load Ansible: ${error?.message ?? lastLines(stderr)}`);
  checkVersion(stdout.trim());
  return python;
}

/**
 * Has the user's Ansible load a playbook with its inventory and settings.
 * @throws UnreadableFile
 */
export function loadProject({
  folder,
  playbook,
  inventory,
  vaultPasswordFile,
  extraVars = [],
  skipTags,
  vaultIds,
  direct,
}: AnsibleCall): LoadedProject {
  const args = [
    resolve(playbook),
    ...(inventory === undefined ? [] : ['--inventory', inventory]),
    ...vaultArguments({ vaultPasswordFile, vaultIds }),
    ...(skipTags === undefined ? [] : [`--skip-tags=${skipTags}`]),
    ...extraVars.map((values) => `--extra-vars=${values}`),
    ...(direct?.args ?? []),
  ];
  const { status, output, stderr, error } = spawnSync(checkedPython(), ['-B', LOAD, ...args], {
    cwd: direct === undefined ? folder : undefined,
    // An import reports a single unreadable source, but a playbook would be applied without its hosts.
    env: { ...ansibleEnvironment(), ...(direct && { ROLECALL_WHOLE_INVENTORY: '1' }) },
    encoding: 'utf8',
    timeout: TIMEOUT_MS,
    maxBuffer: 512 * 1024 * 1024,
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  });
  const loaded = status === 0 ? JSON.parse(output[3] ?? '', revive) : { error: error?.message ?? lastLines(stderr) };
  const warnings = warningsIn(stderr ?? '');
  if (loaded.error !== undefined)
    throw new UnreadableFile([`Ansible cannot load ${playbook}: ${loaded.error}`, ...warnings].join('\n  '));
  const special = (loaded.skipTags as readonly string[]).find((tag) => /^(all|(un)?tagged)$/.test(tag));
  if (special !== undefined && direct === undefined)
    throw new UnreadableFile(`cannot skip the tag "${special}": name the tags to skip instead`);
  return { ...loaded, direct, warnings };
}
