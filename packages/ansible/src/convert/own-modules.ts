import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { ansiblePython } from '../ansible-python.ts';
import { UnreadableFile } from './read-yaml.ts';

const PACK = join(import.meta.dirname, 'pack-modules.py');
const TIMEOUT_MS = 600_000;

/** An Ansible module packed with its imports, or the reason why it can't be packed. */
export type PackedModule = { readonly module: string; readonly code: string } | { readonly error: string };

/** Ansible refuses to start without a UTF-8 locale. */
export const ansibleEnvironment = (): NodeJS.ProcessEnv => ({
  ...process.env,
  LC_ALL: 'C.UTF-8',
  ANSIBLE_NOCOLOR: '1',
  ANSIBLE_FORCE_COLOR: undefined,
});

/**
 * Runs one of our scripts with the Python of the user's Ansible, and returns the JSON that it prints.
 * @param cwd the project directory, whose ansible.cfg applies
 * @throws UnreadableFile with the last lines of stderr
 */
export function runScript<Output>(python: string, script: string, input: unknown, cwd?: string): Output {
  const { status, stdout, stderr, error } = spawnSync(python, [script], {
    input: JSON.stringify(input),
    encoding: 'utf8',
    timeout: TIMEOUT_MS,
    maxBuffer: 512 * 1024 * 1024,
    env: ansibleEnvironment(),
    cwd,
  });
  if (status === 0) return JSON.parse(stdout);
  throw new UnreadableFile(`${python} ${script} failed: ${error?.message ?? lastLines(stderr)}`);
}

export const lastLines = (text: string): string => text.trim().split('\n').slice(-5).join('\n');

/**
 * Packs modules from the user's Ansible installation. `names` are spelled as in the tasks.
 * @param owners the directories of playbooks and roles, whose `library/` may have more modules
 */
export function packModules(
  names: readonly string[],
  cwd?: string,
  owners: readonly string[] = [],
): Readonly<Record<string, PackedModule>> {
  const python = names.length === 0 ? undefined : ansiblePython();
  return python === undefined ? {} : runScript(python, PACK, { names, owners }, cwd);
}
