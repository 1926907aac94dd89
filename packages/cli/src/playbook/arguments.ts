import { quoteIfNeeded } from '@rolecall/protocol/shell-quote';
import type { GlobalOptions } from '../context.ts';
import type { PlaybookOptions } from './options.ts';

/** Values of `-e` that must stay out of CI logs. */
const MAY_BE_SECRET = /^(?!@).*(pass|pw|_pat\b|dsn|webhook|[a-z0-9]{20}|secret|token|key|credential|auth|:\/\/.*@)/is;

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
    ...flag('--match-names', options.matchNames),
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
  const connection = (['controller', 'context', 'data', 'tokenFile', 'ca'] as const).flatMap((name) =>
    each(name === 'tokenFile' ? '--token-file' : `--${name}`, global[name]),
  );
  const hidden = (options.extraVars ?? []).filter((values) => MAY_BE_SECRET.test(values));
  // The shell stops if the variable is not set, so a pasted command never runs without the values.
  const shown = (word: string) =>
    hidden.includes(word)
      ? `"\${EXTRA_VARS_${hidden.indexOf(word) + 1}:?set this to your value of -e}"`
      : quoteIfNeeded(word);
  const line = ['controller', ...connection, ...command].map(shown).join(' ');
  const note =
    (options.ssh ?? options.local)
      ? 'That needs a controller and enrolled hosts. Without them, use ansible-playbook itself.\n'
      : '';
  return `To run it with your own Ansible, through the agents:\n  ${line}\n${note}`;
}
