import type { RunId } from '@rolecall/protocol';
import { freezeTimes, windowTimes } from '@rolecall/protocol/period-text';
import { useApiQuery } from '../../link/use.ts';
import { Card } from '../../parts/card.tsx';
import { ErrorBox } from '../../parts/error-box.tsx';
import { Table } from '../../parts/table.tsx';

/** Lists the windows and freezes in the code of an apply, if there are any. */
export function CalendarPart({ run }: { readonly run: RunId }) {
  const { data = [], fault } = useApiQuery('site.calendars', { run });
  const rows = data.flatMap(({ uses, windows, freezes }) => [
    ...windows.map((window) => ({ uses, name: `Window ${window.name}`, when: windowTimes(window) })),
    ...freezes.map((freeze) => ({ uses, name: `Freeze ${freeze.name}`, when: freezeTimes(freeze) })),
  ]);
  if (rows.length === 0) return fault ? <ErrorBox fault={fault} /> : null;
  return (
    <Card title="Windows and freezes in the site">
      <Table
        rows={rows}
        columns={{ Name: ({ name }) => name, When: ({ when }) => when, Roles: ({ uses }) => uses.join(', ') }}
      />
    </Card>
  );
}
