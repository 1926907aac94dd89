import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { EXIT } from '../exit.ts';
import { openClient } from '../open.ts';
import {
  type ApplyOptions,
  applyOptions,
  downtimeOption,
  limitOption,
  restartOption,
  skipOption,
  tagOptions,
} from '../options/plan-options.ts';
import { ROLLOUT_FLAGS, type RolloutFlags, rolloutOptions } from '../options/rollout-options.ts';
import { type ParameterOptions, parameterOptions } from '../options/site-parameters.ts';
import { type PlaybookOptions, playbookOptions } from '../playbook/options.ts';
import { runSite } from '../playbook/run-site.ts';
import { type ConfirmAndApplyResult, confirmAndApply } from '../runs/confirm-and-apply.ts';
import { loadPlan } from '../runs/saved-plan.ts';
import { SITE_ARGUMENT } from '../site.ts';
import { standaloneOptions } from '../standalone/options.ts';
import { takeLaps } from '../stopwatch.ts';
import { makePlan } from './plan.ts';

interface Options extends ApplyOptions, ParameterOptions, RolloutFlags, PlaybookOptions {
  readonly resume?: string;
  readonly reviewed?: boolean;
  readonly twice?: boolean;
  readonly detach?: boolean;
}

const EXAMPLES = `
Examples:
  controller apply                             # plan ./site.ts, confirm and apply
  controller apply mysite --limit 'all:!db-3'  # skip one host
  controller apply mysite --tags nginx --yes   # apply one role without a prompt
  controller apply --canary 1 --soak 2m        # change one host first, and watch it
  controller apply friday.plan                 # apply a saved plan
  controller apply mysite --resume RUN         # resume a failed run`;

/** `controller apply SITE`: plans, asks for confirmation, and applies. */
export const define: Define = (command, context) => {
  parameterOptions(restartOption(skipOption(downtimeOption(applyOptions(tagOptions(limitOption(command)))))));
  rolloutOptions(command)
    .argument('[site]', `${SITE_ARGUMENT[1]}, an Ansible playbook, or a plan saved with plan --out`)
    .option('--resume <run>', 'resume a failed run')
    .option('--reviewed', 'stop unless the plan equals the one from plan --for-review')
    .option('--twice', 'apply a second time, and fail if that changes anything')
    .option('--detach', 'start the run without waiting for it')
    .addHelpText('after', EXAMPLES)
    .action(async (site: string | undefined, options: Options) => {
      process.exitCode = await runSite(context, site, options, {
        applies: options.check !== true,
        action: (inner, file, own) => apply(openClient(inner), inner, file, own),
      });
    });
  playbookOptions(command);
  standaloneOptions(command, { isApply: true });
};

async function apply(client: Client, context: Context, site: string | undefined, options: Options): Promise<number> {
  const first = await applyOnce(client, context, site, options);
  if (options.twice !== true || first.view === undefined || first.code >= EXIT.hostFailed) return first.code;
  // The first run is not a step of the second.
  takeLaps();
  const second = await applyOnce(client, context, site, {
    ...options,
    yes: true,
    ...(options.reviewed && { reviewed: false }),
  });
  const changed = [...(second.view?.instances.values() ?? [])].filter(({ outcome }) => outcome === 'changed');
  if (changed.length === 0) return second.code === EXIT.success ? first.code : second.code;
  context.stderr.write(
    `not idempotent: the second apply changed ${changed.map(({ instance }) => instance).join(', ')}\n`,
  );
  return EXIT.hostFailed;
}

async function applyOnce(
  client: Client,
  context: Context,
  site: string | undefined,
  options: Options,
): Promise<ConfirmAndApplyResult> {
  const saved = site === undefined ? undefined : await loadPlan(client, context, site);
  if (saved !== undefined && (options.set ?? options.env) !== undefined) {
    throw new ControllerError('saved_plan', `cannot change the parameters of the saved plan ${site}`, {
      hint: 'omit --set and --env, or create a new plan from the site file',
    });
  }
  const conflicting = (
    ['limit', 'tags', 'skipTags', 'restart', 'resume', 'reviewed', 'allowDowntime', ...ROLLOUT_FLAGS] as const
  ).find((name) => options[name] !== undefined);
  if (saved !== undefined && conflicting !== undefined) {
    const option = `--${conflicting.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
    throw new ControllerError('saved_plan', `${site} is a saved plan and can only be applied unchanged`, {
      hint: `omit ${option}, or create a new plan from the site file`,
    });
  }
  const planned = saved ?? (await makePlan(client, context, site, options));
  if (planned === undefined) return { code: EXIT.refused };
  const file = saved === undefined ? (options.playbook ?? site ?? 'site.ts') : undefined;
  return confirmAndApply(client, context, planned, { ...options, question: 'Apply these changes?', site: file });
}
