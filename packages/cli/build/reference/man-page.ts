import type { Argument, Command, Option } from 'commander';
import { commands } from '../../src/commands.ts';
import type { Context } from '../../src/context.ts';
import { describeProgram } from '../../src/main.ts';
import { documentedCommands, documentedOptions } from '../../src/options/aliases.ts';

const CONTEXT: Context = { stdout: process.stdout, stderr: process.stderr, environment: {}, options: {} };

/** Generates the `controller.1` man page, which has the same content as the command reference. */
export async function manPage(): Promise<string> {
  const program = describeProgram();
  const parts: string[] = [];
  let group = '';
  for (const listed of commands) {
    const command = program.command(listed.name).description(listed.summary);
    (await listed.load()).define(command, CONTEXT);
    if (listed.group !== group) parts.push(`.SS ${quoted(listed.group.replace(/:$/, ''))}`);
    group = listed.group;
    parts.push(...[command, ...documentedCommands(command)].map(commandPart));
  }
  return `.\\" Generated from the command definitions by npm run generate.
.TH CONTROLLER 1 "" "Rolecall" "User Commands"
.SH NAME
controller, rolecall \\- bring a fleet of machines to the state that one TypeScript file describes
.SH SYNOPSIS
.B controller
.RI [ options ]
.I command
.RI [ arguments ]
.br
.B rolecall
.RI [ options ]
.I command
.RI [ arguments ]
.SH DESCRIPTION
${escapeRoff(program.description())}
.B controller help
.I command
shows the options for a command.
.B rolecall
is another name for the same program.
.SH OPTIONS
${documentedOptions(program).map(optionPart).join('\n')}
.SH COMMANDS
${parts.join('\n')}
.SH EXIT STATUS
${STATUS.map(([status, text]) => `.TP\n.B ${status}\n${escapeRoff(text)}`).join('\n')}
.SH EXAMPLES
${EXAMPLES.map(([line, text]) => `.TP\n.B ${escapeRoff(line)}\n${escapeRoff(text)}`).join('\n')}
`;
}

const STATUS = [
  ['0', 'Success. A plan or apply succeeded on every host.'],
  ['1', 'The command line or the site is invalid, or the command failed.'],
  ['2', 'drift or doctor found differences. With --detailed-exitcode, 2 is added to the status if there are changes.'],
  ['4', 'A host failed, or its drift is unknown.'],
  ['8', 'A host was unreachable. The status is 12 if another host also failed.'],
  ['130', 'Interrupted. A run that has already started continues.'],
] as const;

const EXAMPLES = [
  ['controller plan mysite', 'Show what would change.'],
  ["controller apply mysite --limit 'web*:!web-3' --tags nginx", 'Apply one role to selected hosts.'],
  ['controller run tier=web -- systemctl status nginx', 'Run a command on all hosts with a label.'],
] as const;

/** Formats a command, with its arguments and options indented below its name. */
function commandPart(command: Command): string {
  const names = [command.name()];
  for (let ancestor = command.parent; ancestor?.parent; ancestor = ancestor.parent) names.unshift(ancestor.name());
  const args = command.registeredArguments.map((arg) => (arg.required ? `<${arg.name()}>` : `[${arg.name()}]`));
  const details = [
    ...command.registeredArguments.filter(({ description }) => description !== '').map(argumentPart),
    ...documentedOptions(command).map(optionPart),
  ];
  const inner = details.length === 0 ? [] : ['.RS', ...details, '.RE'];
  return ['.TP', `.B ${escapeRoff([...names, ...args].join(' '))}`, escapeRoff(command.description()), ...inner].join(
    '\n',
  );
}

const argumentPart = (argument: Argument): string =>
  `.TP\n.I ${escapeRoff(argument.name())}\n${escapeRoff(argument.description)}`;

function optionPart({ flags, description, defaultValue }: Option): string {
  const hasDefault = typeof defaultValue === 'string' && defaultValue !== '';
  return `.TP\n.B ${escapeRoff(flags)}\n${escapeRoff(description)}${hasDefault ? ` (default: ${escapeRoff(defaultValue)})` : ''}`;
}

/** Escapes text so that roff does not interpret any of it as a request or an escape sequence. */
const escapeRoff = (text: string): string =>
  text
    .replaceAll('\\', '\\e')
    .replaceAll('-', '\\-')
    .replaceAll('…', '...')
    .replaceAll('’', '\\(cq')
    .replaceAll("'", '\\(aq')
    .replaceAll('`', '\\(ga')
    .replaceAll('~', '\\(ti')
    .replaceAll('^', '\\(ha')
    .replace(/^\./gm, '\\&.');

const quoted = (text: string): string => `"${escapeRoff(text).replaceAll('"', '\\(dq')}"`;
