import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { providers } from '@rolecall/resources/providers';
import { type Agent, startAgent } from '../agent.ts';
import { simulate } from '../apply/simulate/simulate.ts';
import { UNCAUGHT_EXIT_CODE } from '../apply/work/crash-loop.ts';
import { jittered } from '../connection/link/backoff.ts';
import { proxyInEnvironment } from '../connection/proxy/settings.ts';
import { messageOf } from '../error.ts';
import { openActivity } from '../facts/activity/activity.ts';
import {
  gatherDetails,
  gatherFacts,
  hardwareAttempts,
  hashFacts,
  installedPackages,
  storedHardware,
} from '../facts/index.ts';
import { answerAsk } from '../facts/probes/index.ts';
import { readSourcePackages } from '../facts/source-packages.ts';
import { watchLists, watchMachine, watchPackages } from '../facts/watch.ts';
import { openHost } from '../host/index.ts';
import { TUNNEL_URL } from '../layout.ts';
import { type Log, logTo } from '../log.ts';
import { readSettings, settingsFiles } from '../settings.ts';
import { VERSION } from '../version.ts';
import { installRunner } from './install-runner.ts';
import { acquireInstanceLock } from './instance-lock.ts';
import { releaseMemoryWhenIdle } from './release-memory.ts';
import { startWatchdogPings } from './watchdog.ts';

/** How often to poll for changes that trigger no notification, such as a stopped service, and to send `usage`. */
const FACTS_POLL_MS = 3_600_000;

/**
 * `agent run`: the daemon. Exits on SIGTERM or SIGINT, and also if the journal fails, in which case systemd restarts
 * it.
 */
export async function run(): Promise<void> {
  const log = logTo((line) => process.stderr.write(line), { debug: process.env.ROLECALL_DEBUG !== undefined });
  process.on('uncaughtException', (error) => exitWithError(log, error, UNCAUGHT_EXIT_CODE));
  const settings = readSettings(process.env.ROLECALL_SETTINGS);
  await acquireInstanceLock(settings.stateFolder);
  log('info', 'agent starting', { version: VERSION, node: process.versions.node, host: settings.host });
  const proxyFile = settingsFiles(settings.settingsFolder).proxy;
  const isTunnelled = settings.controller === TUNNEL_URL;
  // systemd may set these for every unit. Following them would disconnect hosts that have always connected directly.
  if (proxyInEnvironment(process.env) !== undefined && !existsSync(proxyFile) && !isTunnelled)
    log('warning', `ignoring the proxy variables in the environment; to use a proxy, put them in ${proxyFile}`);
  const program = [process.execPath, process.argv[1] ?? ''] as const;
  const runner = installRunner(program, settings.stateFolder, log);
  const folders = { state: settings.stateFolder, memory: settings.runFolder };
  const inventory = { file: join(settings.stateFolder, 'hardware.json') };
  let hardware = storedHardware(inventory);
  const agent = startAgent({
    settings,
    ...(await openHost({ folders, runner, agent: program })),
    providers,
    // The tunnel's source address is loopback, which is of no use to other hosts.
    gatherFacts: (address) => gatherFacts({ hardware, ...(address === undefined || isTunnelled ? {} : { address }) }),
    listSources: async () =>
      isTunnelled ? { unknown: 'only an installed agent reports source packages' } : readSourcePackages(log),
    hashFacts,
    listPackages: () => installedPackages({ root: '/' }),
    gatherDetails: (certificates, facts) => gatherDetails({ certificates }, facts),
    answerAsk,
    activity: openActivity(),
    watchesHost: !isTunnelled,
    simulate: (request) => simulate(request, program),
    log,
    onIdle: releaseMemoryWhenIdle,
    onFatal: (error) => exitWithError(log, error),
  });
  stopOnSignal(agent, log);
  startWatchdogPings(log);
  for (const watch of [watchPackages, watchLists, watchMachine]) watch(() => void agent.gather());
  setInterval(() => void agent.gather(true), jittered(FACTS_POLL_MS, Math.random)).unref();
  // This takes seconds, so it runs in a child process and only once per boot.
  for await (const result of hardwareAttempts(inventory)) {
    hardware = result;
    await agent.gather();
    releaseMemoryWhenIdle();
  }
}

function stopOnSignal(agent: Agent, log: Log): void {
  for (const signal of ['SIGTERM', 'SIGINT'] as const) {
    process.once(signal, () => {
      log('info', 'agent stopping', { signal });
      agent.stop().then(
        () => process.exit(0),
        (error: unknown) => exitWithError(log, error),
      );
    });
  }
}

function exitWithError(log: Log, error: unknown, exitCode = 1): never {
  log('error', `fatal error: ${messageOf(error)}`);
  process.exit(exitCode);
}
