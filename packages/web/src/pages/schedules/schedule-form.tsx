import type { Input, Schedule, ScheduledTask } from '@rolecall/protocol';
import { useState } from 'preact/hooks';
import { Field } from '../../parts/form/fields.tsx';
import type { Values } from '../../parts/form/values.ts';
import { PatchFields, patchSettingsIn } from '../vulnerabilities/patch-fields.tsx';
import { formatAssignments, parseAssignments } from './assignments.ts';

const TASKS: readonly ScheduledTask['is'][] = ['apply', 'drift', 'patch', 'backup', 'drill', 'runbook'];

export const localTimeZone = (): string => Intl.DateTimeFormat().resolvedOptions().timeZone;

export function taskText(task: ScheduledTask): string {
  if (task.is === 'drift') return 'check all sites for drift';
  if (task.is === 'patch') return `install ${task.only} updates on ${task.where}`;
  return `${task.is} ${task.is === 'apply' ? task.site : task.use}`;
}

function taskIn(values: Values): object {
  const { task: is, site, use, given = '', from, on = '' } = values;
  if (is === 'drift') return { is };
  if (is === 'apply') return { is, site };
  if (is === 'patch') return { is, ...patchSettingsIn(values) };
  const drill = is === 'drill' && { from, on: on.split(',').map((host) => host.trim()) };
  return { is, use, given: parseAssignments(given), ...(site && { site }), ...drill };
}

/** The controller validates the result. */
export function scheduleIn(values: Values): Input<'schedules.set'> {
  const { name, cron, timeZone, missed, overlap } = values;
  return { name, cron, timeZone, missed, overlap, task: taskIn(values) } as Input<'schedules.set'>;
}

export function ScheduleFields({
  name,
  cron,
  timeZone = localTimeZone(),
  missed = 'skip',
  overlap = 'skip',
  task,
}: Partial<Schedule>) {
  const [is, setTask] = useState<string>(task?.is ?? 'drift');
  return (
    <>
      {name === undefined && <Field label="Name" name="name" required />}
      <Field label="Task" name="task" value={is} required choices={TASKS} onChange={setTask} />
      <TaskFields key={is} is={is} task={task?.is === is ? task : undefined} />
      <Field
        label="Cron expression"
        name="cron"
        value={cron}
        required
        hint="For example, 30 2 * * * is daily at 02:30"
      />
      <Field label="Time zone" name="timeZone" value={timeZone} required />
      <Field label="If the controller was down" name="missed" value={missed} required choices={['skip', 'run']} />
      <Field label="If it is still running" name="overlap" value={overlap} required choices={['skip', 'queue']} />
      <p class="quiet">A scheduled task runs without a review of its plan.</p>
    </>
  );
}

function TaskFields({ is, task }: { readonly is: string; readonly task: ScheduledTask | undefined }) {
  if (is === 'drift') return null;
  if (is === 'patch') return <PatchFields {...(task?.is === 'patch' && task)} />;
  const { site, use, given = {}, from, on } = { ...task } as Partial<Extract<ScheduledTask, { is: 'drill' }>>;
  if (is === 'apply') return <Field label="Site" name="site" value={site} required />;
  return (
    <>
      <Field label={is === 'runbook' ? 'Runbook' : 'Cluster'} name="use" value={use} required />
      <Field label="Site" name="site" value={site} hint="Only needed if several sites have it" />
      {is === 'drill' && (
        <Field label="Backup" name="from" value={from ?? 'latest'} required hint="“latest”, or an artifact name" />
      )}
      {is === 'drill' && <Field label="Throwaway hosts" name="on" value={on?.join(', ')} required />}
      <Field
        label="Parameters"
        name="given"
        type="lines"
        value={formatAssignments(given)}
        hint="One NAME=VALUE on each line"
      />
    </>
  );
}
