import type { Approval, OpenRun } from '@rolecall/protocol';
import { printable } from '@rolecall/protocol/printable';
import type { Finding } from '@rolecall/protocol/problems/finding';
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

export const Problem = ({ finding: { what, todo, page } }: { readonly finding: Finding }) => (
  <li>
    {page === undefined ? (
      <span>{printable(what)}</span>
    ) : (
      <a data-row href={page}>
        {printable(what)}
      </a>
    )}
    <p class="quiet">{printable(todo)}</p>
  </li>
);
