import { ControllerError } from '@rolecall/protocol/controller-error';
import { type Command, Option } from 'commander';
import type { Context } from '../context.ts';
import { aliasOption } from '../options/aliases.ts';
import { familiarOption } from '../options/familiar-options.ts';
import type { PlanOptions } from '../options/plan-options.ts';
import type { ParameterOptions } from '../options/site-parameters.ts';
import type { StandaloneOptions } from '../standalone/request.ts';

/** The options of a command that accepts an Ansible playbook. */
export interface PlaybookOptions extends StandaloneOptions, PlanOptions, ParameterOptions {
  readonly extraVars?: readonly string[];
  readonly vaultId?: readonly string[];
  readonly askVaultPassword?: true;
  readonly become?: true;
  readonly matchNames?: true;
  readonly families?: string;
}

/** A command that works on a site file, which may have been converted from a playbook. */
export interface SiteCommand<Options> {
  /** Whether the command may change hosts. */
  readonly applies: boolean;
  readonly action: (context: Context, site: string | undefined, options: Options) => Promise<number>;
}

const collect = (value: string, earlier: readonly string[] = []) => [...earlier, value];

const ownOptions = (): readonly Option[] => [
  new Option('-e, --extra-vars <values>', 'NAME=VALUE, JSON or @FILE; may be repeated').argParser(collect),
  new Option('-b, --become', 'run tasks with become'),
  new Option('--vault-id <id>', 'a vault identity, such as prod@FILE; may be repeated').argParser(collect),
  new Option('-J, --ask-vault-password', 'prompt for the vault password'),
  new Option('--match-names', 'match hosts by name, even if their addresses differ'),
  new Option('--families <names>', 'the families of your hosts: debian (the default), rhel or debian,rhel'),
];

export function playbookOptions(command: Command): void {
  const group = 'For a playbook (-i, -l, -t, -u, --skip-tags and --vault-password-file also work as in Ansible):';
  for (const option of ownOptions()) command.addOption(option.helpGroup(group));
  aliasOption(command, '--ask-vault-pass', '--ask-vault-password');
}

/** @throws ControllerError if an option only applies to playbooks */
export function refusePlaybookOptions(options: PlaybookOptions): void {
  const stray = ownOptions().find((option) => Reflect.get(options, option.attributeName()) !== undefined);
  if (stray === undefined) return;
  const hint = familiarOption(stray.long ?? '');
  throw new ControllerError('usage', `${stray.long} requires an Ansible playbook`, hint === undefined ? {} : { hint });
}
