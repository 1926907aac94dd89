import type { Diagnostic } from '@rolecall/protocol/run-diagnostics';
import type { Command } from 'commander';
import type { Client } from './client/client.ts';
import type { Context } from './context.ts';
import { EXIT } from './exit.ts';
import { openClient } from './open.ts';
import { reportUndecided } from './query/report-undecided.ts';
import { screen, watch } from './query/watch.ts';
import { logOf } from './warn.ts';

/** Defines how a list command fetches and formats its data. */
export interface Listing<Answer, Options> {
  readonly ask: (client: Client, options: Options, words: readonly string[]) => Promise<Answer>;
  /** Builds the document that `--json` prints. */
  readonly document: (answer: Answer) => { readonly schema: string };
  readonly text: (answer: Answer) => string;
  /** Returns the expression that selects the listed hosts. Hosts for which it cannot be evaluated are reported. */
  readonly where?: (options: Options, words: readonly string[]) => string | undefined;
  /** Returns the warnings that `text` shows. They are added to the JSON document, and `--fail-on-warning` counts them. */
  readonly diagnostics?: (answer: Answer) => readonly Diagnostic[];
  /** Derives the exit code from the result. */
  readonly exitCode?: (answer: Answer) => number;
}

interface ListOptions {
  readonly json?: boolean;
  readonly watch?: boolean;
}

/** Turns a command into a list command, with `--json` and `--watch` support. */
export const listing = <Answer, Options extends object = object>(
  command: Command,
  context: Context,
  { ask, document, text, where, diagnostics, exitCode }: Listing<Answer, Options>,
): Command =>
  command
    // Options after a subcommand such as `show` belong to that subcommand.
    .enablePositionalOptions()
    .option('--json', 'output as JSON')
    .option('--watch', 'print the list again whenever it changes')
    .action(async () => {
      const options = command.opts<Options & ListOptions>();
      const client = openClient(context);
      const show = (result: Answer) =>
        options.json === true
          ? `${JSON.stringify({ ...document(result), diagnostics: diagnostics?.(result) })}\n`
          : text(result);
      const render = async () => show(await ask(client, options, command.args));
      const expression = where?.(options, command.args);
      const isUndecided = expression !== undefined && (await reportUndecided(client, context, expression));
      if (options.watch === true) await watch(render, screen(context, options.json !== true));
      const result = await ask(client, options, command.args);
      context.stdout.write(show(result));
      logOf(context).addShown(diagnostics?.(result) ?? []);
      const code = (exitCode?.(result) ?? EXIT.success) | (isUndecided ? EXIT.hostUnreachable : 0);
      if (code !== EXIT.success) process.exitCode = code;
    });
