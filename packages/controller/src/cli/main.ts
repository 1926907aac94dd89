import { Command, CommanderError } from 'commander';
import { releaseHere } from '../release.ts';
import { commandAmong } from './command-among.ts';
import { commands } from './commands.ts';
import type { Context, GlobalOptions } from './context.ts';
import { EXIT } from './exit.ts';
import { printError } from './print-error.ts';

/** Runs one command line and sets the process's exit status. Never throws. */
export async function main(typed: readonly string[]): Promise<void> {
  process.stdout.on('error', leaveWithReader);
  process.stderr.on('error', goOnUnread);
  const program = describeProgram();
  const argv = asOptions(typed);
  try {
    const word = commandAmong(argv);
    const called = commands.find(({ name }) => name === word);
    for (const listed of commands) {
      const command = program.command(listed.name).summary(listed.summary).description(listed.summary);
      command.helpGroup(listed.group);
      if (listed === called) (await listed.load()).define(command, contextOf(program));
    }
    // With --help behind it, a command that does not exist would pass for one that does.
    const isMistyped = word !== undefined && called === undefined;
    if (argv.some(hasOneDash)) (await import('./usage-error.ts')).refuseOneDash(program, word, argv);
    await program.parseAsync(isMistyped ? [word] : [...argv], { from: 'user' });
  } catch (error) {
    if (error instanceof CommanderError) {
      process.exitCode = error.exitCode === 0 ? EXIT.fine : EXIT.refused;
      if (!error.message.startsWith('error:')) return;
      const { usageText } = await import('./usage-error.ts');
      process.stderr.write(usageText(error, program, commandAmong(argv)));
    } else {
      printError(error, program.opts<GlobalOptions>().debug === true);
      const isUndecided = (error as { readonly code?: string } | undefined)?.code === 'undecided_hosts';
      process.exitCode = isUndecided ? EXIT.hostUnreachable : EXIT.refused;
    }
  }
}

/** Who reads has seen enough, as `head` has after ten lines. */
function leaveWithReader(error: NodeJS.ErrnoException): never {
  if (error.code === 'EPIPE') process.exit(EXIT.interrupted);
  process.stderr.write(`error: the output is incomplete, because it could not be written: ${error.message}\n`);
  process.exit(EXIT.refused);
}

/** Nobody reads messages any longer: what goes on does so without them. */
function goOnUnread(error: NodeJS.ErrnoException): void {
  if (error.code !== 'EPIPE') throw error;
}

/** The program without its commands. */
export function describeProgram(): Command {
  return new Command('controller')
    .description('Brings a fleet of machines to the state that one TypeScript file describes, and keeps it there.')
    .option('--controller <url|socket>', 'where the controller is (or ROLECALL_CONTROLLER)')
    .option('--data <folder>', "the controller's data folder on this machine (or ROLECALL_DATA)")
    .option('--token <file>', "file with an operator's token, for a controller elsewhere (or ROLECALL_TOKEN_FILE)")
    .option('--ca <file>', "file with the controller's CA certificate (or ROLECALL_CA_FILE)")
    .option('--debug', 'print the stack of an error')
    .version(releaseHere(), '-V, --version', 'print the release')
    .addHelpText('after', '\ncontroller help COMMAND tells the options of one.')
    .enablePositionalOptions()
    .helpCommand(false)
    .configureOutput({ outputError: () => {} })
    .exitOverride();
}

/** `help`, `help plan` and `help runs show` as the options that say the same. */
function asOptions(typed: readonly string[]): readonly string[] {
  if (commandAmong(typed) !== 'help') return typed;
  const at = typed.indexOf('help');
  return [...typed.slice(0, at), ...typed.slice(at + 1), '--help'];
}

/** As Terraform writes its options. */
const hasOneDash = (word: string): boolean => /^-[a-z]{2}/.test(word);

const contextOf = (program: Command): Context => ({
  stdout: process.stdout,
  stderr: process.stderr,
  environment: process.env,
  get options() {
    return program.opts<GlobalOptions>();
  },
});
