import type { Fault } from '@rolecall/protocol';
import { type BackupSummary, summariseBackups } from '@rolecall/protocol/backups/summary';
import { useApiQuery } from '../../link/use.ts';
import { Ago } from '../../parts/ago.tsx';
import { Card, EmptyState } from '../../parts/card.tsx';
import { Known } from '../../parts/known.tsx';
import { StatusLabel } from '../../parts/status-label.tsx';
import { Table } from '../../parts/table.tsx';
import { formatCount, pluralize, urlOf } from '../../parts/text.ts';

const EXPIRY_DAYS = 30;
const VULNERABILITY_LABELS = {
  'fix-available': 'Vulnerabilities with a fix',
  'restart-needed': 'Vulnerabilities that need a restart',
  'no-fix': 'Vulnerabilities without a fix',
};

const dateIn = (days: number): string => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);

interface CountProps {
  readonly label: string;
  readonly href: string;
  readonly data: { readonly count: number; readonly unknown: number } | undefined;
  readonly fault: Fault | undefined;
}

/** A zero is shown only if every host is known. */
const Count = ({ label, href, data, fault }: CountProps) => (
  <a class="count" href={href} aria-busy={!data && !fault}>
    <span>
      {label}
      <small>{fault?.message ?? (data?.unknown ? `unknown for ${pluralize(data.unknown, 'host')}` : '')}</small>
    </span>{' '}
    <b class={data?.count ? 'is-changed' : undefined}>
      {fault || (data?.count === 0 && data.unknown > 0) ? '?' : data === undefined ? '…' : formatCount(data.count)}
    </b>
  </a>
);

function HostCount({ label, where, select }: Readonly<Record<'label' | 'where' | 'select', string>>) {
  const { data, fault } = useApiQuery('hosts.count', { where }, 60_000);
  return <Count label={label} href={urlOf('/hosts', { where, select })} data={data} fault={fault} />;
}

export function Maintenance() {
  const { data, fault } = useApiQuery('vulnerabilities.summary', { where: '*' }, 300_000);

  return (
    <Card title="Updates and security">
      {Object.entries(VULNERABILITY_LABELS).map(([state, label]) => (
        <Count
          key={state}
          label={label}
          href={urlOf('/vulnerabilities', { state })}
          data={data && { count: data.counts[state as keyof typeof data.counts], unknown: data.unknownHosts }}
          fault={fault}
        />
      ))}
      <HostCount
        label="Hosts with security updates"
        where="updates.security > 0"
        select="updates.security,updates.lists"
      />
      <HostCount label="Hosts with any updates" where="updates.count > 0" select="updates.count,updates.lists" />
      <HostCount
        label="Hosts with week-old package lists"
        where={`updates.lists < ${dateIn(-7)}`}
        select="updates.lists"
      />
      <HostCount label="Hosts that need a reboot" where="reboot.required = true" select="reboot.packages" />
      <HostCount
        label={`Hosts with certificates due in ${EXPIRY_DAYS} days`}
        where={`certificates.expires <= ${dateIn(EXPIRY_DAYS)}`}
        select="certificates.path,certificates.expires"
      />
    </Card>
  );
}

const When = ({ at, isUncertain }: { readonly at: number | null | undefined; readonly isUncertain: boolean }) =>
  at == null ? <span class="quiet">{isUncertain ? 'unknown' : 'none on record'}</span> : <Ago at={at} />;

const BackupState = ({ newest, problems }: BackupSummary) => (
  <a href="/backups">
    <StatusLabel word={problems.find(({ kind }) => kind !== 'unchecked')?.kind ?? (newest ? 'ok' : 'none')} />
  </a>
);

export const Backups = () => (
  <Card title="Backups and drills">
    <Known answer={useApiQuery('backups.list', { cached: true }, 60_000)}>
      {(list) =>
        list.uses.length === 0 ? (
          <EmptyState title="Nothing to back up" manual="backups/backups-and-drills">
            Clusters appear here if their role supports backups.
          </EmptyState>
        ) : (
          <Table
            rows={summariseBackups(list)}
            columns={{
              Cluster: ({ site, use }) => `${site} / ${use}`,
              State: BackupState,
              'Last complete backup': ({ newest, isUncertain }) => (
                <When at={newest?.started} isUncertain={isUncertain} />
              ),
              'Last restore drill': ({ drilled, isUncertain }) => <When at={drilled} isUncertain={isUncertain} />,
            }}
          />
        )
      }
    </Known>
  </Card>
);
