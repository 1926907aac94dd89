import type { RunId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { openClient } from '../open.ts';
import { type ApplyOptions, applyOptions, downtimeOption, overridesOf, skipOption } from '../options/plan-options.ts';
import { confirmAndApply } from '../runs/confirm-and-apply.ts';
import { type PlanRequest, planRun, readPlan } from '../runs/plan-run.ts';
import { runCommand, standaloneOptions } from '../standalone/options.ts';
import type { StandaloneOptions } from '../standalone/request.ts';

/** `controller rollback RUN`: restores the hosts to their state before a run. */
export const define: Define = (command, context) => {
  skipOption(downtimeOption(applyOptions(command)))
    .argument('<run>', 'the run to roll back (see controller runs for IDs)')
    .action(async (run: string, options: ApplyOptions & StandaloneOptions) => {
      process.exitCode = await runCommand(context, options, {
        subject: { run },
        applies: options.check !== true,
        action: (inner) => rollback(inner, run as RunId, options),
      });
    });
  standaloneOptions(command);
};

async function rollback(context: Context, run: RunId, options: ApplyOptions): Promise<number> {
  const client = openClient(context);
  const planned = await planRun(client, context, {
    ...(await requestFor(client, context, run)),
    ...overridesOf(options),
  });
  return (await confirmAndApply(client, context, planned, { ...options, question: 'Roll back these changes?' })).code;
}

async function requestFor(client: Client, context: Context, run: RunId): Promise<PlanRequest> {
  const { created, finished } = (await readPlan(client, context, run)).view;
  if (created === undefined || finished === undefined) {
    throw new ControllerError('not_finished', `run ${run} has not finished yet`);
  }
  return { intent: { is: 'undo', run }, bundle: created.bundle, limit: null, resumes: null, simulate: false };
}
