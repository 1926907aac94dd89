import type { RunId } from '@rolecall/protocol';
import type { Diagnostic } from '@rolecall/protocol/diagnostic-list';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import type { Client } from '../client/client.ts';
import { describeCommandWarning } from '../command-warning.ts';

const MAX_RUNS = 100;
const SUCCESSFUL: readonly (string | null)[] = ['ok', 'changed', 'removed'];

/** Returns the hosts that an apply reached, and whether each was left with work that it has not reported as finished. */
async function hostsReachedBy(client: Client, run: RunId): Promise<ReadonlyMap<string, boolean>> {
  const jobHosts = new Map<string, string>();
  const open = new Map<string, string>();
  const reached = new Map<string, boolean>();
  for await (const { body } of client.stream('runs.events', { run, after: 0, follow: false })) {
    if (body.event === 'begun') jobHosts.set(body.instance, body.host);
    if (body.event !== 'assigned' && body.event !== 'reported' && body.event !== 'ended') continue;
    const host = jobHosts.get(body.instance) ?? partsOfInstance(body.instance).host;
    if (body.event === 'assigned') open.set(body.instance, host);
    else if (body.event === 'ended' ? SUCCESSFUL.includes(body.outcome) : body.report.report === 'finished') {
      open.delete(body.instance);
      reached.set(host, false);
    }
  }
  for (const host of open.values()) reached.set(host, true);
  return reached;
}

/** Warns about hosts that were disconnected in their last apply. An agent resumes its work as soon as it starts. */
export async function unfinishedWorkWarnings(client: Client, hosts: readonly string[]): Promise<readonly Diagnostic[]> {
  const newestFirst = await client.call('runs.list', { limit: MAX_RUNS, mode: 'apply' });
  const oldestFailure = newestFirst.findLastIndex(({ outcome }) => !SUCCESSFUL.includes(outcome));
  const remaining = new Set(hosts);
  const warnings: Diagnostic[] = [];
  for (const { run } of newestFirst.slice(0, oldestFailure + 1)) {
    if (remaining.size === 0) break;
    for (const [host, isUnfinished] of await hostsReachedBy(client, run))
      if (remaining.delete(host) && isUnfinished)
        warnings.push(
          describeCommandWarning(
            {
              code: 'unfinished_work',
              message: `it was disconnected during run ${run}, and may finish those changes during this plan`,
            },
            { subject: host },
          ),
        );
  }
  return warnings;
}
