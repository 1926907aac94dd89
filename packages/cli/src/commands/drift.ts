import type { SiteDrift } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { driftOnHosts } from '@rolecall/protocol/drift-summary';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { listing } from '../list.ts';
import { aliasOption } from '../options/aliases.ts';
import { failOnWarningOption } from '../options/fail-on-warning.ts';
import { limitOption } from '../options/plan-options.ts';
import { readPlan } from '../runs/plan-run.ts';
import { driftDiagnostics, driftExitCode, driftText } from '../views/drift-text.ts';

interface Options {
  readonly now?: boolean;
  readonly limit?: string;
}

/** `controller drift`: shows which hosts differ from their applied state, how, and since when. */
export const define: Define = (command, context) => {
  limitOption(command)
    .option('--now', 'check all hosts now (default: show the result of the last check)')
    .addOption(failOnWarningOption());
  let isChecked = false;
  listing(command, context, {
    ask: async (client, { now, limit }: Options) => {
      // With --watch, run the check only on the first refresh.
      if (now === true && !isChecked) await checkAll(client, context);
      isChecked = true;
      const sites = await client.call('drift.list', {});
      // Controllers from the previous release do not report `unknown`.
      const complete = sites.map((site): SiteDrift => ({ ...site, unknown: site.unknown ?? [] }));
      if (limit === undefined) return complete;
      const names = new Set<string>((await client.call('hosts.list', { where: limit })).map(({ name }) => name));
      return complete.map((site) => driftOnHosts(site, (host) => names.has(host)));
    },
    where: ({ limit }) => limit,
    document: (sites) => ({ schema: 'rolecall/drift/1', sites }),
    diagnostics: (sites) => sites.flatMap(driftDiagnostics),
    text: (sites) => sites.map(driftText).join(''),
    exitCode: driftExitCode,
  });
  aliasOption(command, '--check', '--now');
};

/** @throws ControllerError if a check did not finish, because older results would be mistaken for current ones */
async function checkAll(client: Client, context: Context): Promise<void> {
  for (const { site, run } of await client.call('drift.check', {})) {
    const { finished } = (await readPlan(client, context, run)).view;
    if (finished?.fault === null) continue;
    const reason = finished?.fault.message ?? 'it was interrupted';
    throw new ControllerError('not_checked', `the drift check of ${site} did not finish: ${reason}`, {
      hint: 'to retry, run: controller drift --now',
    });
  }
}
