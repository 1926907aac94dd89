import { AdHocCommands } from '../agents/commands/ad-hoc-commands.ts';
import { ServiceCertificates } from '../agents/enroll/service-certificate.ts';
import { Shells } from '../agents/shells/shells.ts';
import { AgentUpgrades } from '../agents/upgrade/upgrades.ts';
import { ansibleHandlers } from '../api/ansible-handlers.ts';
import { approvalHandlers } from '../api/approval-handlers.ts';
import { artifactHandlers } from '../api/artifact-handlers.ts';
import { authorityHandlers } from '../api/authority-handlers.ts';
import { changeHandlers } from '../api/change-handlers.ts';
import { clusterHandlers } from '../api/cluster-handlers.ts';
import { controllerHandlers } from '../api/controller-handlers.ts';
import { dashboardHandlers } from '../api/dashboard-handlers.ts';
import { dataHandlers } from '../api/data-handlers.ts';
import { driftHandlers } from '../api/drift-handlers.ts';
import { enrollHandlers } from '../api/enroll-handlers.ts';
import { exchangeHandlers } from '../api/exchange-handlers.ts';
import { fleetHandlers } from '../api/fleet-handlers.ts';
import { historyHandlers } from '../api/history-handlers.ts';
import { hostHandlers } from '../api/host-handlers.ts';
import { inspectionHandlers } from '../api/inspection-handlers.ts';
import { liveHandlers } from '../api/live-handlers.ts';
import { offlineHandlers } from '../api/offline-handlers.ts';
import { overviewHandlers } from '../api/overview-handlers.ts';
import { packHandlers } from '../api/pack-handlers.ts';
import type { Parts } from '../api/parts.ts';
import { relayHandlers } from '../api/relay-handlers.ts';
import { secretHandlers } from '../api/secret-handlers.ts';
import { sessionHandlers } from '../api/session-handlers.ts';
import { shellHandlers } from '../api/shell-handlers.ts';
import { siteHandlers } from '../api/site-handlers.ts';
import { Plans } from '../api/sites/plans.ts';
import { Sites } from '../api/sites/site-page.ts';
import { tokenHandlers } from '../api/token-handlers.ts';
import { vulnerabilityHandlers } from '../api/vulnerability-handlers.ts';
import { webHandlers } from '../api/web-handlers.ts';
import { windowHandlers } from '../api/window-handlers.ts';
import { Maintenance } from '../content/maintenance/maintenance.ts';
import { classifyHosts } from '../query/select.ts';
import { watchHosts } from '../run/automatic/watch.ts';
import type { Database } from '../store/core/database.ts';
import { openParts, type Setup } from './open-parts.ts';
import { openWorkflows } from './open-workflows.ts';
import { createRequestListener } from './routes.ts';
import { createRuns } from './run-service.ts';
import { acceptUpgrades } from './upgrades.ts';

/** Starts everything that only the leader runs. In a cluster, `ended` is aborted as soon as it no longer leads. */
export async function openServices(
  setup: Setup,
  database: Database,
  opened: AsyncDisposableStack,
  ended?: AbortSignal,
): Promise<Parts> {
  const { options, log, frontDoor, integrations, ci } = setup;
  ended?.addEventListener('abort', () => frontDoor.close());
  opened.defer(() => frontDoor.dropWebsockets());
  const parts = await openParts(setup, database, opened, ended);
  const { hub } = parts;
  // Release the agents at once, even if other services are slow to stop.
  ended?.addEventListener('abort', () => void hub.close().then(() => parts.relays[Symbol.dispose]()));
  const commands = new AdHocCommands(parts);
  const runs = await createRuns(parts, commands);
  // Runs wait for hosts, so close the connections first to release them.
  opened.defer(() => hub.close().then(() => runs.close()));
  const plans = new Plans(database, hub);
  const sites = new Sites(database, hub);
  const shells = await Shells.open(parts);
  opened.defer(() => shells.close());
  const maintenance = new Maintenance(parts);
  opened.defer(() => maintenance.close());
  const runMethods = {
    ...runs.handlers,
    ...siteHandlers(database, sites, plans, runs.handlers['runs.start']),
    ...approvalHandlers(parts, plans, runs.handlers['runs.start']),
  };
  const workflows = openWorkflows(parts, runs, { ...options, integrations, ci });
  const hostWatch = watchHosts({ ...runs, methods: runs.handlers }, workflows.notify);
  opened.defer(hostWatch.stop);
  const fleetMethods = fleetHandlers(parts, commands, new AgentUpgrades(parts, commands));
  const handlers = {
    ...runMethods,
    ...hostWatch.handlers,
    ...workflows.handlers,
    'approvals.approve': workflows.withFreshBranch(runMethods['approvals.approve']),
    ...fleetMethods,
    ...inspectionHandlers(fleetMethods['command.run']),
    ...ansibleHandlers(parts, runs.ansible),
    ...dashboardHandlers(parts),
    ...windowHandlers(database, runs.siteOf),
    ...hostHandlers(parts),
    ...vulnerabilityHandlers(parts),
    ...historyHandlers(parts),
    ...liveHandlers(parts),
    ...enrollHandlers(parts),
    ...relayHandlers(parts),
    ...clusterHandlers(parts),
    ...controllerHandlers(parts),
    ...dataHandlers(parts, maintenance),
    ...secretHandlers(parts, workflows.protectBackupKey),
    ...authorityHandlers(parts),
    ...tokenHandlers(parts),
    ...sessionHandlers(parts),
    ...artifactHandlers(parts),
    ...offlineHandlers(parts),
    ...packHandlers(parts),
    ...driftHandlers(parts, runs.checkDrift),
    ...changeHandlers({
      ...parts,
      undecidedHosts: async (query, reach) => (await classifyHosts(database, hub.isLinked, query, reach)).unknown,
    }),
    ...overviewHandlers({ ...parts, methods: runMethods, progressOf: runs.progressOf }),
    ...webHandlers(parts),
    ...exchangeHandlers(parts, runs.ansible),
    ...shellHandlers(parts, shells),
  };
  await workflows.start(handlers, opened);
  const certificates = new ServiceCertificates({ ...parts, services: parts.serviceCa, catalogOf: runs.catalogOf });
  const request = createRequestListener(parts, handlers, certificates, runs.keptFor, workflows.routes);
  if (ended?.aborted) return parts;
  frontDoor.open({ request, upgrade: acceptUpgrades(parts, handlers, request) });
  // In standalone mode, the CLI uploads the agent itself.
  if (!options.standalone) parts.published().catch((err: unknown) => log.error({ err }, 'could not package the agent'));
  return parts;
}
