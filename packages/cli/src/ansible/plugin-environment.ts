import { execFile } from 'node:child_process';
import { chmodSync, copyFileSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { PLUGIN_DIRECTORY } from '@rolecall/ansible/plugins';
import { ansiblePython } from '@rolecall/ansible/python';
import { ControllerError } from '@rolecall/protocol/controller-error';

const SSH_TRANSPORT = /^(ansible\.(builtin|legacy)\.)?(ssh|smart|paramiko(_ssh)?)$/;

const PLUGIN_TYPES = ['CONNECTION', 'INVENTORY', 'CALLBACK', 'VARS'];
const SETTINGS = [
  'INVENTORY_ENABLED',
  'DEFAULT_TRANSPORT',
  'DEFAULT_HOST_LIST',
  ...PLUGIN_TYPES.map((type) => `DEFAULT_${type}_PLUGIN_PATH`),
];

interface Setting {
  readonly name?: string;
  readonly origin: string;
  readonly value: readonly string[];
}

/** Returns the environment that adds Rolecall's plugins to the user's settings. Writes its files to `directory`. */
export async function pluginEnvironment(
  original: NodeJS.ProcessEnv,
  directory: string,
  allowSsh: boolean,
): Promise<NodeJS.ProcessEnv> {
  const settings = await readSettings(original);
  const listOf = (name: string) => settings.get(name)?.value ?? [];
  const environment: NodeJS.ProcessEnv = {
    ...original,
    ANSIBLE_INVENTORY_ENABLED: ['rolecall', ...listOf('INVENTORY_ENABLED')].join(','),
    ANSIBLE_LOAD_CALLBACK_PLUGINS: '1',
    ROLECALL_ANSIBLE_ALLOW_SSH: allowSsh ? '1' : undefined,
    ROLECALL_ANSIBLE_PROGRAMS: join(directory, 'bin'),
  };
  installProgram(join(PLUGIN_DIRECTORY, 'rsync-shell.py'), join(directory, 'bin/ssh'));
  // A default of `local` or `docker` specifies where tasks must run, so it stays.
  if (SSH_TRANSPORT.test(String(listOf('DEFAULT_TRANSPORT')))) environment.ANSIBLE_TRANSPORT = 'rolecall';
  for (const type of PLUGIN_TYPES) {
    const paths = [join(PLUGIN_DIRECTORY, type.toLowerCase()), ...listOf(`DEFAULT_${type}_PLUGIN_PATH`)];
    environment[`ANSIBLE_${type}_PLUGINS`] = paths.join(':');
  }
  // `-i` overrides this. A configured inventory stays, or `hosts: all` would suddenly mean the whole fleet.
  if (settings.get('DEFAULT_HOST_LIST')?.origin === 'default' && !listOf('DEFAULT_HOST_LIST').some(hasContent)) {
    environment.ANSIBLE_INVENTORY = join(directory, 'rolecall.yml');
    environment.ANSIBLE_INVENTORY_UNPARSED_FAILED = '1';
    writeFileSync(environment.ANSIBLE_INVENTORY, 'plugin: rolecall\n');
  }
  if (allowSsh) return environment;
  copyFileSync(join(PLUGIN_DIRECTORY, 'connection/rolecall.py'), join(directory, 'ssh.py'));
  environment.ANSIBLE_CONNECTION_PLUGINS = `${directory}:${environment.ANSIBLE_CONNECTION_PLUGINS}`;
  // Older releases still load their own plugin for `ansible.builtin.ssh`, so make it fail with an explanation.
  environment.ANSIBLE_SSH_EXECUTABLE = join(directory, 'refuse-ssh');
  installProgram(join(import.meta.dirname, 'refuse-ssh.sh'), environment.ANSIBLE_SSH_EXECUTABLE);
  return environment;
}

function installProgram(source: string, path: string): void {
  mkdirSync(dirname(path), { recursive: true });
  copyFileSync(source, path);
  chmodSync(path, 0o700);
}

/** Distributions ship an /etc/ansible/hosts that has only comments. */
function hasContent(path: string): boolean {
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats !== undefined && (stats.isDirectory() || /^\s*[^#;\s]/m.test(readFileSync(path, 'utf8')));
}

async function readSettings(env: NodeJS.ProcessEnv): Promise<ReadonlyMap<string | undefined, Setting>> {
  try {
    const options = { env: { ...env, ANSIBLE_VERBOSITY: '0', ANSIBLE_DEBUG: '0' }, timeout: 120_000 };
    const run = (program: string, ...args: readonly string[]) => promisify(execFile)(program, args, options);
    const python = ansiblePython(env.PATH);
    const dump = () => run('ansible-config', 'dump', '--format', 'json');
    // Behind a wrapper script, as with Nix, only Ansible's own programs can import it.
    const { stdout } = await (python === undefined
      ? dump()
      : run(python, join(PLUGIN_DIRECTORY, 'read-settings.py'), ...SETTINGS).catch(dump));
    return new Map((JSON.parse(stdout) as readonly Setting[]).map((setting) => [setting.name, setting]));
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException;
    const reason = code === 'ENOENT' ? 'ansible-config is not on PATH' : message.trim();
    throw new ControllerError('usage', `cannot read Ansible's settings: ${reason}`, {
      hint: 'this command needs ansible-core 2.16 or later on this machine',
      cause,
    });
  }
}
