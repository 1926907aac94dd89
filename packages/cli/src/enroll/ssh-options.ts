import { ControllerError } from '@rolecall/protocol/controller-error';
import { type Command, Option } from 'commander';
import { aliasOption } from '../options/aliases.ts';

/** How to find hosts and log in to them. */
export interface LoginOptions {
  readonly inventory?: readonly string[];
  readonly vaultPasswordFile?: string;
  /** The options of a playbook that also affect its inventory. */
  readonly inventoryArgs?: readonly string[];
  readonly user?: string;
  readonly sshConfig?: string;
  readonly acceptNewHostKeys?: true;
  readonly askPassword?: true;
  readonly askSudoPassword?: true;
  readonly sudoPasswordFile?: string;
}

export interface SshOptions extends LoginOptions {
  /** `true` if no hosts follow the flag. */
  readonly ssh?: true | readonly string[];
  readonly limit?: string;
  readonly replace?: true;
  readonly concurrency: string;
  readonly json?: true;
}

export const loginOptions = (): readonly Option[] => [
  new Option('-i, --inventory <path>', 'an Ansible inventory with the hosts and their SSH settings; may be repeated')
    .argParser((path: string, earlier: readonly string[] = []) => [...earlier, path])
    .conflicts('host'),
  new Option('--vault-password-file <file>', 'the Ansible Vault password file for the inventory'),
  new Option('-u, --user <name>', 'SSH user for hosts that do not specify one'),
  new Option('--ssh-config <file>', 'SSH configuration file to use instead of ~/.ssh/config'),
  new Option('--accept-new-host-keys', 'trust unknown SSH host keys; changed keys are still rejected'),
  new Option('-k, --ask-password', 'prompt for the SSH password'),
  new Option('-K, --ask-sudo-password', 'prompt for the sudo password').conflicts('sudoPasswordFile'),
  new Option('--sudo-password-file <file>', 'read the sudo password from a file'),
];

/** The options of `enroll` that apply only with `--ssh`. */
const sshOnlyOptions = (): readonly Option[] => [
  ...loginOptions(),
  new Option('-l, --limit <pattern>', 'only the hosts of the inventory that match an Ansible pattern'),
  new Option('--replace', 'give a new identity to hosts that were rebuilt, revoked or enrolled elsewhere'),
  new Option('--concurrency <count>', 'number of hosts to enroll at a time').default('10'),
  new Option('--json', 'print the results as JSON'),
];

export function addSshOptions(command: Command): Command {
  const ssh = new Option(
    '--ssh [hosts...]',
    'install the agent through SSH, on these hosts or the hosts of --inventory',
  );
  for (const option of [ssh.conflicts(['cloudInit', 'uses', 'ttl', 'automatic', 'expireAfter']), ...sshOnlyOptions()])
    command.addOption(option);
  return aliasOption(command, '--parallel', '--concurrency');
}

/** @throws ControllerError if the command was given an option that has no effect without `--ssh` */
export function refuseSshOptions(command: Command): void {
  const given = sshOnlyOptions().find((option) => command.getOptionValueSource(option.attributeName()) === 'cli');
  if (given !== undefined) throw new ControllerError('usage', `${given.long} requires --ssh`);
}
