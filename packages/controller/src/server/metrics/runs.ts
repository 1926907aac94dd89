import { DEPLOYING_KINDS, type RunKind } from '@rolecall/protocol/run-kind';
import type { Reader } from '../../store/core/reader.ts';
import { lastOfEach } from '../../store/core/sql.ts';
import { type UnresolvedRun, unresolvedRuns } from '../../store/instances/instance-failures.ts';
import { lastDeploysUntil, lastRuns } from '../../store/runs/runs.ts';
import type { Metric, Sample } from './exposition.ts';

/** Alerts compare the outcomes within one mode, so a backup or a runbook must not count as an apply. */
function modeLabel(kind: RunKind): string {
  if (kind === 'drift-check') return 'plan';
  return DEPLOYING_KINDS.includes(kind) ? 'apply' : kind;
}

const seconds = (ms: number): number => Math.round(ms / 1000);

/** Collects the metrics about the results of runs. */
export async function runMetrics(reader: Reader): Promise<readonly Metric[]> {
  const last = (await lastRuns(reader)).toSorted((a, b) => a.finished - b.finished);
  const failures = (await unresolvedRuns(reader)).filter(({ work }) => work === 'deploy');
  const failing = Map.groupBy(failures, ({ site }) => site);
  const deployed = new Set(last.filter(({ kind }) => DEPLOYING_KINDS.includes(kind)).map(({ site }) => site));
  return [
    {
      name: 'rolecall_last_run_end_timestamp_seconds',
      help: 'End time of the last run of each site, by mode and outcome.',
      type: 'gauge',
      samples: await samplesByMode(reader, last, failing),
    },
    {
      name: 'rolecall_run_end_timestamp_seconds',
      help: 'End time of the last run of each site, by kind and outcome.',
      type: 'gauge',
      samples: last.map(({ finished, ...labels }) => ({ value: seconds(finished), labels })),
    },
    {
      name: 'rolecall_failed_instances',
      help: 'Instances and jobs of each site whose failed apply no later apply or rollback has resolved.',
      type: 'gauge',
      samples: [...deployed].map((site) => ({
        value: (failing.get(site) ?? []).reduce((sum, { instances }) => sum + instances, 0),
        labels: { site },
      })),
    },
  ];
}

/** A success that leaves a failed apply unresolved is omitted, because it would clear the alert for that failure. */
async function samplesByMode(
  reader: Reader,
  last: Awaited<ReturnType<typeof lastRuns>>,
  failing: ReadonlyMap<string, readonly UnresolvedRun[]>,
): Promise<readonly Sample[]> {
  const ends = last
    .map(({ site, kind, outcome, finished }) => ({ site, mode: modeLabel(kind), outcome, finished }))
    .filter(({ site, mode }) => mode !== 'apply' || !failing.has(site));
  for (const [site, [latest]] of failing)
    for (const end of await lastDeploysUntil(reader, site, latest?.lastAt ?? 0))
      ends.push({ site, mode: 'apply', ...end });
  const samples = ends.map(({ finished, ...labels }) => ({ value: seconds(finished), labels }));
  return lastOfEach(samples, ({ labels }) => JSON.stringify(labels));
}
