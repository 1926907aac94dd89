// Options and subcommands that were renamed keep their released names as undocumented aliases.
import { type Command, Option } from 'commander';

const aliasCommands = new WeakSet<Command>();

/**
 * Adds a hidden alias for an option that takes a value. The value goes through the option's own parser and choices.
 *
 * @example
 *   aliasOption(command, '--why', '--reason')
 */
export function aliasOption(command: Command, alias: string, target: string): Command {
  const option = command.options.find(({ long }) => long === target);
  if (option === undefined) throw new Error(`the command ${command.name()} has no option ${target}.`);
  const hidden = new Option(`${alias} <value>`).hideHelp();
  if (option.argChoices !== undefined) hidden.choices(option.argChoices);
  else if (option.parseArg !== undefined) hidden.argParser(option.parseArg);
  return command.addOption(hidden).on(`option:${hidden.name()}`, () => {
    command.setOptionValueWithSource(option.attributeName(), command.getOptionValue(hidden.attributeName()), 'cli');
  });
}

/**
 * Returns a new subcommand and its hidden alias, for the caller to define alike. Commander's own aliases would appear
 * in the help.
 */
export function commandWithAlias(parent: Command, name: string, alias: string): readonly Command[] {
  const documented = parent.command(name);
  const hidden = parent.command(alias, { hidden: true });
  aliasCommands.add(hidden);
  return [documented, hidden];
}

/** Returns a command's subcommands, without aliases. */
export const documentedCommands = (command: Command): readonly Command[] =>
  command.commands.filter((subcommand) => !aliasCommands.has(subcommand));

/** Returns a command's options, without aliases. */
export const documentedOptions = (command: Command): readonly Option[] =>
  command.options.filter(({ hidden }) => !hidden);
