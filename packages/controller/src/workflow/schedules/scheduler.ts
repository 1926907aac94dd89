import type { Schedule } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Handlers } from '../../contract/handler.ts';
import { recordDeed } from '../../store/audit.ts';
import { commit } from '../../store/commit.ts';
import { schedules } from '../../store/records.ts';
import type { WorkflowDeps } from '../deps.ts';
import { errorText } from '../runs.ts';
import type { Tasks } from '../tasks.ts';
import { checkTask, executeTask } from './execute.ts';
import { advance, complete, nextOccurrence } from './timetable.ts';

const MAX_SCHEDULES = 500;

export const scheduleHandlers = (
  deps: WorkflowDeps,
  now: () => number,
): Handlers<'schedules.set' | 'schedules.remove' | 'schedules.list'> => ({
  'schedules.list': () => schedules.list(deps.database),
  'schedules.set': async (settings, { operator }) => {
    const { database } = deps;
    const { name, cron, timeZone, task } = settings;
    const schedule = { ...settings, next: nextOccurrence(settings, now()) };
    await checkTask(deps, task, operator);
    const entry = recordDeed({
      operator,
      verb: 'schedules.set',
      subject: `${name}: ${cron} ${timeZone} ${JSON.stringify(task)}`,
    });
    const updated = await schedules.update(database, name, (stored) => [{ ...stored, ...schedule }, entry]);
    if (updated !== undefined) return updated;
    if ((await schedules.list(database)).length >= MAX_SCHEDULES)
      throw new ControllerError('too_large', `There can be at most ${MAX_SCHEDULES} schedules`);
    await commit(database, schedules.put(schedule), entry);
    return schedule;
  },
  'schedules.remove': async ({ name }, { operator }) => {
    if ((await schedules.get(deps.database, name)) === undefined)
      throw new ControllerError('not_found', `No schedule is named ${name}. List them with: controller schedules`);
    await commit(
      deps.database,
      schedules.drop(name),
      recordDeed({ operator, verb: 'schedules.remove', subject: name }),
    );
    return {};
  },
});

/**
 * Starts the tasks due at `now`. An occurrence becomes active in the same write that moves its schedule on, and stays
 * active until its result is stored. Another controller therefore continues it, and never starts it again.
 */
export async function tickSchedules(deps: WorkflowDeps, tasks: Tasks, now: number, signal: AbortSignal): Promise<void> {
  for (const { name, next, active } of await schedules.list(deps.database)) {
    if (now < next && active === undefined) continue;
    await schedules.update(deps.database, name, (stored) => {
      const { schedule, skipped } = advance(stored, now);
      return [
        schedule,
        ...skipped.flatMap((why) => deps.outbox.writesFor({ event: 'schedule-skipped', schedule: name, why })),
      ];
    });
    tasks.start(`schedule/${name}`, signal, () => runActive(deps, name, signal));
  }
}

async function runActive(deps: WorkflowDeps, name: string, signal: AbortSignal): Promise<void> {
  const schedule = await schedules.get(deps.database, name);
  if (schedule?.active === undefined) return;
  const { due } = schedule.active;
  const last: Schedule['last'] = {
    due,
    ...(await executeTask(deps, schedule, signal).catch((error: unknown) => ({
      outcome: 'failed',
      error: errorText(error),
    }))),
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
