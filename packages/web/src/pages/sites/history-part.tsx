import type { VersionRow } from '@rolecall/protocol';
import { useState } from 'preact/hooks';
import { useMayCall } from '../../link/may-call.ts';
import { useApiQuery } from '../../link/use.ts';
import { Ago } from '../../parts/ago.tsx';
import { Card } from '../../parts/card.tsx';
import { ErrorBox } from '../../parts/error-box.tsx';
import { Known } from '../../parts/known.tsx';
import { useOpenPlan } from '../../parts/open-plan.ts';
import { Table } from '../../parts/table.tsx';
import { useApiAction } from '../../parts/use-api-action.ts';
import { Hosts } from './run-summary-line.tsx';
import { commitText, Parameters } from './versions-part.tsx';

const FIRST_PAGE = 10;
const MAX_VERSIONS = 1_000;

/** Lists a site's versions, and plans a rollback to one of them. */
export function HistoryPart({ site }: { readonly site: string }) {
  const [limit, setLimit] = useState(FIRST_PAGE);
  const history = useApiQuery('site.history', { site, limit }, 10_000);
  const [act, openPlan, mayRollBack] = [useApiAction(), useOpenPlan(), useMayCall('site.rollback')];
  const rollBack = ({ version, succeeded, state }: VersionRow) =>
    succeeded &&
    (state !== 'deployed' || version !== history.data?.desired) && (
      <button
        type="button"
        aria-label={`Roll back to version ${version}`}
        disabled={act.isBusy}
        onClick={() => act.call('site.rollback', { site, version, limit: null }).then(openPlan)}
      >
        Roll back…
      </button>
    );
  if (history.fault?.code === 'no_site') return null;
  return (
    <Card title="History">
      {act.fault && <ErrorBox fault={act.fault} />}
      <Known answer={history}>
        {({ desired, versions, more }) => (
          <>
            <Table
              rows={versions}
              empty="Nothing has been applied yet."
              columns={{
                Version: ({ version }) => version,
                State: ({ version, state }) => (version === desired ? <b>{state}, desired</b> : state),
                Hosts: ({ hosts }) => hosts.count > 0 && <Hosts hosts={hosts} />,
                Commit: ({ git }) =>
                  git && (
                    <span class="mono" title={commitText(git)}>
                      {git.commit.slice(0, 8)}
                      {git.dirty && '-dirty'}
                    </span>
                  ),
                Parameters: (origin) => <Parameters origin={origin} />,
                Created: ({ run, at, operator }) => (
                  <a href={`/runs/${run}`}>
                    <Ago at={at} /> by {operator}
                  </a>
                ),
                ...(mayRollBack && { Action: rollBack }),
              }}
            />
            {more > 0 && (
              <p class="actions">
                <span class="quiet">{more} more versions are not shown.</span>
                {limit < MAX_VERSIONS && (
                  <button type="button" onClick={() => setLimit(MAX_VERSIONS)}>
                    Show more
                  </button>
                )}
              </p>
            )}
          </>
        )}
      </Known>
    </Card>
  );
}
