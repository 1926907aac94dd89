import type { Command } from 'commander';
import type { Client } from './client/client.ts';
import type { Context } from './context.ts';
import { EXIT } from './exit.ts';
import { openClient } from './open.ts';
import { reportUndecided } from './query/report-undecided.ts';
import { screen, watch } from './query/watch.ts';

/** What a command lists, and how it is shown. */
export interface Listing<Answer, Options> {
  readonly ask: (client: Client, options: Options, words: readonly string[]) => Promise<Answer>;
  /** What `--json` prints. */
  readonly document: (answer: Answer) => { readonly schema: string };
  readonly text: (answer: Answer) => string;
  /** The expression that chooses the listed hosts. Hosts for which it cannot be decided are reported. */
  readonly where?: (options: Options, words: readonly string[]) => string | undefined;
  /** The exit status, where the answer has a say in it. */
  readonly exitCode?: (answer: Answer) => number;
}

interface ListOptions {
  readonly json?: boolean;
  readonly watch?: boolean;
}

/** Makes a command one that lists something: with `--json` as a document, with `--watch` again whenever it changes. */
export const listing = <Answer, Options extends object = object>(
  command: Command,
  context: Context,
  { ask, document, text, where, exitCode }: Listing<Answer, Options>,
): Command =>
  command
    // Options behind a word such as `show` are that command's own.
    .enablePositionalOptions()
    .option('--json', 'print one JSON document')
    .option('--watch', 'print it again whenever it changes')
    .action(async () => {
      const options = command.opts<Options & ListOptions>();
      const client = openClient(context);
      const show = (answer: Answer) => (options.json === true ? `${JSON.stringify(document(answer))}\n` : text(answer));
      const again = async () => show(await ask(client, options, command.args));
      const expression = where?.(options, command.args);
      const isUndecided = expression !== undefined && (await reportUndecided(client, context, expression));
      if (options.watch === true) await watch(again, screen(context, options.json !== true));
      const answer = await ask(client, options, command.args);
      context.stdout.write(show(answer));
      const code = (exitCode?.(answer) ?? EXIT.fine) | (isUndecided ? EXIT.hostUnreachable : 0);
      if (code !== EXIT.fine) process.exitCode = code;
    });
