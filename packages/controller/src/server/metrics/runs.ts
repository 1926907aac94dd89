import { DEPLOYING_KINDS, type RunKind } from '@rolecall/protocol/run-kind';
import type { Reader } from '../../store/reader.ts';
import { lastRuns } from '../../store/runs.ts';
import { lastOfEach } from '../../store/sql.ts';
import type { Metric } from './exposition.ts';

/** Alerts compare the outcomes within one mode, so a backup or a runbook must not count as an apply. */
function modeLabel(kind: RunKind): string {
  if (kind === 'drift-check') return 'plan';
  return DEPLOYING_KINDS.includes(kind) ? 'apply' : kind;
}

const seconds = (ms: number): number => Math.round(ms / 1000);

/** Collects the metrics about the results of runs. */
export async function runMetrics(reader: Reader): Promise<readonly Metric[]> {
  const last = (await lastRuns(reader)).toSorted((a, b) => a.finished - b.finished);
  const byMode = last.map(({ site, kind, outcome, finished }) => ({
    value: seconds(finished),
    labels: { site, mode: modeLabel(kind), outcome },
  }));
  return [
    {
      name: 'rolecall_last_run_end_timestamp_seconds',
      help: 'End time of the last run of each site, by mode and outcome.',
      type: 'gauge',
      samples: lastOfEach(byMode, ({ labels }) => JSON.stringify(labels)),
    },
    {
      name: 'rolecall_run_end_timestamp_seconds',
      help: 'End time of the last run of each site, by kind and outcome.',
      type: 'gauge',
      samples: last.map(({ finished, ...labels }) => ({ value: seconds(finished), labels })),
    },
  ];
}
