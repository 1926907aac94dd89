import type { PatchOptions } from '@rolecall/protocol';
import { foldNames } from '@rolecall/protocol/fold-names';
import { NO_BUNDLE, partsOfInstance } from '@rolecall/protocol/id-parts';
import { withUnfinishedPackages } from '@rolecall/protocol/unfinished-packages';
import { Option } from 'commander';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { EXIT } from '../exit.ts';
import { openClient } from '../open.ts';
import { aliasOption } from '../options/aliases.ts';
import { type ApplyOptions, applyOptions, downtimeOption, overridesOf } from '../options/plan-options.ts';
import { hostCount, MAX_HOSTS, type RolloutFlags, rolloutOf, rolloutOptions } from '../options/rollout-options.ts';
import { confirmAndApply } from '../runs/confirm-and-apply.ts';
import { planRun } from '../runs/plan-run.ts';
import { refreshLists } from '../runs/refresh-lists.ts';
import { withStaleLists } from '../runs/stale-lists.ts';
import { verifyFixed } from '../vulnerabilities/report.ts';

interface Options extends ApplyOptions, RolloutFlags {
  readonly security?: boolean;
  readonly cve?: string;
  readonly reboot: PatchOptions['reboot'];
  readonly concurrency?: number;
  readonly refresh: boolean;
  readonly detach?: boolean;
}

/** `controller patch [EXPRESSION]`: upgrades packages and reboots hosts, one member of each cluster at a time. */
export const define: Define = (command, context) => {
  rolloutOptions(downtimeOption(applyOptions(command)))
    .argument('[expression]', 'only hosts that match, for example "host ~ db-*" (default: all hosts)')
    .option('--security', 'only packages with a pending security fix')
    .addOption(new Option('--cve <id>', 'only the packages that fix this vulnerability').conflicts('security'))
    .addOption(
      new Option('--reboot <when>', 'needed: if the kernel or a running program is older than its package')
        .choices(['needed', 'always', 'never'])
        .default('needed'),
    )
    .option(
      '--concurrency <count>',
      'hosts to patch at a time; at most one per cluster (default: 1, or the whole batch)',
      hostCount(1),
    )
    .option('--no-refresh', 'use the package lists that the hosts already have')
    .option('--detach', 'start the run and exit')
    .action(async (where: string | undefined, options: Options) => {
      process.exitCode = await patch(openClient(context), context, where ?? null, options);
    });
  aliasOption(command, '--at-once', '--concurrency');
};

async function patch(client: Client, context: Context, limit: string | null, options: Options): Promise<number> {
  const stale = options.refresh ? await refreshLists(client, context, limit ?? '*') : [];
  const { reboot, maxFailed: limitOfFailures = 1, ...flags } = options;
  const concurrency = options.concurrency ?? (options.batch === undefined ? 1 : MAX_HOSTS);
  const maxFailed = options.onFailure === 'continue' ? MAX_HOSTS : limitOfFailures;
  const only = options.security === true ? 'security' : 'all';
  const intent = { is: 'patch', only, reboot, atOnce: concurrency, maxFailed, ticket: null } as const;
  const planned = await planRun(client, context, {
    intent: { ...intent, ...(options.cve !== undefined && { cve: options.cve }) },
    bundle: NO_BUNDLE,
    limit,
    resumes: null,
    simulate: false,
    ...overridesOf(options),
    ...rolloutOf(flags),
  });
  const { code } = await confirmAndApply(client, context, planned, {
    ...options,
    question: 'Patch these hosts?',
    amend: (view) => withUnfinishedPackages(withStaleLists(view, stale)),
  });
  // A host that is offline has no fresh lists either, but it is already reported as unreachable.
  const checked = [...planned.view.instances.values()].filter((node) => node.planned?.outcome !== 'unreachable');
  const reached = new Set(checked.map(({ instance }): string => partsOfInstance(instance).host));
  const incomplete = stale.filter((host) => reached.has(host));
  if (
    options.cve !== undefined &&
    !options.detach &&
    incomplete.length === 0 &&
    (code === EXIT.fine || code === EXIT.changed)
  )
    return code | (await verifyFixed(client, context, limit ?? '*', options.cve));
  if (incomplete.length === 0 || code === EXIT.refused || code === EXIT.interrupted) return code;
  context.stderr.write(
    `error: Updates may be missing on ${foldNames(incomplete)}, because the package lists could not be fetched.\n` +
      'Fix the cause and patch again, or use --no-refresh to accept the old lists.\n',
  );
  return code | EXIT.hostFailed;
}
