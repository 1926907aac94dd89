import { useLocation } from 'preact-iso/router';
import { useMayCall } from '../../link/may-call.ts';
import { useApiQuery } from '../../link/use.ts';
import { ManualLink } from '../../parts/card.tsx';
import { Known } from '../../parts/known.tsx';
import { Page } from '../../parts/page.tsx';
import { Tabs } from '../../parts/tabs.tsx';
import { formatCount, urlOf } from '../../parts/text.ts';
import { useSearchParam } from '../../shell/search-param.ts';
import { STATE_LABELS, type State, VulnerabilityTable } from './vulnerability-table.tsx';

export default function VulnerabilitiesPage() {
  const { route } = useLocation();
  const [[state], [search, setSearch]] = [useSearchParam('state'), useSearchParam('search')];
  const summary = useApiQuery(
    'vulnerabilities.summary',
    { where: '*', search, ...(state && { state: state as State }) },
    300_000,
  );
  const tabs = Object.entries({ '': 'All', ...STATE_LABELS }).map(([name, label]) => {
    const count = summary.data?.counts[name as State];
    const title = count ? `${label} (${formatCount(count)})` : label;
    return { title, href: urlOf('/vulnerabilities', { state: name, search }), isCurrent: name === state };
  });
  // Only the page of one CVE can tell that no advisory mentions it.
  const find = (text: string): void =>
    /^cve-\d{4}-\d{4,}$/i.test(text) ? route(`/vulnerabilities/${text.toUpperCase()}`) : setSearch(text);
  return (
    <Page
      title="Vulnerabilities"
      beside={
        useMayCall('runs.start') && (
          <div class="actions">
            <a class="button" href="/patch">
              Patch hosts…
            </a>
          </div>
        )
      }
    >
      <Tabs tabs={tabs} />
      <search class="fields">
        <input
          data-search
          type="search"
          aria-label="Search vulnerabilities"
          placeholder="A CVE or a package"
          defaultValue={search}
          onChange={({ currentTarget }) => find(currentTarget.value.trim())}
        />
        <ManualLink page="fleet/vulnerabilities">Import advisories</ManualLink>
      </search>
      <Known answer={summary}>{(known) => <VulnerabilityTable {...known} />}</Known>
    </Page>
  );
}
