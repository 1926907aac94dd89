import lazy from 'preact-iso/lazy';
import type * as lazyPages from './lazy-pages.ts';
import { useOnlyRunbooks } from './link/may-call.ts';
import HostsPage from './pages/hosts/hosts-page.tsx';
import StartPage from './pages/start/start-page.tsx';
import { Page } from './parts/page.tsx';

/** These pages share one chunk. With a chunk for each, esbuild splits their common code into dozens of requests. */
const lazyPage = (name: keyof typeof lazyPages) => lazy(async () => (await import('./lazy-pages.ts'))[name]);

const RunbooksPage = lazyPage('RunbooksPage');
const TerminalPage = lazy(() => import('./pages/terminal/terminal-page.tsx'));

const HomePage = () => (useOnlyRunbooks() ? <RunbooksPage /> : <StartPage />);

/** Routes by path. The dashboard and the host list are in the main bundle. */
export const pages = [
  { path: '/', component: HomePage },
  { path: '/changes', component: lazyPage('ChangesPage') },
  { path: '/sites', component: lazyPage('SitesPage') },
  { path: '/sites/:name', component: lazyPage('SitePage') },
  { path: '/runs', component: lazyPage('RunsPage') },
  { path: '/runs/:id', component: lazyPage('RunPage') },
  { path: '/hosts', component: HostsPage },
  { path: '/hosts/:name', component: lazyPage('HostPage') },
  { path: '/sites/:name/deploy', component: lazyPage('DeployPage') },
  { path: '/plans/:id', component: lazyPage('PlanPage') },
  { path: '/vulnerabilities', component: lazyPage('VulnerabilitiesPage') },
  { path: '/vulnerabilities/:id', component: lazyPage('VulnerabilityPage') },
  { path: '/patch', component: lazyPage('PatchPage') },
  { path: '/runbooks', component: RunbooksPage },
  { path: '/schedules', component: lazyPage('SchedulesPage') },
  { path: '/backups', component: lazyPage('BackupsPage') },
  { path: '/terminal', component: TerminalPage },
  { path: '/admin/:part?', component: lazyPage('AdminPage') },
] as const;

export function NotFound() {
  return (
    <Page title="Not found">
      <p>This page does not exist.</p>
    </Page>
  );
}
