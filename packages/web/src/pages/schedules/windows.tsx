import type { Output, Period } from '@rolecall/protocol';
import { freezeTimes, windowTimes } from '@rolecall/protocol/period-text';
import { link } from '../../link/link.ts';
import { useMayCall } from '../../link/may-call.ts';
import { useApiQuery } from '../../link/use.ts';
import { Card } from '../../parts/card.tsx';
import { DialogButton } from '../../parts/form/dialog-button.tsx';
import { FieldError } from '../../parts/form/field-errors.ts';
import { Checkbox, Field, FieldMessage } from '../../parts/form/fields.tsx';
import type { Values } from '../../parts/form/values.ts';
import { Known } from '../../parts/known.tsx';
import { StatusLabel } from '../../parts/status-label.tsx';
import { Table } from '../../parts/table.tsx';
import { localTimeZone } from './schedule-form.tsx';

type Row = Output<'windows.list'>[number];

const DAYS = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'] as const;
const KINDS = ['window', 'freeze'] as const;

const COLUMNS = {
  Name: ({ period }: Row) => <b>{period.name}</b>,
  Site: ({ period }: Row) => period.site ?? 'all sites',
  When: ({ period }: Row) => (period.is === 'window' ? windowTimes(period) : freezeTimes(period)),
  Now: ({ period: { is }, active }: Row) => (
    <StatusLabel word={active === (is === 'window') ? 'ok' : 'waiting'}>
      {is === 'window' ? `window ${active ? 'open' : 'closed'}` : `freeze ${active ? '' : 'not '}in effect`}
    </StatusLabel>
  ),
};

function periodIn(is: Period['is'], values: Values): Period {
  const { name, site, from, until, timeZone } = values;
  const days = DAYS.filter((day) => values[day]);
  if (is === 'window' && days.length === 0) throw new FieldError('days', 'Select at least one day.');
  return {
    is,
    name,
    site: site || null,
    from,
    until,
    timeZone,
    ...(is === 'window' && days.length < DAYS.length && { days }),
  } as Period;
}

export function Windows() {
  const periods = useApiQuery('windows.list', {}, 10_000);
  const mayEdit = useMayCall('windows.set', 'admin');
  const save = async (is: Period['is'], values: Values): Promise<void> =>
    link.call('windows.set', { period: periodIn(is, values) }).then(periods.again);
  const add = async (is: Period['is'], values: Values): Promise<void> => {
    if (periods.data?.some(({ period }) => period.name === values.name))
      throw new FieldError('name', `The name ${values.name} is already in use.`);
    await save(is, values);
  };
  const actions = ({ period, period: { is, name } }: Row) => (
    <div class="actions">
      <DialogButton
        label="Edit"
        title={`Edit ${name}`}
        submit="Save"
        onSubmit={(values) => save(is, { ...values, name, site: period.site ?? '' })}
      >
        <PeriodFields is={is} period={period} />
      </DialogButton>
      <DialogButton
        label="Remove"
        title={`Remove ${name}`}
        onSubmit={() => link.call('windows.remove', { name }).then(periods.again)}
      >
        <p>
          This also affects runs in progress.{' '}
          {is === 'freeze'
            ? 'Runs that are only waiting for it continue.'
            : 'They then follow the remaining windows, if there are any.'}
        </p>
      </DialogButton>
    </div>
  );
  const buttons = KINDS.map((is) => (
    <DialogButton key={is} label={`Add a ${is}`} submit="Save" onSubmit={(values) => add(is, values)}>
      <PeriodFields is={is} />
    </DialogButton>
  ));
  return (
    <Card title="Maintenance windows and freezes" beside={mayEdit && <div class="actions">{buttons}</div>}>
      <Known answer={periods}>
        {(rows) => (
          <Table
            rows={rows}
            keyOf={({ period }) => period.name}
            empty="None are stored on the controller."
            columns={{ ...COLUMNS, ...(mayEdit && { Actions: actions }) }}
          />
        )}
      </Known>
      <p class="quiet">
        A site can declare more in its code. They are listed on <a href="/sites">its page</a>.
      </p>
    </Card>
  );
}

function PeriodFields({ is, period }: { readonly is: Period['is']; readonly period?: Period }) {
  const sites = useApiQuery('sites.list', {}).data?.flatMap(({ site, drift }) => (drift ? site : [])) ?? [];
  const time = is === 'window' ? { placeholder: 'HH:MM' } : { type: 'datetime-local' as const };
  const days = (period?.is === 'window' && period.days) || DAYS;
  return (
    <>
      {period === undefined && <Field label="Name" name="name" required />}
      {period === undefined && <Field label="Site" name="site" choices={sites} placeholder="All sites" />}
      <Field label="From" name="from" value={period?.from} required {...time} />
      <Field label="Until" name="until" value={period?.until} required {...time} />
      <Field label="Time zone" name="timeZone" value={period?.timeZone ?? localTimeZone()} required />
      {is === 'window' && (
        <fieldset data-field="days">
          <legend>Opens on</legend>
          {DAYS.map((day) => (
            <Checkbox key={day} label={day} name={day} checked={days.includes(day)} />
          ))}
          <FieldMessage name="days" />
        </fieldset>
      )}
      <p class="quiet">
        Applies and patching wait {is === 'window' ? 'until a window is open' : 'during the freeze'}, including those in
        progress. So do secret rotations. Rollbacks, runbooks, cluster operations, destroy and ad hoc commands do not.
      </p>
    </>
  );
}
