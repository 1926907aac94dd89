import type { JobName, RunId, UseName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { jobId } from '@rolecall/protocol/id-parts';
import { Option } from 'commander';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { EXIT } from '../exit.ts';
import { openClient } from '../open.ts';
import { type ApplyOptions, applyOptions } from '../options/plan-options.ts';
import { siteNameOption } from '../options/site-options.ts';
import { askForApproval } from '../runs/ask-for-approval.ts';
import { confirmAndApply } from '../runs/confirm-and-apply.ts';
import { readPlan } from '../runs/plan-run.ts';
import { collectValues } from '../runs/run-recipe.ts';

interface Options extends ApplyOptions {
  readonly set?: Record<string, string>;
  readonly siteName?: string;
  readonly detach?: boolean;
  readonly askApproval?: boolean;
  readonly run?: RunId;
  readonly confirm?: string;
}

/** `controller runbook NAME`: shows the steps of an applied runbook, and runs them after confirmation. */
export const define: Define = (command, context) => {
  siteNameOption(applyOptions(command))
    .argument('<name>', 'a runbook of an applied site')
    .option('--set <name=value>', 'set a runbook parameter; may be repeated', collectValues)
    .option('--ask-approval', 'request approval; it runs once approved')
    .option('--detach', 'start the run without waiting for it')
    .addOption(
      new Option('--confirm <step>', 'confirm the step at which a run is waiting').conflicts([
        'set',
        'check',
        'askApproval',
      ]),
    )
    .option('--run <run>', 'the run for --confirm')
    .action(async (name: UseName, options: Options) => {
      if ((options.confirm ?? options.run) !== undefined) return confirmStep(context, name, options);
      process.exitCode = await runRunbook(context, name, options);
    });
};

async function confirmStep(context: Context, name: UseName, { run, confirm }: Options): Promise<void> {
  if (run === undefined || confirm === undefined)
    throw new ControllerError('usage', '--confirm and --run must be used together');
  await openClient(context).call('runbooks.confirm', { run, step: jobId(name, `runbook-${confirm}` as JobName) });
  context.stdout.write(`confirmed ${confirm}; run ${run} continues\n`);
}

async function runRunbook(
  context: Context,
  name: UseName,
  { siteName: site, set = {}, askApproval, ...options }: Options,
): Promise<number> {
  const client = openClient(context);
  const { run: plan } = await client.call('runbooks.plan', { name, site, parameters: set });
  const read = await readPlan(client, context, plan);
  if (read.view.created === undefined) return EXIT.interrupted;
  const { intent, bundle } = read.view.created;
  const planned = {
    ...read,
    run: plan,
    expects: null,
    request: { intent, bundle, limit: null, resumes: null, simulate: false },
  };
  const begin = () => client.call('runbooks.start', { plan });
  const { code } = await confirmAndApply(client, context, planned, {
    ...options,
    ...(askApproval && { check: true }),
    question: `Run ${name}?`,
    begin,
  });
  if (askApproval) await askForApproval(client, context, plan, undefined);
  return code;
}
