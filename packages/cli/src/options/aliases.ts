// Options and subcommands that were renamed keep their released names as undocumented aliases.
import { type Command, Option } from 'commander';

const aliasCommands = new WeakSet<Command>();

/**
 * Adds a hidden alias for an option, with the same parser, choices and conflicts. Using both names is a usage error.
 *
 * @example
 *   aliasOption(command, '--why', '--reason')
 */
export function aliasOption(command: Command, alias: string, target: string): Command {
  const option = command.options.find(({ long }) => long === target);
  if (option === undefined) throw new Error(`the command ${command.name()} has no option ${target}.`);
  const hidden = new Option(option.required ? `${alias} <value>` : alias).hideHelp();
  hidden.attributeName = () => option.attributeName();
  if (option.argChoices !== undefined) hidden.choices(option.argChoices);
  else if (option.parseArg !== undefined) hidden.argParser(option.parseArg);
  const given = new Set<Option>();
  for (const spelling of [option, hidden]) {
    command.on(`option:${spelling.name()}`, () => {
      if (given.add(spelling).size > 1)
        command.error(`error: ${alias} is another name for ${target}; use only ${target}`);
    });
  }
  return command.addOption(hidden);
}

/** Adds a hidden command, for the caller to define like the documented one. Commander's aliases appear in the help. */
export function aliasCommand(parent: Command, alias: string): Command {
  const hidden = parent.command(alias, { hidden: true });
  aliasCommands.add(hidden);
  return hidden;
}

/** Returns a new subcommand and its hidden alias. */
export const commandWithAlias = (parent: Command, name: string, alias: string): readonly Command[] => [
  parent.command(name),
  aliasCommand(parent, alias),
];

/** Returns a command's subcommands, without aliases. */
export const documentedCommands = (command: Command): readonly Command[] =>
  command.commands.filter((subcommand) => !aliasCommands.has(subcommand));

/** Returns a command's options, without aliases. */
export const documentedOptions = (command: Command): readonly Option[] =>
  command.options.filter(({ hidden }) => !hidden);
