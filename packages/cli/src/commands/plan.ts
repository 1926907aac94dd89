import type { RunId } from '@rolecall/protocol';
import type { RunView } from '@rolecall/protocol/run-view';
import { Option } from 'commander';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { EXIT, exitCodeOf } from '../exit.ts';
import { gitOriginOf } from '../git-origin.ts';
import { openClient } from '../open.ts';
import { aliasOption } from '../options/aliases.ts';
import {
  downtimeOption,
  limitOption,
  overridesOf,
  type PlanOptions,
  planOptions,
  restartOption,
  skipOption,
  tagOptions,
} from '../options/plan-options.ts';
import { type RolloutFlags, rolloutOf, rolloutOptions } from '../options/rollout-options.ts';
import { type ParameterOptions, parameterOptions, parametersOf } from '../options/site-parameters.ts';
import { type PlaybookOptions, playbookOptions } from '../playbook/options.ts';
import { runSite } from '../playbook/run-site.ts';
import { askForApproval } from '../runs/ask-for-approval.ts';
import { recordErrorCodes } from '../runs/error-codes.ts';
import { logPlan } from '../runs/plan-diagnostics.ts';
import { digestOf } from '../runs/plan-digest.ts';
import { type MadePlan, type PlanRequest, planRun } from '../runs/plan-run.ts';
import { printPlan } from '../runs/print-plan.ts';
import { withResumedParameters } from '../runs/resumed-run.ts';
import { savePlan } from '../runs/saved-plan.ts';
import { printFindings, SITE_ARGUMENT, siteFile, uploadSite } from '../site.ts';
import { standaloneOptions } from '../standalone/options.ts';
import { lap } from '../stopwatch.ts';
import { failedPlanText } from '../views/failed-plan-text.ts';
import { eventView, silentView } from '../views/live.ts';
import { planMarkdown } from '../views/plan-markdown.ts';
import { styleFor } from '../views/style.ts';
import { logOf, stopOnWarnings } from '../warn.ts';

/** The options that tie the plan of a pull request to the apply after its merge. */
export interface ReviewOptions {
  readonly forReview?: boolean;
  readonly reviewed?: boolean;
}

interface Options extends PlanOptions, ReviewOptions, ParameterOptions, RolloutFlags, PlaybookOptions {
  readonly markdown?: boolean;
  readonly out?: string;
  readonly simulate?: boolean;
  readonly askApproval?: boolean;
  readonly reason?: string;
}

const EXAMPLES = `
Examples:
  controller plan                             # preview the changes for ./site.ts
  controller plan mysite --diff               # show the changed lines too
  controller plan mysite -l 'web-*' -t nginx  # plan one role on some hosts
  controller plan site.yml -i hosts.ini       # plan an Ansible playbook
  controller plan mysite --out friday.plan    # save the plan to apply later`;

/** `controller plan SITE`: shows what apply would change, without changing anything. */
export const define: Define = (command, context) => {
  parameterOptions(restartOption(skipOption(downtimeOption(planOptions(tagOptions(limitOption(command)))))));
  rolloutOptions(command)
    .argument('[site]', `${SITE_ARGUMENT[1]}, or an Ansible playbook`)
    .option('--simulate', 'apply to a copy of each host, and show every file and package that changes')
    .option('-o, --out <file>', 'save the plan, so that apply FILE can run it if nothing has changed')
    .addOption(new Option('--markdown', 'print the plan as a comment for a pull request').conflicts(['json', 'jsonl']))
    .addOption(
      new Option('--for-review', 'run no unapproved program, and keep the plan for --reviewed').conflicts([
        'reviewed',
        'simulate',
      ]),
    )
    .option('--reviewed', 'fail unless the plan equals the one from plan --for-review')
    .option('--ask-approval', 'request approval for the plan; it is applied once approved')
    .option('--reason <text>', 'the reason for the change, shown to the approver')
    .addHelpText('after', EXAMPLES)
    .action(async (site: string | undefined, options: Options) => {
      process.exitCode = await runSite(context, site, options, {
        applies: false,
        action: (inner, file, own) => plan(openClient(inner), inner, file, own),
      });
    });
  playbookOptions(command);
  standaloneOptions(command);
  aliasOption(command, '--why', '--reason');
};

async function plan(client: Client, context: Context, site: string | undefined, options: Options): Promise<number> {
  const planned = await makePlan(client, context, site, options);
  if (planned === undefined) return EXIT.refused;
  await logPlan(client, context, planned);
  recordErrorCodes(planned.view, context);
  if (options.markdown === true)
    context.stdout.write(planMarkdown(planned.view, options.diff === true, logOf(context).takeUnshown()));
  else printPlan(planned.view, context, options);
  if (planned.view.finished?.fault?.code === 'not_reviewed')
    context.stderr.write(failedPlanText(planned.view, styleFor(context.stderr)));
  if (options.out !== undefined) savePlan(options.out, planned, await digestOf(client, planned.run));
  if (options.askApproval === true) {
    stopOnWarnings(context);
    await askForApproval(client, context, planned.run, options.reason);
  }
  return exitCodeOf(planned.view, options.detailedExitcode === true);
}

/** Uploads the site and plans it. If the site is invalid, prints the findings and returns undefined. */
export async function makePlan(
  client: Client,
  context: Context,
  site: string | undefined,
  given: PlanOptions &
    ParameterOptions &
    RolloutFlags &
    ReviewOptions & {
      readonly resume?: string;
      readonly simulate?: boolean;
      readonly playbook?: string;
      /** Returns another site to plan instead, if the plan shows that this one is unsuitable. */
      readonly revise?: (plan: RunView) => Promise<string | undefined>;
    },
): Promise<MadePlan | undefined> {
  const options = await withResumedParameters(client, given);
  const git = gitOriginOf(given.playbook ?? siteFile(site), context);
  const loaded = await uploadSite(client, context, site, options, { preload: true });
  if (!loaded.ok) {
    printFindings(loaded.findings, context);
    return undefined;
  }
  const request: PlanRequest = {
    intent: { is: 'converge' },
    bundle: loaded.bundle,
    git: await git,
    ...(given.forReview && { review: 'propose' }),
    ...(given.reviewed && { review: 'require' }),
    limit: options.limit ?? null,
    resumes: (options.resume ?? null) as RunId | null,
    simulate: options.simulate === true,
    ...(options.tags === undefined ? {} : { tags: [...options.tags] }),
    ...(options.skipTags === undefined ? {} : { skipTags: [...options.skipTags] }),
    ...parametersOf(options),
    ...(options.restart === undefined ? {} : { restarts: [...options.restart] }),
    ...overridesOf(options),
    ...rolloutOf(options),
  };
  lap('git status');
  const planned = await planRun(
    client,
    context,
    request,
    options.jsonl === true ? eventView(context.stdout) : silentView(),
  );
  const revised = await given.revise?.(planned.view);
  return revised === undefined ? planned : makePlan(client, context, revised, given);
}
