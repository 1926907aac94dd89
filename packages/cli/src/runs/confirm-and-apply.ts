import type { RunId } from '@rolecall/protocol';
import { CONTROLLER_BACKUP_CHANGE } from '@rolecall/protocol/backups/settings';
import { diagnosticsOf } from '@rolecall/protocol/run-diagnostics';
import type { RunView } from '@rolecall/protocol/run-view';
import type { Client } from '../client/client.ts';
import { confirm } from '../confirm.ts';
import type { Context } from '../context.ts';
import { EXIT, exitCode, exitCodeOf } from '../exit.ts';
import type { ApplyOptions } from '../options/plan-options.ts';
import { runDocument } from '../views/document.ts';
import { doneText } from '../views/done-text.ts';
import { failedPlanText } from '../views/failed-plan-text.ts';
import { eventView, type LiveView, lineView, terminalView } from '../views/live.ts';
import { recapText } from '../views/recap.ts';
import { styleFor } from '../views/style.ts';
import { logOf, report, stopOnWarnings } from '../warn.ts';
import { recordErrorCodes } from './error-codes.ts';
import { logPlan } from './plan-diagnostics.ts';
import type { MadePlan } from './plan-run.ts';
import { printPlan } from './print-plan.ts';
import { startApply } from './start-apply.ts';
import { watchRun } from './watch-run.ts';

/** Options for applying a plan. */
export interface ConfirmAndApplyOptions extends ApplyOptions {
  readonly detach?: boolean;
  /** The confirmation prompt. */
  readonly question: string;
  /** Starts the apply. Defaults to calling `runs.start`. */
  readonly begin?: () => Promise<{ readonly run: RunId }>;
  /** Path of the site file, as the user typed it. */
  readonly site?: string | undefined;
}

export interface ConfirmAndApplyResult {
  readonly code: number;
  readonly view?: RunView;
}

/** Prints a plan, asks for confirmation, and applies it. */
export async function confirmAndApply(
  client: Client,
  context: Context,
  planned: MadePlan,
  options: ConfirmAndApplyOptions,
): Promise<ConfirmAndApplyResult> {
  const { view } = planned;
  const detailed = options.detailedExitcode === true;
  await logPlan(client, context, planned);
  if (options.check === true) {
    recordErrorCodes(view, context);
    printPlan(view, context, options);
    return { code: exitCodeOf(view, detailed) };
  }
  if (view.finished?.outcome === 'failed') {
    if (options.json === true) printPlan(view, context, options);
    recordErrorCodes(view, context);
    report(context);
    context.stderr.write(failedPlanText(view, styleFor(context.stderr)));
    return { code: exitCodeOf(view, detailed) };
  }
  const changes =
    view.finished?.outcome === 'changed' ||
    [...view.instances.values()].some(({ planned }) => planned?.outcome === 'changed') ||
    view.notes.some(({ about }) => about === CONTROLLER_BACKUP_CHANGE);
  const isPrinted = (changes || view.finished?.fault != null) && options.json !== true;
  if (isPrinted) {
    // With --detach, standard output must contain only the run id.
    printPlan(view, options.detach === true ? { ...context, stdout: context.stderr } : context, options);
  }
  if (options.json === true && logOf(context).fails) printPlan(view, context, options);
  stopOnWarnings(context);
  // No recap follows that could list the warnings of a plan that was not printed.
  if (options.detach === true) report(context);
  if (changes && options.yes !== true && !(await confirm(options.question, context))) return { code: EXIT.refused };
  return start(client, context, planned, options, isPrinted ? view : undefined);
}

async function start(
  client: Client,
  context: Context,
  { request, run: plan, view: planned, expects }: MadePlan,
  options: ConfirmAndApplyOptions,
  printed: RunView | undefined,
): Promise<ConfirmAndApplyResult> {
  const apply = () => startApply(client, { mode: 'apply', plan, expects, ...request, simulate: false });
  const { run } = await (options.begin ?? apply)();
  if (options.detach === true) {
    context.stdout.write(`${run}\n`);
    // The run of an incomplete plan is bound to fail.
    return { code: exitCode({ failed: planned.finished?.fault != null }) };
  }
  const view = await watchRun(client, run, liveView(context, options, printed), context.stderr);
  printRecap(view, context, options);
  const undoing = view.finished?.rollback;
  const rollback = undoing && (await watchRun(client, undoing, liveView(context, options), context.stderr));
  if (rollback !== undefined) printRecap(rollback, context, options);
  if (options.json === true)
    context.stdout.write(`${JSON.stringify(runDocument(view, rollback, logOf(context).all))}\n`);
  return { code: exitCodeOf(view, options.detailedExitcode === true), view };
}

function printRecap(view: RunView, context: Context, options: ConfirmAndApplyOptions): void {
  const log = logOf(context);
  log.add(diagnosticsOf(view));
  if (options.jsonl === true) {
    report(context);
    return;
  }
  const stream = options.json === true ? context.stderr : context.stdout;
  const style = styleFor(stream);
  if (options.verbose === true) stream.write(doneText(view, { style, diff: options.diff === true, verbose: true }));
  stream.write(recapText(view, style, options.site, log.takeUnshown()));
  recordErrorCodes(view, context);
}

function liveView({ stdout, stderr }: Context, { jsonl, verbose }: ConfirmAndApplyOptions, plan?: RunView): LiveView {
  if (jsonl === true) return eventView(stdout);
  return (stderr.isTTY === true ? terminalView : lineView)(stderr, { verbose, plan });
}
