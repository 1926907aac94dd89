import type { Input, RunId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { openClient } from '../open.ts';
import { type ApplyOptions, applyOptions, downtimeOption, overridesOf, skipOption } from '../options/plan-options.ts';
import { confirmAndApply } from '../runs/confirm-and-apply.ts';
import { type MadePlan, type PlanRequest, planRun, readPlan } from '../runs/plan-run.ts';
import { siteNamed } from '../site-history.ts';
import { runCommand, standaloneOptions } from '../standalone/options.ts';
import type { StandaloneOptions, Subject } from '../standalone/request.ts';

interface Options extends ApplyOptions, StandaloneOptions {
  readonly to?: string;
}

type Target = Exclude<Subject, { readonly site: unknown } | { hosts: unknown }>;

const USAGE =
  'pass the ID of a run to undo it (see controller runs), or the name of a site and --to to return to a version';

/** `controller rollback RUN` undoes a run, and `controller rollback SITE --to VERSION` returns to a stored version. */
export const define: Define = (command, context) => {
  skipOption(downtimeOption(applyOptions(command)))
    .argument('[run]', 'the run to undo (see controller runs), or with --to the name of the site')
    .option('--to <version>', 'return to this version (see controller sites history)')
    .option('-l, --limit <expression>', 'with --to: roll back only these hosts')
    .action(async (argument: string | undefined, options: Options) => {
      const target = targetOf(argument, options);
      process.exitCode = await runCommand(context, options, {
        subject: target,
        applies: options.check !== true,
        action: (inner) => rollback(inner, target, options),
      });
    });
  standaloneOptions(command);
};

function targetOf(argument: string | undefined, { to, limit }: Options): Target {
  const misuse = (message: string) => new ControllerError('usage', message, { hint: USAGE });
  if (to !== undefined) {
    if (!/^[1-9]\d{0,8}$/.test(to))
      throw misuse(`invalid version "${to}". Use a number from \`controller sites history\`.`);
    return { name: argument, version: Number(to) };
  }
  if (argument === undefined || /^v?\d{1,3}$/.test(argument)) throw misuse('specify a run, or a version with --to');
  if (limit !== undefined) throw misuse('--limit requires --to');
  return { run: argument };
}

async function rollback(context: Context, target: Target, options: Options): Promise<number> {
  const client = openClient(context);
  const planned =
    'run' in target
      ? await planRun(client, context, {
          ...(await requestFor(client, context, target.run as RunId)),
          ...overridesOf(options),
        })
      : await planReturn(client, context, {
          site: await siteNamed(client, target.name),
          version: target.version,
          limit: options.limit ?? null,
          ...overridesOf(options),
        });
  return (await confirmAndApply(client, context, planned, { ...options, question: 'Roll back these changes?' })).code;
}

async function planReturn(client: Client, context: Context, input: Input<'site.rollback'>): Promise<MadePlan> {
  const { run } = await client.call('site.rollback', input);
  const { view, events } = await readPlan(client, context, run);
  if (view.created === undefined) throw new Error(`plan ${run} has no events`);
  const { intent, bundle, limit } = view.created;
  return { run, view, events, expects: null, request: { intent, bundle, limit, resumes: null, simulate: false } };
}

async function requestFor(client: Client, context: Context, run: RunId): Promise<PlanRequest> {
  const { created, finished } = (await readPlan(client, context, run)).view;
  if (created === undefined || finished === undefined) {
    throw new ControllerError('not_finished', `run ${run} has not finished yet`);
  }
  return { intent: { is: 'undo', run }, bundle: created.bundle, limit: null, resumes: null, simulate: false };
}
