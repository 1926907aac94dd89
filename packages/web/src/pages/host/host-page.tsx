import type { HostName, HostRow } from '@rolecall/protocol';
import type { ComponentType } from 'preact';
import { useRoute } from 'preact-iso/router';
import { useMayCall } from '../../link/may-call.ts';
import { useApiQuery } from '../../link/use.ts';
import { Known } from '../../parts/known.tsx';
import { Page } from '../../parts/page.tsx';
import { Tabs } from '../../parts/tabs.tsx';
import { urlOf } from '../../parts/text.ts';
import { HostState } from '../hosts/host-state.tsx';
import { FactsPart } from './facts-part.tsx';
import { FindingsPart } from './findings-part.tsx';
import { ServicesPart, UsersPart } from './inventory-parts.tsx';
import { SoftwarePart } from './software-part.tsx';
import { SummaryPart } from './summary-part.tsx';
import { TimelinePart } from './timeline-part.tsx';

const TABS: readonly (readonly [string, string, ComponentType<{ readonly host: HostName }>?])[] = [
  ['', 'Summary'],
  ['software', 'Software', SoftwarePart],
  ['services', 'Services and ports', ServicesPart],
  ['users', 'Users', UsersPart],
  ['unmanaged', 'Unmanaged', FindingsPart],
  ['timeline', 'Timeline', TimelinePart],
  ['facts', 'All facts', FactsPart],
];

/** Links from 0.1.0 name no tab, so their filters select it. */
function tabOf({ tab, search, fact, kind, since, until, from }: Readonly<Record<string, string>>): string {
  if (tab !== undefined) return tab;
  if (search || fact) return 'facts';
  return kind || since || until || from ? 'timeline' : '';
}

export default function HostPage() {
  const { params, query } = useRoute();
  const host = (params.name ?? '') as HostName;
  const shown = useApiQuery('hosts.show', { host }, 5_000);
  const [current = '', , Part] = TABS.find(([tab]) => tab === tabOf(query)) ?? [];
  return (
    <Page title={host} beside={shown.data && <HeaderActions host={shown.data.host} />}>
      <Tabs
        tabs={TABS.map(([tab, title]) => ({
          title,
          href: urlOf(`/hosts/${host}`, { tab }),
          isCurrent: tab === current,
        }))}
      />
      <Known answer={shown}>{(known) => (Part ? <Part key={host} host={host} /> : <SummaryPart {...known} />)}</Known>
    </Page>
  );
}

function HeaderActions({ host }: { readonly host: HostRow }) {
  const [mayPatch, mayOpenShell] = [useMayCall('runs.start'), useMayCall('shell.open')];
  return (
    <>
      <HostState host={host} />
      <div class="actions">
        {mayPatch && (
          <a class="button" href={urlOf('/patch', { where: `host = "${host.name}"` })}>
            Patch…
          </a>
        )}
        {mayOpenShell && (
          // Force a full page load, because the terminal has its own content security policy.
          <a class="button" href={urlOf('/terminal', { host: host.name })} target="_self">
            Open a terminal
          </a>
        )}
      </div>
    </>
  );
}
