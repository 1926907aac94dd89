import type { Schedule } from '@rolecall/protocol';
import { zoneText } from '@rolecall/protocol/period-text';
import { printable } from '@rolecall/protocol/printable';
import { link } from '../../link/link.ts';
import { useMayCall } from '../../link/may-call.ts';
import { useApiQuery } from '../../link/use.ts';
import { Ago } from '../../parts/ago.tsx';
import { Card, EmptyState } from '../../parts/card.tsx';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import { FieldError } from '../../parts/form/field-errors.ts';
import type { Values } from '../../parts/form/values.ts';
import { Known } from '../../parts/known.tsx';
import { Page } from '../../parts/page.tsx';
import { StatusLabel } from '../../parts/status-label.tsx';
import { Table } from '../../parts/table.tsx';
import { ScheduleFields, scheduleIn, taskText } from './schedule-form.tsx';
import { Windows } from './windows.tsx';

export default function SchedulesPage() {
  return (
    <Page title="Schedules and windows">
      <Schedules />
      <Windows />
    </Page>
  );
}

function Schedules() {
  const schedules = useApiQuery('schedules.list', {}, 5_000);
  const mayEdit = useMayCall('schedules.set', 'admin');
  const save = async (values: Values): Promise<void> =>
    link.call('schedules.set', scheduleIn(values)).then(schedules.again);
  const add = async (values: Values): Promise<void> => {
    if (schedules.data?.some(({ name }) => name === values.name))
      throw new FieldError('name', `The name ${values.name} is already in use.`);
    await save(values);
  };
  const actions = (schedule: Schedule) => (
    <div class="actions">
      <DialogButton
        label="Edit"
        title={`Edit ${schedule.name}`}
        submit={schedule.paused ? 'Save and resume' : 'Save'}
        onSubmit={(values) => save({ ...values, name: schedule.name })}
      >
        <ScheduleFields {...schedule} />
      </DialogButton>
      <DialogButton
        label="Remove"
        title={`Remove ${schedule.name}`}
        onSubmit={() => link.call('schedules.remove', { name: schedule.name }).then(schedules.again)}
      >
        <p>This task will no longer run: {taskText(schedule.task)}. A run that has already started continues.</p>
      </DialogButton>
    </div>
  );
  return (
    <Card
      title="Schedules"
      beside={
        mayEdit && (
          <DialogButton label="Add a schedule" submit="Save" onSubmit={add}>
            <ScheduleFields />
          </DialogButton>
        )
      }
    >
      <Known answer={schedules}>
        {(rows) =>
          rows.length === 0 ? (
            <EmptyState title="No schedules yet" manual="automate/schedules">
              Run applies, drift checks, patching, backups, drills and runbooks at set times.
            </EmptyState>
          ) : (
            <Table
              rows={rows}
              keyOf={({ name }) => name}
              columns={{ ...COLUMNS, ...(mayEdit && { Actions: actions }) }}
            />
          )
        }
      </Known>
    </Card>
  );
}

function LastResult({ active, last }: Schedule) {
  if (active !== undefined) return <StatusLabel word="running" />;
  if (last === undefined) return <span class="quiet">has not run</span>;
  return (
    <>
      <StatusLabel word={last.outcome} />{' '}
      {last.run ? (
        <a href={`/runs/${last.run}`}>
          <Ago at={last.due} />
        </a>
      ) : (
        <Ago at={last.due} />
      )}{' '}
      {last.error && printable(last.error)}
    </>
  );
}

const COLUMNS = {
  Name: ({ name }: Schedule) => <b>{name}</b>,
  Task: ({ task }: Schedule) => taskText(task),
  When: ({ cron, timeZone }: Schedule) => (
    <>
      <code>{cron}</code> {zoneText(timeZone)}
    </>
  ),
  Next: ({ next, paused }: Schedule) => (paused ? <StatusLabel word="paused" /> : <Ago at={next} />),
  Last: LastResult,
};
