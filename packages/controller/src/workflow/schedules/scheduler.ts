import type { Schedule } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Handlers } from '../../contract/handler.ts';
import { Mutex } from '../../mutex.ts';
import { refuseAmbiguousZone } from '../../run/rollout/calendar.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { commit } from '../../store/core/commit.ts';
import { schedules } from '../../store/records.ts';
import type { WorkflowDeps } from '../deps.ts';
import { errorText } from '../runs.ts';
import type { RetryIfTransient, Tasks } from '../tasks.ts';
import { checkTask, executeTask } from './execute.ts';
import { advance, complete, nextOccurrence } from './timetable.ts';

const MAX_SCHEDULES = 500;

const declaredBySite = (name: string): ControllerError =>
  new ControllerError(
    'bad_schedule',
    `the schedule ${name} comes from \`backups\` in its site. Change it there, and apply.`,
  );

export const scheduleHandlers = (
  deps: WorkflowDeps,
  now: () => number,
  lock = new Mutex(),
): Handlers<'schedules.set' | 'schedules.remove' | 'schedules.list'> => ({
  'schedules.list': () => schedules.list(deps.database),
  'schedules.set': (settings, caller) =>
    lock.run(async () => {
      const { operator } = caller;
      const { database } = deps;
      const { name, cron, timeZone, task } = settings;
      const schedule = { ...settings, next: nextOccurrence(settings, now()) };
      const known = await schedules.get(database, name);
      // Setting it unchanged resumes it.
      if (known?.declared && canonical({ ...known, ...settings }) !== canonical(known)) throw declaredBySite(name);
      refuseAmbiguousZone(timeZone, known?.timeZone);
      const warnings = await checkTask(deps, task, caller);
      const warned = warnings.length > 0 && { warnings: [...warnings] };
      const entry = recordAuditEntry({
        operator,
        verb: 'schedules.set',
        subject: `${name}: ${cron} ${timeZone} ${JSON.stringify(task)}`,
      });
      const updated = await schedules.update(database, name, ({ paused, ...stored }) => {
        // An occurrence may be due right now.
        const keepsTime = !paused && stored.cron === cron && stored.timeZone === timeZone;
        return [{ ...stored, ...(keepsTime ? settings : schedule) }, entry];
      });
      if (updated !== undefined) return { ...updated, ...warned };
      if ((await schedules.list(database)).length >= MAX_SCHEDULES)
        throw new ControllerError('too_large', `there can be at most ${MAX_SCHEDULES} schedules`);
      await commit(database, schedules.put(schedule), entry);
      return { ...schedule, ...warned };
    }),
  'schedules.remove': async ({ name }, { operator }) => {
    const known = await schedules.get(deps.database, name);
    if (known?.declared) throw declaredBySite(name);
    if (known === undefined)
      throw new ControllerError('not_found', `no schedule is named ${name}. List them with: controller schedules`);
    await commit(
      deps.database,
      schedules.drop(name),
      recordAuditEntry({ operator, verb: 'schedules.remove', subject: name }),
    );
    return {};
  },
});

/**
 * Starts the tasks due at `now`. An occurrence becomes active in the same write that moves its schedule on, and stays
 * active until its result is stored. Another controller therefore continues it, and never starts it again.
 */
export async function tickSchedules(deps: WorkflowDeps, tasks: Tasks, now: number, signal: AbortSignal): Promise<void> {
  for (const { name, next, active, paused } of await schedules.list(deps.database)) {
    if (paused || (now < next && active === undefined)) continue;
    await schedules
      .update(deps.database, name, (stored) => {
        const { schedule, skipped } = advance(stored, now);
        return [
          schedule,
          ...skipped.flatMap((why) => deps.outbox.writesFor({ event: 'schedule-skipped', schedule: name, why })),
        ];
      })
      .catch((err: unknown) => deps.log.error({ err }, `Could not advance the schedule ${name}`));
    tasks.start(`schedule/${name}`, signal, (retry) => runActive(deps, name, signal, retry));
  }
}

async function runActive(
  deps: WorkflowDeps,
  name: string,
  signal: AbortSignal,
  retryIfTransient: RetryIfTransient,
): Promise<void> {
  const schedule = await schedules.get(deps.database, name);
  if (schedule?.active === undefined) return;
  const { due } = schedule.active;
  const last: Schedule['last'] = {
    due,
    ...(await executeTask(deps, schedule, signal).catch((error: unknown) => {
      retryIfTransient(error);
      return { outcome: 'failed', error: errorText(error) };
    })),
  };
  signal.throwIfAborted();
  const writes =
    last.error === undefined
      ? []
      : deps.outbox.writesFor({ event: 'schedule-failed', schedule: name, why: last.error });
  await schedules.update(deps.database, name, (stored) =>
    stored.active?.due === due ? [complete(stored, last), ...writes] : [stored],
  );
}
