import { readFileSync } from 'node:fs';
import { knownPaths } from '@rolecall/controller/fact-paths';
import type { Context } from '../context.ts';
import type { Listed } from '../define.ts';
import { type Described, describeCommands, type Word } from './describe-commands.ts';

/** Shells with completion support. */
export const SHELLS = ['bash', 'zsh', 'fish'] as const;
export type Shell = (typeof SHELLS)[number];

/** Generates the completion script for a shell, with all commands, options and fact paths embedded. */
export async function completionScript(commands: readonly Listed[], context: Context, shell: Shell = 'bash') {
  const all = await describeCommands(commands, context);
  const body = readFileSync(new URL(FILES[shell], import.meta.url), 'utf8');
  return WRITERS[shell](all, [...knownPaths], body);
}

const FILES = { bash: './completion.sh', zsh: './completion.zsh', fish: './completion.fish' };

type Write = (commands: readonly Described[], facts: readonly string[], body: string) => string;

const WRITERS: Readonly<Record<Shell, Write>> = {
  bash: (commands, facts, body) => {
    const options = commands.map(
      ({ name, options, inner }) => `    ${name}) echo '${namesOf([...options, ...inner]).join(' ')}' ;;`,
    );
    return [
      `_controller_commands='${namesOf(commands).join(' ')}'`,
      `_controller_facts='${facts.join(' ')}'`,
      `_controller_options() {\n  case $1 in\n${options.join('\n')}\n  esac\n}`,
      body,
    ].join('\n');
  },
  zsh: (commands, facts, body) => {
    const described = (words: readonly Word[]) =>
      words.map(({ name, text }) => quoted(`${name}:${text.replaceAll(':', '\\:')}`)).join(' ');
    const cases = commands.map(
      ({ name, options, inner }) =>
        `    ${name}) _controller_options=(${described(options)}); _controller_inner=(${described(inner)}) ;;`,
    );
    return [
      '#compdef controller rolecall',
      `typeset -ga _controller_commands=(${described(commands)})`,
      `typeset -ga _controller_facts=(${facts.join(' ')})`,
      'typeset -ga _controller_options _controller_inner',
      `_controller_words() {\n  case $1 in\n${cases.join('\n')}\n  esac\n}`,
      body,
    ].join('\n');
  },
  fish: (commands, facts, body) => {
    const lines = commands.flatMap(({ name, text, options, inner }) => [
      `complete -c controller -n __fish_use_subcommand -f -a ${name} -d ${quoted(text)}`,
      ...inner.map(
        (subcommand) =>
          `complete -c controller -n '__controller_begins ${name}' -f -a ${subcommand.name} -d ${quoted(subcommand.text)}`,
      ),
      ...options.map(({ name: long, short, text: about, takesValue }) =>
        [
          `complete -c controller -n '__fish_seen_subcommand_from ${name}' -l ${long.slice(2)}`,
          ...(short === undefined ? [] : [`-s ${short.slice(1)}`]),
          ...(takesValue ? ['-r'] : []),
          ...(FACT_OPTIONS.includes(long) ? ["-f -a '(__controller_expression)'"] : []),
          `-d ${quoted(about)}`,
        ].join(' '),
      ),
    ]);
    return [`set -g __controller_facts ${facts.join(' ')}`, body, ...lines, ''].join('\n');
  },
};

/** Options whose values are fact paths or query expressions. */
const FACT_OPTIONS = ['--limit', '--select', '--group-by', '--sort'];

const namesOf = (words: readonly Word[]): readonly string[] => words.map(({ name }) => name);

/**
 * Quotes text for zsh and fish. Only the closing quote is special inside single quotes, so apostrophes are replaced.
 */
const quoted = (text: string): string => `'${text.replaceAll("'", '’')}'`;
