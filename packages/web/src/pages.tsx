import lazy from 'preact-iso/lazy';
import { useOnlyRunbooks } from './link/may-call.ts';
import { Page } from './parts/page.tsx';

const ChangesPage = lazy(() => import('./pages/changes/changes-page.tsx'));
const SitePage = lazy(() => import('./pages/sites/site-page.tsx'));
const SitesPage = lazy(() => import('./pages/sites/sites-page.tsx'));
const HostPage = lazy(() => import('./pages/host/host-page.tsx'));
const HostsPage = lazy(() => import('./pages/hosts/hosts-page.tsx'));
const AdminPage = lazy(() => import('./pages/admin/admin-page.tsx'));
const StartPage = lazy(() => import('./pages/start/start-page.tsx'));
const TerminalPage = lazy(() => import('./pages/terminal/terminal-page.tsx'));
const RunsPage = lazy(() => import('./pages/runs/runs-page.tsx'));
const RunPage = lazy(() => import('./pages/run/run-page.tsx'));
const DeployPage = lazy(() => import('./pages/sites/deploy-page.tsx'));
const PlanPage = lazy(() => import('./pages/plan/plan-page.tsx'));
const VulnerabilitiesPage = lazy(() => import('./pages/vulnerabilities/vulnerabilities-page.tsx'));
const VulnerabilityPage = lazy(() => import('./pages/vulnerabilities/vulnerability-page.tsx'));
const PatchPage = lazy(() => import('./pages/vulnerabilities/patch-page.tsx'));
const RunbooksPage = lazy(() => import('./pages/runbooks/runbooks-page.tsx'));
const SchedulesPage = lazy(() => import('./pages/schedules/schedules-page.tsx'));

const HomePage = () => (useOnlyRunbooks() ? <RunbooksPage /> : <StartPage />);

/** Routes by path. Each page is a separate chunk, loaded on first use. */
export const pages = [
  { path: '/', component: HomePage },
  { path: '/changes', component: ChangesPage },
  { path: '/sites', component: SitesPage },
  { path: '/sites/:name', component: SitePage },
  { path: '/runs', component: RunsPage },
  { path: '/runs/:id', component: RunPage },
  { path: '/hosts', component: HostsPage },
  { path: '/hosts/:name', component: HostPage },
  { path: '/sites/:name/deploy', component: DeployPage },
  { path: '/plans/:id', component: PlanPage },
  { path: '/vulnerabilities', component: VulnerabilitiesPage },
  { path: '/vulnerabilities/:id', component: VulnerabilityPage },
  { path: '/patch', component: PatchPage },
  { path: '/runbooks', component: RunbooksPage },
  { path: '/schedules', component: SchedulesPage },
  { path: '/terminal', component: TerminalPage },
  { path: '/admin/:part?', component: AdminPage },
] as const;

export function NotFound() {
  return (
    <Page title="Not found">
      <p>This page does not exist.</p>
    </Page>
  );
}
