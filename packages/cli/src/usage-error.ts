import { ControllerError } from '@rolecall/protocol/controller-error';
import { nearestFirst } from '@rolecall/protocol/nearest';
import type { Command, CommanderError } from 'commander';
import { documentedCommands } from './options/aliases.ts';
import { familiarOption } from './options/familiar-options.ts';

/** Formats a usage error with a suggested fix. `name` is the command that was invoked. */
export function usageText({ message, code }: CommanderError, program: Command, name: string | undefined): string {
  const lines = (code === 'commander.excessArguments' && unknownSubcommand(program, name)) || withFamiliarHint(message);
  return `${lines.join('\n')}\n(add --help for usage)\n`;
}

/**
 * If an unknown option belongs to another tool, replaces Commander's spelling suggestion with a hint about our
 * equivalent.
 */
function withFamiliarHint(message: string): readonly string[] {
  const [firstLine = ''] = message.split('\n');
  const option = optionName(/^error: unknown option '([^']+)'$/.exec(firstLine)?.[1] ?? '');
  // For combined short options such as -bK, use the first one.
  const hint = familiarOption(option) ?? (/^-\w+$/.test(option) ? familiarOption(option.slice(0, 2)) : undefined);
  return hint === undefined ? [message] : [firstLine, `  ${hint}`];
}

/** Reports an excess argument as an unknown subcommand if the command has subcommands and takes no arguments. */
function unknownSubcommand(program: Command, name: string | undefined): readonly string[] | undefined {
  const called = program.commands.find((command) => command.name() === name);
  if (called === undefined || called.commands.length === 0 || called.registeredArguments.length > 0) return undefined;
  const [arg = ''] = called.args;
  // The excess argument belongs to a subcommand that exists.
  if (called.commands.some((command) => [command.name(), ...command.aliases()].includes(arg))) return undefined;
  const subcommands = documentedCommands(called).map((command) => command.name());
  return [
    `error: unknown command '${name} ${arg}'`,
    `  available commands: ${nearestFirst(subcommands, arg).join(', ')}`,
  ];
}

/** Strips the value from an option such as `--forks=10`. */
const optionName = (arg: string): string => arg.replace(/=.*$/s, '');

/**
 * Rejects Terraform-style long options with a single dash. They would be misread as short options: `-out=FILE` as `-o
 * ut=FILE`.
 * @throws ControllerError `usage`
 */
export function refuseOneDash(program: Command, name: string | undefined, argv: readonly string[]): void {
  // The arguments of these commands belong to another program.
  if (name === 'run' || name === 'ansible' || name === 'ansible-playbook') return;
  const called = program.commands.find((command) => command.name() === name);
  const known = [program, ...(called === undefined ? [] : [called, ...called.commands])].flatMap(({ options }) =>
    options.map(({ long }) => long),
  );
  const end = argv.indexOf('--');
  for (const arg of end === -1 ? argv : argv.slice(0, end)) {
    const option = optionName(arg);
    if (!/^-[a-z][a-z-]+$/.test(option)) continue;
    const hint = known.includes(`-${option}`) ? `did you mean -${option}?` : familiarOption(option);
    if (hint !== undefined) throw new ControllerError('usage', `unknown option '${option}'`, { hint });
  }
}
