import type { RunView } from '@rolecall/protocol/run-view';
import type { Context } from '../context.ts';
import type { PlanOptions } from '../options/plan-options.ts';
import { planDocument } from '../views/document.ts';
import { planText } from '../views/plan-text.ts';
import { styleFor } from '../views/style.ts';
import { logOf, report } from '../warn.ts';

/** Prints a plan in the format that the options select. Call `logPlan` first. */
export function printPlan(view: RunView, context: Context, options: PlanOptions): void {
  const { stdout } = context;
  const log = logOf(context);
  if (options.jsonl === true) report(context);
  else if (options.json === true) stdout.write(`${JSON.stringify(planDocument(view, log.all))}\n`);
  else
    stdout.write(
      planText(
        view,
        { style: styleFor(stdout), diff: options.diff === true || options.verbose === true },
        log.takeUnshown(),
      ),
    );
}
