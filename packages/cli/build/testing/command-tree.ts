import type { Command } from 'commander';
import { commands } from '../../src/commands.ts';
import { describeProgram } from '../../src/main.ts';

/** Returns the program with all of its commands defined. */
export async function commandTree(): Promise<Command> {
  const program = describeProgram();
  const context = { stdout: process.stdout, stderr: process.stderr, environment: {}, options: {} };
  for (const { name, load } of commands) (await load()).define(program.command(name), context);
  return program;
}
