import { commandAmong } from '../command-among.ts';

/** Loading their modules one by one would be a large part of a run that changes nothing. */
const COMPILED: readonly string[] = ['plan', 'apply'];
/** A stack must name source files, and help must not write to the cache. */
const FROM_SOURCES: readonly string[] = ['--debug', '--help', '-h'];

/** Runs one command line, from the compiled cache where that is faster, and otherwise from the sources. */
export async function launch(argv: readonly string[]): Promise<void> {
  const command = commandAmong(argv) ?? '';
  const isCompiled = COMPILED.includes(command) && !argv.some((word) => FROM_SOURCES.includes(word));
  const compiled = isCompiled ? await (await import('./compiled.ts')).loadCompiled(command) : undefined;
  const { main } = compiled ?? (await import('../main.ts'));
  await main(argv);
  // A command that failed early has compiled little.
  if (process.exitCode === 0) compiled?.keepBytecode();
}
