import type { ControllerBackupSettings } from '@rolecall/protocol/backups/controller-backup';
import { lastDue, parseBackupSchedule } from '@rolecall/protocol/backups/schedule';
import type { ArchivedBackup } from './archive.ts';

const DAILY = { periodMs: 86_400_000, offsetMs: 0, calendar: '' };

/**
 * Returns the backups that can go once `latest` is stored. The first of each scheduled period counts towards `keep`, so
 * that a series of applies cannot displace earlier days' backups. Backups from before the setting was approved, at `since`,
 * stay for `keep` periods: after a restore, they may have keys that this controller lacks.
 */
export function expiredBackups(
  newestFirst: readonly ArchivedBackup[],
  latest: ArchivedBackup,
  { schedule, keep }: Pick<ControllerBackupSettings, 'schedule' | 'keep'>,
  since: number,
): readonly ArchivedBackup[] {
  const own = newestFirst.filter(({ controller, at }) => controller === latest.controller && at <= latest.at);
  const times = parseBackupSchedule(schedule || '') ?? DAILY;
  const periods = [...Map.groupBy(own, ({ at }) => lastDue(times, at)).values()];
  const kept = new Set([...own.slice(0, 2), ...periods.slice(0, keep).map((period) => period.at(-1))]);
  const keepsEarlier = latest.at < since + keep * times.periodMs;
  return own.filter((backup) => !kept.has(backup) && !(keepsEarlier && backup.at < since));
}
