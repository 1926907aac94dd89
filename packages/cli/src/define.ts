import type { Command } from 'commander';
import type { Context } from './context.ts';

/** Adds a command's arguments, options and action to its `commander` command. */
export type Define = (command: Command, context: Context) => void;

/** An entry in the command table. */
export interface Listed {
  readonly name: string;
  /** A released name that still works, but is not documented. */
  readonly alias?: string;
  /** Heading under which `--help` lists the command. */
  readonly group: string;
  readonly summary: string;
  /** Loads the implementation. Called only when the command is invoked. */
  readonly load: () => Promise<{ readonly define: Define }>;
}
