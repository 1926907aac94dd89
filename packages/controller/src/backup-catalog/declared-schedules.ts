import { createHash } from 'node:crypto';
import type { BackupProblem } from '@rolecall/protocol/api/backups';
import { type Schedule, ScheduledTask } from '@rolecall/protocol/api/workflow';
import { LATEST } from '@rolecall/protocol/backups/choose-backup';
import { type BackupSchedule, parseBackupSchedule } from '@rolecall/protocol/backups/schedule';
import type { Database } from '../store/core/database.ts';
import { schedules } from '../store/records.ts';
import type { StatefulUse } from './stateful-uses.ts';

const MINUTE_MS = 60_000;

export function cronOf({ periodMs, offsetMs }: BackupSchedule): string {
  const minutes = periodMs / MINUTE_MS;
  if (minutes < 60) return `*/${minutes} * * * *`;
  if (minutes < 24 * 60) return `0 */${minutes / 60} * * *`;
  const first = new Date(offsetMs);
  return `${first.getUTCMinutes()} ${first.getUTCHours()} * * ${minutes > 24 * 60 ? first.getUTCDay() : '*'}`;
}

/** Returns the schedules that a use's `backups` asks of the controller, or for each the reason why it gets none. */
export function declaredSchedules({
  site,
  use,
  settings,
  isLimited,
}: StatefulUse): readonly (Omit<Schedule, 'next'> | string)[] {
  const declare = (is: 'backup' | 'drill', when: string | false | undefined, options: object) => {
    const times = parseBackupSchedule(when || '');
    if (times === undefined) return [];
    // A schedule runs with the controller's own rights.
    if (isLimited) return [`its ${is} is not scheduled, because an operator with limited rights applied the site`];
    const { data: task, error } = ScheduledTask.safeParse({ is, site, use, given: {}, ...options });
    if (task === undefined) return [`its ${is} is not scheduled: ${error?.issues[0]?.message}`];
    const hash = createHash('sha256').update(`${site}/${use}`).digest('hex').slice(0, 8);
    const name = `${`${is}-${use}`.slice(0, 31)}-${hash}`;
    const missed = is === 'backup' ? 'run' : 'skip';
    return [{ name, task, cron: cronOf(times), timeZone: 'UTC', missed, overlap: 'skip', declared: true } as const];
  };
  return [
    ...declare('backup', settings?.repository === undefined && settings?.schedule, {}),
    ...declare('drill', settings?.drill?.schedule, { from: LATEST, on: settings?.drill?.on }),
  ];
}

export async function scheduleProblems(database: Database, use: StatefulUse): Promise<readonly BackupProblem[]> {
  const messages: string[] = [];
  for (const wanted of use.since === undefined ? [] : declaredSchedules(use)) {
    if (typeof wanted === 'string') {
      messages.push(wanted);
      continue;
    }
    const { paused, last } = (await schedules.get(database, wanted.name)) ?? {};
    if (paused) messages.push(`its schedule is paused. Run: controller schedules resume ${wanted.name}`);
    else if (last?.error !== undefined) messages.push(`its last scheduled ${wanted.task.is} could not run`);
  }
  return messages.map((message) => ({ kind: 'schedule', message }));
}
