import { type BackupList, BackupProblem } from '@rolecall/protocol/api/backups';
import { type BackupSummary, summariseBackups } from '@rolecall/protocol/backups/summary';
import type { Metric } from './exposition.ts';

/** `list` is undefined if listing has failed, which must not hide the other metrics. */
export function backupMetrics(list: BackupList | undefined): readonly Metric[] {
  const uses = list === undefined ? [] : summariseBackups(list);
  const gauge = (name: string, help: string, valueFor: (use: BackupSummary) => number | null | undefined): Metric => ({
    ...{ name, help, type: 'gauge' },
    samples: uses.flatMap((summary) => {
      const value = valueFor(summary);
      return value == null ? [] : { value: Math.round(value), labels: { site: summary.site, use: summary.use } };
    }),
  });
  const problems = uses.flatMap(({ site, use, problems: found }) =>
    BackupProblem.shape.kind.options.map((kind) => ({
      value: found.filter((problem) => problem.kind === kind).length,
      labels: { site, use, kind },
    })),
  );
  return [
    {
      name: 'rolecall_backup_catalog_up',
      help: 'Whether the backups could be listed.',
      type: 'gauge',
      samples: [{ value: Number(list !== undefined) }],
    },
    {
      name: 'rolecall_backup_problems',
      help: "Problems with a use's backups, by kind.",
      type: 'gauge',
      samples: problems,
    },
    gauge(
      'rolecall_backup_timestamp_seconds',
      'Time of the newest complete backup.',
      ({ newest }) => newest && newest.started / 1000,
    ),
    gauge('rolecall_backup_size_bytes', 'Size of the newest complete backup.', ({ newest }) => newest?.bytes),
    gauge(
      'rolecall_backup_drill_timestamp_seconds',
      'When a stored backup last passed a drill.',
      ({ drilled }) => drilled && drilled / 1000,
    ),
  ];
}
