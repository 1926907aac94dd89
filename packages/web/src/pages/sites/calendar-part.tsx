import type { RunId } from '@rolecall/protocol';
import { freezeTimes, windowTimes } from '@rolecall/protocol/period-text';
import { useApiQuery } from '../../link/use.ts';
import { Card } from '../../parts/card.tsx';
import { ErrorBox } from '../../parts/error-box.tsx';
import { Table } from '../../parts/table.tsx';

/** Lists the windows and freezes that apply to a site, if there are any. */
export function CalendarPart({ run, site }: { readonly site: string; readonly run: RunId }) {
  const { data = [], fault } = useApiQuery('site.calendars', { run });
  const stored = (useApiQuery('windows.list', {}, 30_000).data ?? [])
    .map(({ period }) => period)
    .filter((period) => (period.site ?? site) === site);
  const own = {
    uses: ['all'],
    windows: stored.filter((period) => period.is === 'window'),
    freezes: stored.filter((period) => period.is === 'freeze'),
  };
  const rows = [own, ...data].flatMap(({ uses, windows, freezes }) => [
    ...windows.map((window) => ({ uses, name: `Window ${window.name}`, when: windowTimes(window) })),
    ...freezes.map((freeze) => ({ uses, name: `Freeze ${freeze.name}`, when: freezeTimes(freeze) })),
  ]);
  if (rows.length === 0) return fault ? <ErrorBox fault={fault} /> : null;
  return (
    <Card title="Windows and freezes">
      <Table
        rows={rows}
        columns={{ Name: ({ name }) => name, When: ({ when }) => when, Roles: ({ uses }) => uses.join(', ') }}
      />
    </Card>
  );
}
