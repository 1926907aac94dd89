import { quoteIfNeeded } from '@rolecall/protocol/shell-quote';
import type { GlobalOptions } from '../context.ts';
import type { PlaybookOptions } from './options.ts';

/** Repeats an option for each of its values. */
export const each = (option: string, values: string | readonly string[] | undefined): readonly string[] =>
  [values ?? []].flat().flatMap((value) => [option, value]);

const flag = (option: string, isSet: boolean | undefined): readonly string[] => (isSet ? [option] : []);

/** Returns the options of ansible-playbook that select hosts, tasks, variables and users. */
export const selectionArguments = (options: PlaybookOptions): readonly string[] => [
  ...each('-i', options.inventory),
  ...each('-e', options.extraVars),
  ...each('--limit', options.limit),
  ...each('--tags', options.tags?.join(',')),
  ...each('--skip-tags', options.skipTags?.join(',')),
  ...each('-u', options.user),
  ...flag('--become', options.become),
];

/** Returns the advice for running a playbook with Ansible itself. For a plan, that uses check mode. */
export function fallbackText(
  playbook: string,
  options: PlaybookOptions,
  applies: boolean,
  global: GlobalOptions,
): string {
  const command = [
    'ansible-playbook',
    playbook,
    ...selectionArguments(options),
    ...each('--vault-password-file', options.vaultPasswordFile),
    ...each('--vault-id', options.vaultId),
    ...flag('--ask-vault-password', options.askVaultPassword),
    ...flag('--ask-become-pass', options.askSudoPassword),
    ...each('--become-password-file', options.sudoPasswordFile),
    ...flag('--check', !applies),
    ...flag('--diff', options.diff),
  ];
  const connection = (['controller', 'context', 'data', 'token', 'ca'] as const).flatMap((name) =>
    each(`--${name}`, global[name]),
  );
  const line = ['controller', ...connection, ...command].map((word) => quoteIfNeeded(word)).join(' ');
  const note =
    (options.ssh ?? options.local)
      ? 'That needs a controller and enrolled hosts. Without them, use ansible-playbook itself.\n'
      : '';
  return `To run it with your own Ansible, through the agents:\n  ${line}\n${note}`;
}
