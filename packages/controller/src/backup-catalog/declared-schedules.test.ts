import { type BackupSchedule, lastDue, parseBackupSchedule } from '@rolecall/protocol/backups/schedule';
import { nextOccurrence } from '../workflow/schedules/timetable.ts';
import { cronOf } from './declared-schedules.ts';

test.each(['02:30', 'Sun 23:59', 'Thu 00:00', 'every 1h', 'every 6h', 'every 15m'])(
  '"%s" has the same times as a cron expression',
  (text) => {
    const schedule = parseBackupSchedule(text) as BackupSchedule;
    const due = lastDue(schedule, Date.parse('2027-03-09T13:07Z'));
    expect(nextOccurrence({ cron: cronOf(schedule), timeZone: 'UTC' }, due)).toBe(due + schedule.periodMs);
  },
);
