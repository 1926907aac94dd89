import type { Approval, DriftStatus, SiteRow } from '@rolecall/protocol';
import { useApiQuery } from '../../link/use.ts';
import { Ago } from '../../parts/ago.tsx';
import { Known } from '../../parts/known.tsx';
import { Page } from '../../parts/page.tsx';
import { StatusLabel } from '../../parts/status-label.tsx';
import { useSearchParam } from '../../shell/search-param.ts';
import { driftLabel, hostsOf } from './labels.ts';
import { RunSummaryLine, UnresolvedFailure } from './run-summary-line.tsx';

/** Lists sites with their drift status, and pending approvals. */
export default function SitesPage() {
  const sites = useApiQuery('sites.list', {}, 5_000);
  const approvals = useApiQuery('approvals.list', { open: true, limit: 50 }, 5_000);
  const [search, setSearch] = useSearchParam('search');
  return (
    <Page title="Sites">
      <Requests approvals={approvals.data ?? []} />
      <div class="fields">
        <input
          type="search"
          data-search
          aria-label="Search sites"
          placeholder="Search"
          value={search}
          onInput={({ currentTarget }) => setSearch(currentTarget.value)}
        />
      </div>
      <Known answer={sites}>
        {(rows) => <SiteTable rows={rows.filter(({ site }) => site.includes(search.trim()))} />}
      </Known>
    </Page>
  );
}

function SiteTable({ rows }: { readonly rows: readonly SiteRow[] }) {
  if (rows.length === 0)
    return (
      <p class="quiet">
        No sites found. Run <code>controller plan site.ts</code> to preview a site's changes.
      </p>
    );
  return (
    <table class="stacks">
      <thead>
        <tr>
          <th>Site</th>
          <th>Drift</th>
          <th>Last plan</th>
          <th>Last apply</th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ site, drift, planned, applied, failed }) => (
          <tr key={site}>
            <td>
              <a data-row href={`/sites/${site}`}>
                {site}
              </a>
            </td>
            <td>{drift === null ? <span class="quiet">not applied</span> : <Drift drift={drift} />}</td>
            <td>
              <RunSummaryLine run={planned} />
            </td>
            <td>
              <RunSummaryLine run={applied} />
              {failed && failed.run !== applied?.run && <UnresolvedFailure run={failed} />}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Shows a site's drift status and when it was observed. */
export function Drift({ drift }: { readonly drift: DriftStatus }) {
  const { tone, text } = driftLabel(drift);
  const { since, checked, away, why } = drift;
  return (
    <>
      <StatusLabel word={tone}>{text}</StatusLabel>{' '}
      <span class="quiet">
        {why}
        {why === null && since !== null && (
          <>
            first seen <Ago at={since} />
          </>
        )}
        {why === null && since === null && checked !== null && (
          <>
            checked <Ago at={checked} />
          </>
        )}
        {away > 0 && `; ${hostsOf(away)} offline`}
      </span>
    </>
  );
}

/** Lists the plans that are waiting for approval. */
export function Requests({ approvals }: { readonly approvals: readonly Approval[] }) {
  if (approvals.length === 0) return null;
  return (
    <section aria-labelledby="requests" class="requests">
      <h2 id="requests">Waiting for approval</h2>
      <ul>
        {approvals.map(({ plan, site, hosts, operator, asked, why }) => (
          <li key={plan}>
            <a data-row href={`/sites/${site}?plan=${plan}`}>
              {site}: {hostsOf(hosts)}
            </a>{' '}
            <span class="quiet">
              requested by {operator} <Ago at={asked} />
            </span>{' '}
            {why}
          </li>
        ))}
      </ul>
    </section>
  );
}
