import type { InstanceId, RunId, RunRow, StoredEvent } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { criticalPath } from '@rolecall/protocol/critical-path';
import { MAX_STREAM_BYTES } from '@rolecall/protocol/limits';
import { diagnosticsOf } from '@rolecall/protocol/run-diagnostics';
import { RunTimeline } from '@rolecall/protocol/run-timeline';
import { since } from '@rolecall/protocol/since';
import { Option } from 'commander';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { EXIT, exitCodeOf } from '../exit.ts';
import { pasteable } from '../hints/pasteable.ts';
import { listing } from '../list.ts';
import { openClient } from '../open.ts';
import { verboseOption } from '../options/plan-options.ts';
import { overrideWindowOption, type RolloutFlags } from '../options/rollout-options.ts';
import { wholeNumber } from '../options/whole-number.ts';
import { watchRun } from '../runs/watch-run.ts';
import { FrameSplitter } from '../views/carriage-returns.ts';
import { runDocument } from '../views/document.ts';
import { doneText } from '../views/done-text.ts';
import { lineView, silentView } from '../views/live.ts';
import { planText } from '../views/plan-text.ts';
import { printable } from '../views/printable.ts';
import { recapText } from '../views/recap.ts';
import { commandLines, commitLines } from '../views/run-notices.ts';
import { styleFor } from '../views/style.ts';
import { table } from '../views/table.ts';
import { type Timings, timingsText } from '../views/timings-text.ts';
import { logOf } from '../warn.ts';

/** `controller runs`, `runs show [RUN]`, `runs logs RUN [INSTANCE]`, `runs cancel|pause|promote RUN`. */
export const define: Define = (command, context) => {
  listing(command.option('-n, --number <count>', 'number of runs to list', '20'), context, {
    ask: (client, { number }: { readonly number: string }) =>
      client.call('runs.list', { limit: wholeNumber('--number', number, 1_000) }),
    document: (runs) => ({ schema: 'rolecall/runs/1', runs }),
    text: (runs) => table(['RUN', 'KIND', 'SITE', 'BY', 'AGE', 'OUTCOME'], runs.map(asRow)),
  });
  command
    .command('show')
    .argument('[run]', 'run ID (default: the latest run that is not a plan)')
    .description('show what a run did; with --follow, what it is doing')
    .option('-f, --follow', 'follow the run until it finishes')
    .addOption(new Option('--exit-status', "follow the run, and exit with the run's status").implies({ follow: true }))
    .option('-D, --diff', 'show changed lines, and all values')
    .addOption(verboseOption())
    .option('--timings', 'show where the time went: the steps before the run, and its critical path')
    .option('--json', 'output as JSON')
    .action((run: string | undefined, options: ShowOptions) => show(context, run as RunId | undefined, options));
  command
    .command('logs <run> [instance]')
    .description("show the output of a run's commands")
    .option('-f, --follow', 'follow the run until it finishes')
    .action((run: string, instance: string | undefined, options: { readonly follow?: boolean }) =>
      logs(context, run as RunId, (instance ?? null) as InstanceId | null, options.follow === true),
    );
  command
    .command('cancel <run>')
    .description('stop starting new work; cancel again to also stop work in progress')
    .action(async (run: string) => {
      const { cancelling } = await openClient(context).call('runs.cancel', { run: run as RunId });
      context.stdout.write(
        cancelling ? `cancelling ${run}\n` : `${run} has already finished, so nothing was cancelled\n`,
      );
    });
  command
    .command('pause <run>')
    .description('start no more changes until the run is promoted')
    .action(async (run: string) => {
      await openClient(context).call('runs.pause', { run: run as RunId });
      context.stdout.write(pasteable(`paused ${run}; continue with: controller runs promote ${run}\n`));
    });
  overrideWindowOption(command.command('promote <run>'))
    .description('continue a run that is paused, or that is waiting after its canaries')
    .action(async (run: string, { overrideWindow }: RolloutFlags) => {
      const request = { run: run as RunId, ...(overrideWindow !== undefined && { overrideWindow }) };
      const { uses, paused } = await openClient(context).call('runs.promote', request);
      const promoted = `promoted ${run}${uses.length === 0 ? '' : `: ${uses.join(', ')}`}`;
      context.stdout.write(`${overrideWindow === undefined ? promoted : `${run} now ignores windows and freezes`}\n`);
      if (paused)
        context.stdout.write(pasteable(`it is still paused; continue with: controller runs promote ${run}\n`));
    });
};

const asRow = ({ run, mode, kind, site, operator, started, outcome }: RunRow): string[] => [
  ...[run, kind, site, operator, since(started)],
  // A plan does not actually change anything.
  mode === 'plan' && outcome === 'changed' ? 'would change' : (outcome ?? 'running'),
];

interface ShowOptions {
  readonly follow?: boolean;
  readonly exitStatus?: boolean;
  readonly diff?: boolean;
  readonly verbose?: boolean;
  readonly timings?: boolean;
  readonly json?: boolean;
}

/** Number of recent runs to search for one that is not a plan. Large, because scheduled drift checks count as plans. */
const SEARCH_LIMIT = 1_000;

async function lastRun(client: Client): Promise<RunId> {
  const runs = await client.call('runs.list', { limit: SEARCH_LIMIT });
  const last = runs.find(({ mode }) => mode !== 'plan')?.run;
  if (last !== undefined) return last;
  throw new ControllerError('no_run', 'no recent applies', {
    hint: 'to list all runs, including plans, run: controller runs',
  });
}

async function show(context: Context, runId: RunId | undefined, options: ShowOptions): Promise<void> {
  const client = openClient(context);
  const run = runId ?? (await lastRun(client));
  const live = options.follow === true && options.json !== true ? lineView(context.stderr, options) : silentView();
  if (options.follow !== true) {
    for await (const event of client.stream('runs.events', { run, after: 0, follow: false })) live.see(event);
  }
  const view = options.follow === true ? await watchRun(client, run, live, context.stderr) : live.end();
  const timings = options.timings === true ? await timingsOf(client, run) : undefined;
  const style = styleFor(context.stdout);
  const log = logOf(context);
  log.add(diagnosticsOf(view));
  if (options.json !== true)
    for (const line of [...commandLines(view), ...commitLines(view)]) context.stdout.write(`${line}\n`);
  if (options.json === true) context.stdout.write(`${JSON.stringify({ ...runDocument(view), timings })}\n`);
  else if (timings !== undefined) context.stdout.write(`${timingsText(timings)}${outcomeLine(view.finished?.outcome)}`);
  else if (view.created?.mode === 'plan')
    context.stdout.write(planText(view, { style, diff: true }, log.takeUnshown()));
  else
    context.stdout.write(
      `${doneText(view, { style, diff: options.diff === true, verbose: options.verbose === true })}${recapText(view, style, undefined, log.takeUnshown())}`,
    );
  if (options.exitStatus === true) process.exitCode = exitCodeOf(view, false);
}

async function timingsOf(client: Client, run: RunId): Promise<Timings> {
  const events: StoredEvent[] = [];
  for await (const event of client.stream('runs.events', { run, after: 0, follow: false })) events.push(event);
  const first = events[0]?.body;
  const commandSteps = first?.event === 'created' ? first.commandSteps : undefined;
  return { ...criticalPath(new RunTimeline(events)), commandSteps };
}

const outcomeLine = (outcome: string | undefined): string =>
  outcome === undefined ? 'The run is still in progress. Times end at its latest event.\n' : `Outcome: ${outcome}\n`;

async function logs(context: Context, run: RunId, instance: InstanceId | null, follow: boolean): Promise<void> {
  let last = '';
  const frames = new FrameSplitter();
  const truncated = new Set<string>();
  for await (const chunk of openClient(context).stream('runs.logs', { run, instance, follow })) {
    if (chunk.of !== last) context.stdout.write(`── ${chunk.of}\n`);
    last = chunk.of;
    const bytes = Buffer.from(chunk.bytes, 'base64');
    context.stdout.write(printable(frames.split(bytes.toString('utf8'))));
    if (chunk.offset + bytes.length >= MAX_STREAM_BYTES) truncated.add(chunk.of);
  }
  if (last === '')
    context.stderr.write(
      pasteable(`No command output is stored for ${instance ?? 'this run'}. See: controller runs show ${run}\n`),
    );
  for (const of of truncated) context.stderr.write(`The output of ${of} was truncated at 64 MiB.\n`);
  if (truncated.size > 0) process.exitCode = EXIT.hostFailed;
}
