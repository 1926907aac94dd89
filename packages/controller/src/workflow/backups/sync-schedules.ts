import { canonical } from '@rolecall/protocol/canonical';
import { declaredSchedules } from '../../backup-catalog/declared-schedules.ts';
import type { StatefulUse } from '../../backup-catalog/stateful-uses.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { schedules } from '../../store/records.ts';
import { nextOccurrence } from '../schedules/timetable.ts';

const operator = 'schedule';

/** Adds, changes and removes the schedules that the applied sites declare in `backups`. */
export async function syncSchedules(database: Database, uses: readonly StatefulUse[], now: number): Promise<void> {
  const wanted = uses.flatMap(declaredSchedules).filter((schedule) => typeof schedule !== 'string');
  const stored = await schedules.list(database);
  for (const settings of wanted) {
    const { name, cron, task } = settings;
    const known = stored.find((other) => other.name === name);
    if (known?.cron === cron && canonical(known.task) === canonical(task)) continue;
    const schedule = { ...settings, next: nextOccurrence(settings, now) };
    const entry = recordAuditEntry({
      operator,
      verb: 'schedules.set',
      subject: `${name}: ${cron} UTC ${JSON.stringify(task)}`,
    });
    if (known === undefined) await commit(database, schedules.put(schedule), entry);
    else await schedules.update(database, name, (current) => [{ ...current, ...schedule }, entry]);
  }
  for (const { name, task, declared } of stored) {
    const isUnknown = uses.some(
      ({ site, use, error }) => error && 'use' in task && task.site === site && task.use === use,
    );
    if (declared && !isUnknown && !wanted.some((other) => other.name === name))
      await commit(
        database,
        schedules.drop(name),
        recordAuditEntry({ operator, verb: 'schedules.remove', subject: name }),
      );
  }
}
