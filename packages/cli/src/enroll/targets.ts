import { isIP } from 'node:net';
import { basename } from 'node:path';
import type { ConnectionSettings, InventoryHost } from '@rolecall/ansible/inventory';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import type { Context } from '../context.ts';
import { parseLabels } from '../options/labels.ts';
import { askPassword, readPasswordFile } from '../ssh/read-password.ts';
import type { SshLogin } from '../ssh/run-as-root.ts';
import { warn } from '../warn.ts';
import type { LoginOptions, SshOptions } from './ssh-options.ts';

/** A machine to enroll. */
export interface Target {
  /** The machine's name on the command line or in the inventory. */
  readonly title: string;
  /** Undefined for a bare IP address. The machine's hostname is used then. */
  readonly name: string | undefined;
  readonly labels: Readonly<Record<string, string>>;
  readonly login: SshLogin | { readonly unsupported: string };
}

export interface TargetOptions extends LoginOptions, Pick<SshOptions, 'ssh' | 'limit'> {
  readonly host?: string;
  readonly label: readonly string[];
}

/** Ubuntu installs the original sudo as sudo.ws, next to sudo-rs. */
const SUDO_PROGRAMS = ['sudo', 'sudo.ws', 'sudo-rs'];

type Passwords = Pick<SshLogin, 'password' | 'sudoPassword'>;

const SSH_CONNECTIONS = /^(ansible\.(builtin|legacy)\.)?(ssh|smart|paramiko|paramiko_ssh)$/;

/**
 * Returns the machines that the options select, and prompts for passwords.
 * @throws ControllerError if there are none, or the inventory cannot be read
 */
export async function targetsOf(context: Context, options: TargetOptions): Promise<readonly Target[]> {
  const destinations = typeof options.ssh === 'object' ? [...new Set(options.ssh)] : [];
  checkUsage(destinations, options);
  const labels = parseLabels(options.label);
  const inventory = options.inventory === undefined ? [] : await loadInventory(context, options.inventory, options);
  const passwords = await readPasswords(context, options);
  return [
    ...destinations.map((destination) => ({
      title: destination,
      name: options.host ?? nameOf(destination),
      labels,
      login: { destination, args: commonArgs(options, /@/.test(destination) ? undefined : options.user), ...passwords },
    })),
    ...inventory.map((host) => ({
      title: host.inventoryName,
      name: host.name,
      labels: { ...host.labels, ...labels },
      login:
        'error' in host
          ? { unsupported: `Ansible cannot resolve its connection settings: ${host.error}` }
          : inventoryLogin(host.settings, options, passwords),
    })),
  ];
}

function checkUsage(
  destinations: readonly string[],
  { inventory, host, limit, vaultPasswordFile }: TargetOptions,
): void {
  const refuse = (message: string): never => {
    throw new ControllerError('usage', message);
  };
  if (destinations.length === 0 && inventory === undefined) refuse('--ssh needs hosts, or --inventory');
  if (destinations.length > 0 && inventory !== undefined)
    refuse('give either hosts or --inventory; to select hosts of the inventory, use --limit');
  if (inventory === undefined && (limit ?? vaultPasswordFile) !== undefined)
    refuse('--limit and --vault-password-file require --inventory');
  if (host !== undefined && destinations.length > 1) refuse('--host names one host, but several follow --ssh');
}

/** Returns the first label of the destination's host name, or undefined if it is an IP address. */
export function nameOf(destination: string): string | undefined {
  const host = destination.startsWith('ssh://')
    ? (URL.parse(destination)?.hostname ?? '').replace(/^\[|\]$/g, '')
    : destination.slice(destination.lastIndexOf('@') + 1);
  return isIP(host) === 0 ? (host.split('.')[0] ?? '').toLowerCase().replace(/[^a-z0-9-]+/g, '-') : undefined;
}

async function loadInventory(
  context: Context,
  inventories: readonly string[],
  { limit, vaultPasswordFile, inventoryArgs }: TargetOptions,
): Promise<readonly InventoryHost[]> {
  const { readInventory, UnreadableFile } = await import('@rolecall/ansible/inventory');
  try {
    const { hosts, warnings } = readInventory({ inventories, limit, vaultPasswordFile, moreArgs: inventoryArgs });
    warn(
      context,
      'Ansible',
      warnings.map((text) => diagnostic('ansible_warning', text)),
    );
    if (hosts.length > 0) return hosts;
    throw new UnreadableFile(
      `${inventories.join(', ')} has no hosts${limit === undefined ? '' : ` that match ${limit}`}`,
    );
  } catch (cause) {
    if (cause instanceof UnreadableFile) throw new ControllerError('bad_ansible', cause.message, { cause });
    throw cause;
  }
}

export async function readPasswords(context: Context, options: LoginOptions): Promise<Passwords> {
  const password = options.askPassword && (await askPassword('SSH password: ', '--ask-password', context));
  if (options.sudoPasswordFile !== undefined)
    return { password, sudoPassword: readPasswordFile(options.sudoPasswordFile) };
  const sudoPassword =
    options.askSudoPassword && (await askPassword('sudo password: ', '--ask-sudo-password', context));
  return { password, sudoPassword };
}

const commonArgs = ({ sshConfig, acceptNewHostKeys }: LoginOptions, user: string | undefined): string[] => [
  ...(sshConfig === undefined ? [] : ['-F', sshConfig]),
  ...(user === undefined ? [] : ['-l', user]),
  ...(acceptNewHostKeys ? ['-o', 'StrictHostKeyChecking=accept-new'] : []),
];

/** As in Ansible, a host's variables take precedence over the command line, and that over ansible.cfg. */
function inventoryLogin(settings: ConnectionSettings, options: LoginOptions, passwords: Passwords): Target['login'] {
  const { connection, becomeMethod, address, port, keyFile, checksHostKeys, sshArgs } = settings;
  const user = settings.user ?? options.user ?? settings.defaultUser ?? undefined;
  if (!SSH_CONNECTIONS.test(connection))
    return {
      unsupported: `ansible_connection is ${connection}, not ssh; use the command that controller enroll prints`,
    };
  if (!/(^|\.)sudo$/.test(becomeMethod) && user !== 'root')
    return { unsupported: `the become method is ${becomeMethod}, but only sudo is supported; connect as root` };
  const { sshProgram, sudoProgram } = settings;
  if (sshProgram !== null && basename(sshProgram) !== 'ssh')
    return { unsupported: `ssh_executable is ${sshProgram}, but only ssh is supported; use ProxyCommand instead` };
  if (sudoProgram !== null && !SUDO_PROGRAMS.includes(basename(sudoProgram)) && user !== 'root')
    return { unsupported: `become_exe is ${sudoProgram}, but only sudo is supported; connect as root` };
  return {
    destination: address,
    args: [
      ...(port === null ? [] : ['-p', port]),
      ...(keyFile === null ? [] : ['-i', keyFile]),
      ...(user === undefined ? [] : ['-l', user]),
      // Ansible would accept a changed key too, but we are about to send a token and perhaps a password.
      ...sshArgs.map((arg) => arg.replace(/^((?:-o ?)?StrictHostKeyChecking[= ])(no|off|false)$/i, '$1accept-new')),
      ...commonArgs(options, undefined),
      ...(checksHostKeys ? [] : ['-o', 'StrictHostKeyChecking=accept-new']),
    ],
    password: settings.password ?? passwords.password,
    sudoPassword: settings.sudoPassword ?? passwords.sudoPassword,
    sudoProgram: sudoProgram ?? undefined,
  };
}
