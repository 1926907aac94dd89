import type { HostGroup } from '@rolecall/protocol';
import { useRef } from 'preact/hooks';
import { useApiQuery } from '../../link/use.ts';
import { Card, EmptyState } from '../../parts/card.tsx';
import { Known } from '../../parts/known.tsx';
import { Page } from '../../parts/page.tsx';
import { formatCount } from '../../parts/text.ts';
import { useSearchParam } from '../../shell/search-param.ts';
import { HEALTH_LABELS, HEALTH_STATES, hostsIn } from '../hosts/health.ts';
import { Activity } from './activity.tsx';
import { Attention } from './attention.tsx';
import { FleetMap, GroupBy } from './fleet-map.tsx';
import { Backups, Maintenance } from './maintenance.tsx';

export default function StartPage() {
  const [by, setBy] = useSearchParam('by', 'role');
  const map = useApiQuery('hosts.map', { by: by || null }, 5_000);
  const overview = useApiQuery('overview', {}, 3_000);
  // The other cards read facts and evaluate sites, which must not delay the counts and the map.
  const hasLoaded = useRef(false);
  hasLoaded.current ||= [map, overview].every(({ data, fault }) => (data ?? fault) !== undefined);
  if (overview.data?.hosts === 0)
    return (
      <Page title="Dashboard">
        <EmptyState title="No hosts yet" manual="hosts/enroll-hosts">
          <a href="/admin/enrollment">Create an enrollment command</a>, or run <code>controller enroll</code>.
        </EmptyState>
      </Page>
    );
  return (
    <Page title="Dashboard">
      <HostCounts groups={map.data} />
      <div class="dashboard">
        <div>
          <Card title="Needs attention">
            <Known answer={overview}>{(now) => <Attention now={now} />}</Known>
          </Card>
          {hasLoaded.current && <Maintenance />}
        </div>
        <div>
          <Card title="Fleet map" beside={<GroupBy key={by} by={by} setBy={setBy} />}>
            <Known answer={map}>{(groups) => <FleetMap groups={groups} by={by} />}</Known>
          </Card>
          <Activity />
          {hasLoaded.current && <Backups />}
        </div>
      </div>
    </Page>
  );
}

function HostCounts({ groups }: { readonly groups: readonly HostGroup[] | undefined }) {
  const count = (state?: string): string =>
    groups === undefined ? '–' : formatCount(groups.reduce((sum, group) => sum + hostsIn(group, state).length, 0));
  return (
    <nav class="tiles" aria-label="Hosts by state">
      <a href="/hosts">
        <b>{count()}</b> <span>Hosts</span>
      </a>
      {HEALTH_STATES.map((state) => (
        <a key={state} href={`/hosts?state=${state}`}>
          <b>{count(state)}</b> <span class={`swatch health-${state}`}>{HEALTH_LABELS[state]}</span>
        </a>
      ))}
    </nav>
  );
}
