import type { Approval, Expiry, FailedRun, OpenRun, Overview, SiteRow } from '@rolecall/protocol';
import { printable } from '@rolecall/protocol/printable';
import { quoteIfNeeded } from '@rolecall/protocol/shell-quote';
import { Ago } from '../../parts/ago.tsx';
import { StatusLabel } from '../../parts/status-label.tsx';
import { pluralize } from '../../parts/text.ts';

const runTitle = (kind: string, site: string): string => (kind === 'ansible' ? 'Ansible run' : `${kind} of ${site}`);

/** Shows a run's progress and what it is waiting for. */
export function Running({ open: { run, all, ended, failed, waits } }: { readonly open: OpenRun }) {
  return (
    <li>
      <a data-row href={`/runs/${run.run}`}>
        {runTitle(run.kind, run.site)}
      </a>{' '}
      <span class="quiet">
        by {run.operator} <Ago at={run.started} />
      </span>
      <p>
        <progress max={Math.max(1, all)} value={ended} aria-label={`${ended} of ${all} finished`} />{' '}
        {all === 0 ? 'preparing' : `${ended.toLocaleString('en')} of ${all.toLocaleString('en')}`}
        {failed > 0 && (
          <>
            {' '}
            <StatusLabel word="failed">{failed.toLocaleString('en')} failed</StatusLabel>
          </>
        )}
      </p>
      {waits && (
        <p>
          <StatusLabel word="waiting">
            {waits.count.toLocaleString('en')} {waits.count === 1 ? 'waits' : 'wait'}
          </StatusLabel>
          : {waits.reason}
        </p>
      )}
    </li>
  );
}

export const Request = ({ approval: { plan, site, hosts, operator, asked, why } }: { readonly approval: Approval }) => (
  <li>
    <a data-row href={`/plans/${plan}`}>
      Approve a plan for {site}
    </a>{' '}
    <span class="quiet">
      {pluralize(hosts, 'host')}, requested by {operator} <Ago at={asked} />
    </span>
    {why !== null && <p>{why}</p>}
  </li>
);

export const KeptLock = ({
  lock: { name, holder, run, since },
}: {
  readonly lock: Overview['locks']['first'][number];
}) => (
  <li>
    <a data-row href={`/runs/${run}`}>
      Lock {name} is still held
    </a>{' '}
    <span class="quiet">
      since <Ago at={since} />
    </span>
    <p>
      The outcome of {holder} is unknown. Once it is resolved, run:{' '}
      <code>controller locks release {quoteIfNeeded(name)}</code>
    </p>
  </li>
);

export const Failed = ({
  run: { run, kind, site, operator, finished, started, outcome, mended },
}: {
  readonly run: FailedRun;
}) => (
  <li>
    <a data-row href={`/runs/${run}`}>
      {runTitle(kind, site)}
    </a>{' '}
    <StatusLabel word={outcome ?? 'failed'} />{' '}
    <span class="quiet">
      by {operator} <Ago at={finished ?? started} />
      {mended && '; resolved since'}
    </span>
  </li>
);

/** Shows a site that has drifted. */
export const Site = ({ row: { site, drift } }: { readonly row: SiteRow }) => (
  <li>
    <a data-row href={`/sites/${site}`}>
      {site}
    </a>{' '}
    {drift && (
      <>
        <StatusLabel word="drifted">{pluralize(drift.hosts, 'host')} drifted</StatusLabel>{' '}
        {drift.since !== null && (
          <span class="quiet">
            first seen <Ago at={drift.since} />
          </span>
        )}
      </>
    )}
  </li>
);

export const OfflineHostEntry = ({ host, since }: Overview['away']['first'][number]) => (
  <li>
    <a data-row href={`/hosts/${host}`}>
      {host}
    </a>{' '}
    <span class="quiet">
      {since === null ? (
        'never connected'
      ) : (
        <>
          last seen <Ago at={since} />
        </>
      )}
    </span>
  </li>
);

export function ExpiringEntry({ ending }: { readonly ending: Expiry }) {
  if (ending.is === 'token')
    return (
      <li>
        <a data-row href="/admin">
          Token for {ending.name}
        </a>{' '}
        expires <Ago at={ending.at} />
      </li>
    );
  return (
    <li>
      <a data-row href={`/hosts/${ending.host}`}>
        {ending.host}
      </a>{' '}
      {ending.is === 'service' ? (
        `${printable(ending.path)}: ${printable(ending.sentence)}`
      ) : (
        <>
          certificate expires <Ago at={ending.at} />, and has not been renewed
        </>
      )}
    </li>
  );
}
