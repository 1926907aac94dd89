import type { PatchOptions } from '@rolecall/protocol';
import { NO_BUNDLE } from '@rolecall/protocol/id-parts';
import { Option } from 'commander';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { openClient } from '../open.ts';
import { aliasOption } from '../options/aliases.ts';
import { type ApplyOptions, applyOptions, downtimeOption, overridesOf } from '../options/plan-options.ts';
import { hostCount, MAX_HOSTS, type RolloutFlags, rolloutOf, rolloutOptions } from '../options/rollout-options.ts';
import { confirmAndApply } from '../runs/confirm-and-apply.ts';
import { planRun } from '../runs/plan-run.ts';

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
  if (options.refresh) context.stderr.write('Refreshing the package lists…\n');
  const { reboot, maxFailed: limitOfFailures = 1, ...flags } = options;
  const concurrency = options.concurrency ?? (options.batch === undefined ? 1 : MAX_HOSTS);
  const maxFailed = options.onFailure === 'continue' ? MAX_HOSTS : limitOfFailures;
  const only = options.security === true ? 'security' : 'all';
  const intent = { is: 'patch', only, reboot, atOnce: concurrency, maxFailed, ticket: null } as const;
  const planned = await planRun(client, context, {
    intent: {
      ...intent,
      // A controller that cannot verify a CVE rejects this field, instead of reporting an unchecked success.
      ...((options.refresh || options.cve !== undefined) && { refresh: options.refresh }),
      ...(options.cve !== undefined && { cve: options.cve }),
    },
    bundle: NO_BUNDLE,
    limit,
    resumes: null,
    simulate: false,
    ...overridesOf(options),
    ...rolloutOf(flags),
  });
  return (await confirmAndApply(client, context, planned, { ...options, question: 'Patch these hosts?' })).code;
}
