import { findCommandName } from '../command-name.ts';

/**
 * Commands that run from a cached bundle. Loading their modules individually would take a large share of a no-op run.
 */
const COMPILED: readonly string[] = ['plan', 'apply'];
/** Options that bypass the cache: stack traces must refer to source files, and help must not write to the cache. A temporary controller is not part of the bundle. */
const FROM_SOURCES: readonly string[] = ['--debug', '--help', '-h', '--ssh', '--local', '--standalone'];

/** Runs the CLI, from the compiled cache if that is faster and from source otherwise. */
export async function launch(argv: readonly string[]): Promise<void> {
  const command = findCommandName(argv) ?? '';
  const isCompiled = COMPILED.includes(command) && !argv.some((arg) => FROM_SOURCES.includes(arg));
  const compiled = isCompiled ? await (await import('./compiled.ts')).loadCompiled(command) : undefined;
  const { main } = compiled ?? (await import('../main.ts'));
  await main(argv);
  // A command that failed early has compiled too little to be worth caching.
  if (process.exitCode === 0) compiled?.keepBytecode();
}
