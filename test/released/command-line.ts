import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import type { Entry } from './listing.ts';

/** The CLI's source directory, today and in the first release. */
const DIRECTORIES = ['packages/cli/src', 'packages/controller/src/cli'];

function entriesOf(command: Command, path: string): readonly Entry[] {
  const owner = `command ${path}`;
  const options = command.options.flatMap(({ short, long, required, optional, argChoices = [] }) => [
    ...[short ?? [], long ?? []].flat().map((flag) => (required || optional ? `${flag}=` : flag)),
    ...argChoices.map((choice) => `${long}=${choice}`),
  ]);
  const names = command.commands.flatMap((subcommand) => [subcommand.name(), ...subcommand.aliases()]);
  const positions = command.registeredArguments.map((_, i) => `$${i + 1}`);
  return [
    ...[...names, ...positions, ...options].map((name): Entry => [owner, name]),
    ...command.commands.flatMap((subcommand) => entriesOf(subcommand, `${path} ${subcommand.name()}`)),
  ];
}

/** Lists every command with its subcommands, positional arguments (`$1`), flags (`--limit=` takes a value) and choices. */
export async function commandLineEntries(root: string): Promise<readonly Entry[]> {
  const directory = DIRECTORIES.map((name) => join(root, name)).find((path) => existsSync(join(path, 'main.ts')));
  if (directory === undefined) throw new Error(`${root} has no CLI in ${DIRECTORIES.join(' or ')}.`);
  const main: typeof import('../../packages/cli/src/main.ts') = await import(join(directory, 'main.ts'));
  const list: typeof import('../../packages/cli/src/commands.ts') = await import(join(directory, 'commands.ts'));
  const program = main.describeProgram();
  const context = { stdout: process.stdout, stderr: process.stderr, environment: {}, options: {} };
  for (const { name, alias = [], load } of list.commands)
    for (const spelling of [name, alias].flat()) (await load()).define(program.command(spelling), context);
  return entriesOf(program, 'controller');
}
