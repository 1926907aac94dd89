import type { HostName } from '@rolecall/protocol';
import { useApiQuery } from '../../link/use.ts';
import { Card } from '../../parts/card.tsx';
import { Known } from '../../parts/known.tsx';
import { StatusLabel } from '../../parts/status-label.tsx';
import { Table } from '../../parts/table.tsx';
import { useSearchParam } from '../../shell/search-param.ts';
import { VulnerabilityTable } from '../vulnerabilities/vulnerability-table.tsx';
import { reported, reportedTable, WithFacts } from './reported.tsx';

export const SoftwarePart = ({ host }: { readonly host: HostName }) => (
  <div class="cards">
    <div>
      <Card title="Pending updates">
        <WithFacts host={host}>
          {({ updates }) =>
            reported(updates, ({ lists, packages }) => (
              <>
                {reportedTable(packages, {
                  Package: ({ name, security }) => (
                    <>
                      {name} {security && <StatusLabel word="changed">security</StatusLabel>}
                    </>
                  ),
                  Installed: ({ installed }) => installed,
                  Available: ({ candidate }) => candidate,
                })}
                <p class="quiet">Its package lists are from {lists}.</p>
              </>
            ))
          }
        </WithFacts>
      </Card>
      <Card title="Vulnerabilities">
        <Known answer={useApiQuery('vulnerabilities.summary', { where: `host = "${host}"` }, 60_000)}>
          {(summary) => <VulnerabilityTable {...summary} />}
        </Known>
      </Card>
    </div>
    <Packages host={host} />
  </div>
);

function Packages({ host }: { readonly host: HostName }) {
  const installed = useApiQuery('packages.get', { host }, 60_000);
  const [search, setSearch] = useSearchParam('package');
  const field = (
    <input
      data-search
      type="search"
      aria-label="Search packages"
      placeholder="Search"
      value={search}
      onInput={({ currentTarget }) => setSearch(currentTarget.value)}
    />
  );
  return (
    <Card title="Installed packages" beside={field}>
      <Known answer={installed}>
        {({ packages }) =>
          reported(packages === null ? undefined : Object.entries(packages), (all) => (
            <Table
              rows={all.filter(([name]) => name.toLowerCase().includes(search.trim().toLowerCase()))}
              columns={{ Package: ([name]) => name, Version: ([, version]) => version }}
              empty="No packages match."
            />
          ))
        }
      </Known>
    </Card>
  );
}
