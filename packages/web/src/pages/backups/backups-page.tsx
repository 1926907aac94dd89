import type { BackupRow } from '@rolecall/protocol/api/backups';
import { type BackupSummary, summariseBackups } from '@rolecall/protocol/backups/summary';
import { sizeText } from '@rolecall/protocol/byte-size';
import { readable } from '@rolecall/protocol/diagnostic';
import { printable } from '@rolecall/protocol/printable';
import { useApiQuery } from '../../link/use.ts';
import { Ago } from '../../parts/ago.tsx';
import { Card, EmptyState, Properties } from '../../parts/card.tsx';
import { Known } from '../../parts/known.tsx';
import { Page } from '../../parts/page.tsx';
import { StatusLabel } from '../../parts/status-label.tsx';
import { Table } from '../../parts/table.tsx';

const COLUMNS = {
  Backup: ({ id }: BackupRow) => <code>{printable(id)}</code>,
  Taken: ({ started }: BackupRow) => <Ago at={started} />,
  Size: ({ bytes }: BackupRow) => (bytes === null ? <span class="quiet">unknown</span> : sizeText(bytes)),
  State: ({ state, held, error }: BackupRow) => (
    <>
      <StatusLabel word={state} /> {held !== null && <StatusLabel word="held" />} {printable(error ?? '')}
    </>
  ),
  Storage: ({ storage, members }: BackupRow) => (storage === 'host' ? `host ${members.join(', ')}` : storage),
  'Last drill': ({ drilled }: BackupRow) => (drilled === null ? <span class="quiet">none</span> : <Ago at={drilled} />),
};

const UseCard = ({ site, use, location, schedule, listed, problems, backups, isUncertain }: BackupSummary) => (
  <Card title={`${site} / ${use}`}>
    {location !== null && (
      <Properties
        of={{
          Repository: printable(location),
          'Schedule (UTC)': schedule ?? 'none',
          [listed?.by === 'hosts' ? 'Listed by its hosts' : 'Listed']:
            listed === null ? 'never' : <Ago at={listed.at} />,
        }}
      />
    )}
    {problems.map(({ message }) => (
      <p key={message} class="is-changed">
        Warning: {printable(readable(message))}
      </p>
    ))}
    <Table rows={backups} columns={COLUMNS} empty={isUncertain ? 'The backups are unknown.' : 'No backups.'} />
  </Card>
);

export default function BackupsPage() {
  return (
    <Page title="Backups">
      <Known answer={useApiQuery('backups.list', { cached: true }, 15_000)}>
        {(list) =>
          list.uses.length === 0 ? (
            <EmptyState title="Nothing to back up" manual="backups/monitor-backups">
              Roles that store data appear here once they are applied.
            </EmptyState>
          ) : (
            summariseBackups(list).map((use) => <UseCard key={`${use.site}/${use.use}`} {...use} />)
          )
        }
      </Known>
    </Page>
  );
}
