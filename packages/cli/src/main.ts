import { controllerVersion } from '@rolecall/controller/release';
import { Command, CommanderError } from 'commander';
import { findCommandName } from './command-name.ts';
import { commands } from './commands.ts';
import type { Context, GlobalOptions } from './context.ts';
import { DiagnosticLog } from './diagnostic-log.ts';
import { EVERYDAY_HELP } from './everyday-help.ts';
import { EXIT } from './exit.ts';
import { invocationOf, rememberInvocation } from './hints/pasteable.ts';
import { aliasCommand, aliasOption } from './options/aliases.ts';
import { failOnWarningOption } from './options/fail-on-warning.ts';
import { lap } from './stopwatch.ts';
import { report } from './warn.ts';

/** Runs the CLI and sets the process's exit code. Never throws. */
export async function main(rawArgv: readonly string[]): Promise<void> {
  process.stdout.on('error', onStdoutError);
  process.stderr.on('error', onStderrError);
  const program = describeProgram();
  program.description(`${program.description()}\n\n${EVERYDAY_HELP}`);
  const argv = rewriteHelpCommand(rawArgv);
  const context = contextOf(program);
  try {
    await using opened = new AsyncDisposableStack();
    program.hook('preAction', async (_, command) => {
      lap('start-up');
      rememberInvocation(invocationOf(program, command));
      const { diff, verbose, failOnWarning } = command.optsWithGlobals();
      context.diagnostics.showsAll = diff === true || verbose === true;
      context.diagnostics.isStrict = failOnWarning === true;
      if (program.opts<GlobalOptions>().standalone !== true) return;
      const { selectStandalone } = await import('./standalone/controller.ts');
      await selectStandalone(context, program, command, opened);
    });
    const arg = findCommandName(argv);
    const called = commands.find(({ name, alias = name }) => name === arg || alias === arg);
    for (const listed of commands) {
      const command = program.command(listed.name).summary(listed.summary).description(listed.summary);
      command.helpGroup(listed.group);
      if (listed !== called) continue;
      const { define } = await listed.load();
      define(arg === listed.name ? command : aliasCommand(program, `${arg}`).description(listed.summary), context);
    }
    // Commander would accept an unknown command if --help followed it.
    const isMistyped = arg !== undefined && called === undefined;
    if (argv.some(hasOneDash)) (await import('./usage-error.ts')).refuseOneDash(program, arg, argv);
    await program.parseAsync(isMistyped ? [arg] : [...argv], { from: 'user' });
    await failOnWarnings(context);
  } catch (error) {
    if (error instanceof CommanderError) {
      process.exitCode = error.exitCode === 0 ? EXIT.success : EXIT.refused;
      if (!error.message.startsWith('error:')) return;
      const { usageText } = await import('./usage-error.ts');
      process.stderr.write(usageText(error, program, findCommandName(argv)));
    } else {
      // A compiler warning may explain the error.
      if (context.diagnostics.release().length > 0) report(context);
      await printError(error, program.opts<GlobalOptions>().debug === true);
      const code = (error as { readonly code?: string } | undefined)?.code;
      if (code !== undefined) context.errorCodes.add(code);
      process.exitCode = code === 'undecided_hosts' ? EXIT.hostUnreachable : EXIT.refused;
    }
  }
  // Only on a terminal, because scripts may take the last line of stderr for the error.
  if (context.errorCodes.size > 0 && process.stderr.isTTY)
    await (await import('./manual-links.ts')).printManualLinks(context.errorCodes, context);
}

/** Imported on demand, because it loads the table of errors. */
const printError = async (error: unknown, debug: boolean): Promise<void> =>
  (await import('./print-error.ts')).printError(error, debug);

/** Ends a command that met a warning with `--fail-on-warning`. An exit code that reports a failure stays. */
async function failOnWarnings(context: Required<Context>): Promise<void> {
  const failure = context.diagnostics.failure('nothing was stopped or undone');
  const code = Number(process.exitCode ?? EXIT.success);
  if (failure === undefined || code === EXIT.refused || code === EXIT.interrupted) return;
  report(context);
  await printError(failure, false);
  if (code < EXIT.hostFailed) process.exitCode = EXIT.refused;
}

/** Exits if stdout fails. EPIPE is not reported: it only means that the reader, such as `head`, has had enough. */
function onStdoutError(error: NodeJS.ErrnoException): never {
  if (error.code === 'EPIPE') process.exit(EXIT.interrupted);
  process.stderr.write(`error: the output is incomplete, because it could not be written: ${error.message}\n`);
  process.exit(EXIT.refused);
}

/** A command or a server continues without its messages if their reader has gone, or their disk is full. */
function onStderrError(error: NodeJS.ErrnoException): void {
  if (!['EPIPE', 'ENOSPC', 'EDQUOT'].includes(error.code ?? '')) throw error;
}

/** Creates the root command with the global options, but no subcommands. */
export function describeProgram(): Command {
  const program = new Command('controller')
    .description('Configure and maintain a fleet of machines from one TypeScript file.')
    .option('--controller <url|socket>', 'controller address, or several URLs with commas (or ROLECALL_CONTROLLER)')
    .option('--context <name>', 'a controller saved with login (or ROLECALL_CONTEXT)')
    .option('--data <directory>', "the controller's data directory on this machine (or ROLECALL_DATA)")
    .option('--token-file <file>', 'operator token file, for a remote controller (or ROLECALL_TOKEN_FILE)')
    .option('--ca <file>', "file with the controller's CA certificate (or ROLECALL_CA_FILE)")
    .option('--standalone', 'use the state of runs with --ssh or --local, without contacting hosts')
    .addOption(failOnWarningOption())
    .option('--debug', 'print stack traces for errors')
    .version(controllerVersion(), '-V, --version', 'print the version')
    .addHelpText(
      'after',
      '\nRun "controller help COMMAND" to see the options for a command.\n"rolecall" is another name for "controller".',
    )
    .enablePositionalOptions()
    .helpCommand(false)
    .configureOutput({ outputError: () => {} })
    .exitOverride();
  return aliasOption(program, '--token', '--token-file');
}

/** Rewrites `help`, `help plan` and `help runs show` to the equivalent `--help` form. */
function rewriteHelpCommand(rawArgv: readonly string[]): readonly string[] {
  if (findCommandName(rawArgv) !== 'help') return rawArgv;
  const at = rawArgv.indexOf('help');
  return [...rawArgv.slice(0, at), ...rawArgv.slice(at + 1), '--help'];
}

/** Detects Terraform-style long options such as `-out`. */
const hasOneDash = (arg: string): boolean => /^-[a-z]{2}/.test(arg);

const contextOf = (program: Command): Required<Context> => ({
  stdout: process.stdout,
  stderr: process.stderr,
  environment: process.env,
  errorCodes: new Set(),
  diagnostics: new DiagnosticLog(),
  get options() {
    return program.opts<GlobalOptions>();
  },
});
