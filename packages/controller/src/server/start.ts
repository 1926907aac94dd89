import { once } from 'node:events';
import { chmodSync, mkdirSync, rmSync } from 'node:fs';
import type { Server } from 'node:http';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { pino } from 'pino';
import { AdHocCommands } from '../agents/commands/ad-hoc-commands.ts';
import { type AgentFiles, publish } from '../agents/enroll/agent-files.ts';
import { builtOrImported } from '../agents/enroll/imported-agent.ts';
import { ServiceCertificates } from '../agents/enroll/service-certificate.ts';
import { AgentHub } from '../agents/hub/hub.ts';
import type { HubOptions } from '../agents/hub/options.ts';
import { Admission } from '../agents/packs/admission.ts';
import { RelayConnections } from '../agents/relays/connections.ts';
import { Shells } from '../agents/shells/shells.ts';
import { AgentUpgrades } from '../agents/upgrade/upgrades.ts';
import { approvalHandlers } from '../api/approval-handlers.ts';
import { artifactHandlers } from '../api/artifact-handlers.ts';
import { authorityHandlers } from '../api/authority-handlers.ts';
import { changeHandlers } from '../api/change-handlers.ts';
import { controllerHandlers } from '../api/controller-handlers.ts';
import { dataHandlers } from '../api/data-handlers.ts';
import { driftHandlers } from '../api/drift-handlers.ts';
import { enrollHandlers } from '../api/enroll-handlers.ts';
import { fleetHandlers } from '../api/fleet-handlers.ts';
import { historyHandlers } from '../api/history-handlers.ts';
import { hostHandlers } from '../api/host-handlers.ts';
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
import { tokenHandlers } from '../api/token-handlers.ts';
import { vulnerabilityHandlers } from '../api/vulnerability-handlers.ts';
import { webHandlers } from '../api/web-handlers.ts';
import { CiRules } from '../auth/oidc/ci.ts';
import { Operators } from '../auth/operators/operators.ts';
import { Sessions } from '../auth/operators/sessions.ts';
import { Secrets } from '../auth/secrets/secrets.ts';
import { externalSecrets } from '../auth/secrets/stores.ts';
import { Artifacts } from '../content/artifacts/artifacts.ts';
import { DEFAULT_QUOTA, type Limits } from '../content/artifacts/storage-limits.ts';
import { SNAPSHOT } from '../content/backup/snapshot.ts';
import { Blobs } from '../content/blobs/blobs.ts';
import { type DownloadLimits, DownloadSlots } from '../content/blobs/download-slots.ts';
import { Maintenance } from '../content/maintenance/maintenance.ts';
import { readIntegrations } from '../contract/integrations.ts';
import { HostCa, type Lifetimes } from '../pki/ca/host-ca.ts';
import { ServiceCa } from '../pki/ca/service-ca.ts';
import { CertificateNotes } from '../pki/renewal/notes.ts';
import { Renewals } from '../pki/renewal/renewals.ts';
import { classifyHosts, selectHosts } from '../query/select.ts';
import { controllerVersion } from '../release.ts';
import { watchHosts } from '../run/automatic/watch.ts';
import { Audit } from '../store/audit-log/audit.ts';
import { lockData } from '../store/data-lock.ts';
import type { Database } from '../store/database.ts';
import { openStore } from '../store/open-store.ts';
import { defaultAddress, parseAdvertised, urlOf } from './advertise.ts';
import { type CertificateFiles, followBrowserCertificate } from './browser-certificate.ts';
import { listenLocal, listenSecure, portOf } from './listen.ts';
import { memoizeAsync } from './memoize-async.ts';
import { openSignIn, type SignInOptions } from './open-provider.ts';
import { openWorkflows } from './open-workflows.ts';
import { createRequestListener } from './routes.ts';
import { createRuns } from './run-service.ts';
import { keepCertificateFresh, secureContextOf } from './server-certificate.ts';
import { openStandalone, type Standalone } from './standalone.ts';
import { acceptUpgrades } from './upgrades.ts';

const LOOPBACK = '127.0.0.1';

export interface ControllerOptions {
  /** The data directory. Created if it is missing. */
  readonly data: string;
  /** 0 picks a free port. */
  readonly port: number;
  /** The names or addresses at which hosts reach this machine, separated by commas. New hosts enroll at the first. */
  readonly advertise?: string;
  /** Listens only on loopback, for agents that the CLI starts and tunnels. */
  readonly standalone?: boolean;
  readonly logLevel?: string;
  /** Interval between drift checks. They are disabled if omitted. */
  readonly driftEveryMs?: number;
  /** A program to run for each notification. */
  readonly notify?: string;
  /** A JSON file with secret stores, notification endpoints, rules for CI jobs and settings for git. */
  readonly integrations?: string;
  /** For tests: the clock of schedules, in epoch milliseconds. */
  readonly now?: () => number;
  /** A browser-trusted certificate, for a name that agents do not use. */
  readonly browserCertificate?: CertificateFiles;
  /** Single sign-on for operators without a token. */
  readonly signIn?: SignInOptions;
  /** Storage limits for artifacts. The default quota is 50 GiB. */
  readonly artifacts?: Limits;
  /** Concurrency limits for large blob downloads. */
  readonly turns?: DownloadLimits;
  /** Returns the agent files served to hosts. By default they are built from the agent package. */
  readonly agentFiles?: () => Promise<AgentFiles>;
  /** For tests: shorter timeouts for detecting cloned hosts. */
  readonly clones?: Pick<HubOptions, 'cloneProbeMs' | 'cloneHoldMs'>;
  /** For expiry tests: short certificate lifetimes, and the server's check interval in milliseconds. */
  readonly lifetimes?: Lifetimes & { readonly lookMs: number };
}

export interface RunningController {
  /** Exposed for tests. */
  readonly database: Database;
  readonly url: string;
  readonly port: number;
  /** Set if it was started with `standalone`. */
  readonly standalone?: Standalone;
  /** Disconnects the agents, closes everything and unlocks the data directory. Runs resume at the next start. */
  close(): Promise<void>;
}

/**
 * Starts a controller.
 * @throws ControllerError `data_in_use`, `port_in_use`, `damaged_store`
 */
export async function startController(options: ControllerOptions): Promise<RunningController> {
  const { data } = options;
  mkdirSync(data, { recursive: true, mode: 0o700 });
  // Restrict an existing directory too, since its files are private.
  chmodSync(data, 0o700);
  const lock = lockData(data);
  // Resources are closed in reverse order, even if startup fails halfway.
  await using opened = new AsyncDisposableStack();
  opened.defer(() => lock.release());
  const started = await start(options, opened);
  const running = opened.move();
  return { ...started, close: () => running.disposeAsync() };
}

async function start(
  options: ControllerOptions,
  opened: AsyncDisposableStack,
): Promise<Omit<RunningController, 'close'>> {
  const { data } = options;
  const log = pino({ level: options.logLevel ?? 'info' }, pino.destination(2));
  const integrations = readIntegrations(options.integrations);
  const ci = new CiRules(integrations.ci);
  rmSync(join(data, SNAPSHOT), { recursive: true, force: true });
  const database = await openStore(data);
  opened.defer(async () => database.close());
  const audit = new Audit(database);
  const hostCa = await HostCa.open(join(data, 'ca'), options.lifetimes);
  const advertised = options.advertise === undefined ? [] : parseAdvertised(options.advertise);
  const advertise = advertised[0] ?? (options.standalone ? LOOPBACK : defaultAddress());
  const names = [...new Set([advertise, ...advertised, hostname(), 'localhost', LOOPBACK])];
  const blobs = new Blobs(database, join(data, 'blobs'));
  const limits = options.artifacts ?? { quota: DEFAULT_QUOTA };
  const artifacts = await Artifacts.open({ database, blobs, folder: join(data, 'uploads'), limits });
  let serve: Parameters<typeof listenSecure>[2] = (_, response) => response.writeHead(503).end();
  const listener: typeof serve = (request, response) => serve(request, response);
  const signIn = openSignIn(options.signIn, log);
  opened.defer(signIn.stop);
  const onReloadError = (err: unknown) =>
    log.error({ err }, 'could not reload the browser certificate; keeping the previous one');
  const forBrowsers =
    options.browserCertificate &&
    followBrowserCertificate(
      options.browserCertificate,
      names,
      hostCa.certificate,
      onReloadError,
      options.lifetimes?.lookMs,
    );
  opened.defer(() => forBrowsers?.stop());
  const secure = await listenSecure(
    {
      ...(await secureContextOf(hostCa, names)),
      SNICallback: (name, callback) => callback(null, forBrowsers?.now().contextFor(name)),
    },
    options.port,
    listener,
    options.standalone ? LOOPBACK : undefined,
  );
  opened.defer(() => closeServer(secure));
  const failed = (err: unknown) => log.error({ err }, "the server's certificate could not be renewed");
  opened.defer(keepCertificateFresh(secure, hostCa, names, failed, options.lifetimes?.lookMs));
  const local = await listenLocal(data, listener);
  opened.defer(() => closeServer(local));
  const addresses = advertised.map((name) => urlOf(name, portOf(secure)));
  const cluster = { addresses: () => addresses, ownAddresses: addresses };
  const relays = opened.use(new RelayConnections({ ...cluster, hostCa, log }));
  const hub = await AgentHub.open({
    ...options.clones,
    database,
    audit,
    log,
    ...cluster,
    smallCatalog: (hash) => blobs.small(hash),
  });
  opened.defer(() => hub.close());
  const url = urlOf(advertise, portOf(secure));
  const agentFiles = memoizeAsync(options.agentFiles ?? (() => builtOrImported(database, blobs)));
  const serviceCa = await ServiceCa.open(join(data, 'services-ca'));
  const secrets = await Secrets.open(database, join(data, 'secrets.key'));
  const operators = new Operators(database, data);
  const browserName = forBrowsers?.now().name;
  const parts: Parts = {
    data,
    url,
    standalone: options.standalone ? { abandoned: new Set() } : undefined,
    database,
    hub,
    relays,
    blobs,
    artifacts,
    serviceCa,
    secrets,
    externalSecrets: externalSecrets(integrations.secretStores, secrets),
    renewals: new Renewals({ database, blobs, secrets, serviceCa, audit }),
    notes: new CertificateNotes(),
    audit,
    log,
    hostCa,
    admission: await Admission.open({ database, hostCa, blobs, hub, log }),
    operators,
    sessions: new Sessions(database, operators, (name) => ci.groupsOf(name) ?? signIn.groups()),
    provider: signIn.provider,
    groups: signIn.groups,
    pageUrl: browserName && `https://${browserName}:${portOf(secure)}`,
    version: controllerVersion(),
    turns: new DownloadSlots(options.turns),
    agentFiles,
    published: memoizeAsync(async () => publish(blobs, await agentFiles())),
    selectHosts: async (query, site, reach) =>
      (await selectHosts(database, hub.isLinked, query, site, reach)).map(({ host }) => host.name),
  };
  const runs = await createRuns(parts);
  // Runs wait for hosts, so close the connections first to release them.
  opened.defer(() => hub.close().then(() => runs.close()));
  const commands = new AdHocCommands(parts);
  const plans = new Plans(database, hub);
  const shells = await Shells.open(parts);
  opened.defer(() => shells.close());
  const maintenance = new Maintenance(parts);
  opened.defer(() => maintenance.close());
  const runMethods = {
    ...runs.handlers,
    ...siteHandlers(parts, plans, runs.handlers['runs.start']),
    ...approvalHandlers(parts, plans, runs.handlers['runs.start']),
  };
  const workflows = openWorkflows(parts, runs, { ...options, integrations, ci });
  const hostWatch = watchHosts({ ...runs, verbs: runs.handlers }, workflows.notify);
  opened.defer(hostWatch.stop);
  const handlers = {
    ...runMethods,
    ...hostWatch.handlers,
    ...workflows.handlers,
    ...fleetHandlers(parts, commands, new AgentUpgrades(parts, commands)),
    ...hostHandlers(parts),
    ...historyHandlers(parts),
    ...liveHandlers(parts),
    ...enrollHandlers(parts),
    ...relayHandlers(parts),
    ...controllerHandlers(parts),
    ...dataHandlers(parts, maintenance),
    ...secretHandlers(parts),
    ...authorityHandlers(parts),
    ...tokenHandlers(parts),
    ...sessionHandlers(parts),
    ...artifactHandlers(parts),
    ...offlineHandlers(parts),
    ...packHandlers(parts),
    ...vulnerabilityHandlers(parts),
    ...driftHandlers(parts, runs.checkDrift),
    ...changeHandlers({
      ...parts,
      undecidedHosts: async (query, reach) => (await classifyHosts(database, hub.isLinked, query, reach)).unknown,
    }),
    ...overviewHandlers({ ...parts, verbs: runMethods, progressOf: runs.progressOf }),
    ...webHandlers(parts),
    ...shellHandlers(parts, shells),
  };
  await workflows.start(handlers, opened);
  const certificates = new ServiceCertificates({ ...parts, services: parts.serviceCa, catalogOf: runs.catalogOf });
  serve = createRequestListener(parts, handlers, certificates, runs.keptFor, workflows.routes);
  secure.on('upgrade', acceptUpgrades(parts, handlers, serve));
  // The CLI uploads the agent itself.
  if (options.standalone) return { database, url, port: portOf(secure), standalone: openStandalone(parts) };
  parts.published().catch((error: unknown) => log.error({ err: error }, 'could not package the agent'));
  return { database, url, port: portOf(secure) };
}

async function closeServer(server: Pick<Server, 'close' | 'closeAllConnections' | 'once'>): Promise<void> {
  const closed = once(server as Server, 'close');
  server.close();
  server.closeAllConnections();
  await closed;
}
