import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { EXIT } from '../exit.ts';
import { openClient } from '../open.ts';
import { duration } from '../options/duration.ts';
import { parsePastTime } from '../options/parse-time.ts';
import { columnsOf } from '../query/columns.ts';
import type { When } from '../query/find-stored.ts';
import { LIVE_QUESTIONS, liveQuestion } from '../query/live-question.ts';
import { showLive, type WantedLive } from '../query/show-live.ts';
import { showStored } from '../query/show-stored.ts';
import { screen, watch } from '../query/watch.ts';

interface Options {
  readonly select: string;
  readonly groupBy?: string;
  readonly sort?: string;
  readonly count?: true;
  readonly csv?: true;
  readonly json?: true;
  readonly watch?: true;
  readonly live?: readonly string[];
  readonly where?: string;
  readonly absent?: true;
  readonly password?: string;
  readonly timeout?: string;
  readonly at?: string;
  readonly changedSince?: string;
}

const EXAMPLES = `
Examples:
  controller query 'mem.total < 8GiB'                     # find hosts by a fact
  controller query 'label.tier = web' --select mem.total  # show a fact
  controller query '*' --group-by os.version              # count by OS version
  controller query '*' --live processes nginx             # find a running program`;

/** `controller query EXPRESSION`: queries the fleet's stored facts or, with `--live`, the hosts themselves. */
export const define: Define = (command, context) => {
  command
    .argument('<expression>', 'for example "mem.total < 8GiB and package.openssl < 3.0.15"')
    .option('-s, --select <paths>', 'facts to show, separated by commas; NAME=PATH renames one', '')
    .option('-g, --group-by <path>', 'count the hosts with each value')
    .option('--sort <path>', 'sort by a fact, in ascending order')
    .option('--count', 'print only the number of hosts')
    .option(
      '--changed-since <time>',
      'only hosts where a fact in the query changed since this time, for example 2d or 2026-12-20',
    )
    .option('--at <time>', 'evaluate the query at a past time')
    .option('--watch', 'print the result again whenever it changes')
    .option('--csv', 'output as CSV')
    .option('--json', 'output as JSON; with --live, one line per host')
    .option('--live <query...>', `query the matching hosts directly: ${LIVE_QUESTIONS.join(', ')}`)
    .option('--where <condition>', 'with --live: filter the results, for example "memory > 1GiB"')
    .option('--absent', 'with --live: show hosts with no result, such as those not running a program')
    .option('--password <secret>', 'with --live redis: the name of the secret that holds the password')
    .option('--timeout <duration>', 'with --live: timeout per host (default: 5s)')
    .addHelpText('after', EXAMPLES)
    .action(async (where: string, options: Options) => {
      const query = { ...options, columns: columnsOf(options.select) };
      const when = whenOf(options);
      if (options.live !== undefined) return queryLive(context, where, query, options.live);
      const misplaced = (['where', 'absent', 'password', 'timeout'] as const).find(
        (name) => options[name] !== undefined,
      );
      if (misplaced !== undefined)
        throw new ControllerError('usage', `--${misplaced} requires --live`, {
          hint: 'to filter by stored facts, use the expression',
        });
      // Scripts read one host name per line.
      const showsMentioned = context.stdout.isTTY === true && isHumanReadable(options);
      const ask = () => showStored(openClient(context), where, { ...query, showsMentioned }, when);
      if (options.watch === true) {
        const render = async () => {
          const { text, note } = await ask();
          return isHumanReadable(options) ? `${text}${note}` : text;
        };
        await watch(render, screen(context, isHumanReadable(options)));
      }
      const { text, note, unknown, isIncomplete } = await ask();
      context.stdout.write(text);
      context.stderr.write(note);
      if (unknown > 0 || isIncomplete) process.exitCode = EXIT.hostUnreachable;
    });
};

/** @throws ControllerError `usage` if mutually exclusive options are combined */
function whenOf({ at, changedSince, live, watch: isWatching }: Options): When {
  if (at === undefined && changedSince === undefined) return undefined;
  const name = at === undefined ? '--changed-since' : '--at';
  const other = [live && '--live', at && changedSince && '--changed-since', at && isWatching && '--watch'].find(
    Boolean,
  );
  if (other !== undefined) throw new ControllerError('usage', `${name} cannot be combined with ${other}`);
  return at === undefined ? { changedSince: parsePastTime(changedSince ?? '') } : { at: parsePastTime(at) };
}

async function queryLive(
  context: Context,
  where: string,
  { timeout = '5s', where: condition, ...options }: Options & Pick<WantedLive, 'columns'>,
  typed: readonly string[],
): Promise<void> {
  const query = {
    ...options,
    question: liveQuestion(typed, options.password),
    timeoutMs: parseTimeout(timeout),
    ...(condition === undefined ? {} : { condition }),
  };
  if (options.watch === true) {
    const ask = async () => {
      const chunks: string[] = [];
      const tally = await showLive(openClient(context), where, { ...query, inOrder: true }, (text) =>
        chunks.push(text),
      );
      return `${chunks.join('')}${isHumanReadable(options) ? tally.text : ''}`;
    };
    await watch(ask, screen(context, isHumanReadable(options)));
  }
  const tally = await showLive(openClient(context), where, query, (text) => context.stdout.write(text));
  if (options.json !== true) context.stderr.write(tally.text);
  process.exitCode = tally.exit;
}

function parseTimeout(timeout: string): number {
  const ms = duration(timeout);
  if (ms >= 100 && ms <= 60_000) return ms;
  throw new ControllerError('usage', `--timeout ${timeout} is out of range`, { hint: 'use a value from 100ms to 60s' });
}

const isHumanReadable = ({ json, csv, count }: Pick<Options, 'json' | 'csv' | 'count'>): boolean =>
  json !== true && csv !== true && count !== true;
