import { chmodSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CiRules } from '../auth/oidc/ci.ts';
import { SNAPSHOT } from '../content/backup/snapshot.ts';
import { readIntegrations } from '../contract/integrations.ts';
import { controllerVersion } from '../release.ts';
import type { Database } from '../store/core/database.ts';
import { lockData } from '../store/disk/data-lock.ts';
import { openStore } from '../store/open-store.ts';
import { joinCluster, type LeaderServices } from './cluster/join.ts';
import { prepareDataDirectory } from './cluster/prepare.ts';
import { hasFragileWork } from './cluster/transition.ts';
import type { ControllerOptions } from './controller-options.ts';
import { openEndpoint } from './endpoint.ts';
import { openServices } from './open-services.ts';
import { openStandalone, type Standalone } from './standalone.ts';

export type { ControllerOptions };

export interface RunningController {
  /** For tests: returns the store, or undefined on a standby. */
  store(): Database | undefined;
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
  const integrations = readIntegrations(options.integrations);
  const ci = new CiRules(integrations.ci);
  rmSync(join(data, SNAPSHOT), { recursive: true, force: true });
  if (options.database === undefined) {
    const database = opened.adopt(await openStore(data), (store) => store.close());
    const setup = { ...(await openEndpoint(options, opened)), options, integrations, ci };
    const parts = await openServices(setup, database, opened);
    return {
      store: () => database,
      url: setup.url,
      port: setup.port,
      ...(options.standalone && { standalone: openStandalone(parts) }),
    };
  }
  await prepareDataDirectory(options.database, data);
  const setup = { ...(await openEndpoint(options, opened)), options, integrations, ci };
  const { url, port, frontDoor } = setup;
  let store: Database | undefined;
  const serve = async (
    database: Database,
    leading: AsyncDisposableStack,
    ended: AbortSignal,
  ): Promise<LeaderServices> => {
    const { hub } = await openServices(setup, database, leading, ended);
    store = leading.adopt(database, () => {
      store = undefined;
    });
    return {
      announceAddresses: hub.announceAddresses,
      isBusy: () => hasFragileWork(database, () => frontDoor.pending()),
    };
  };
  const election = joinCluster(
    { ...setup, database: options.database, takeoverMs: options.takeoverMs, data, serve },
    opened,
  );
  frontDoor.cluster = election;
  await election.start();
  frontDoor.identity = { url, version: controllerVersion() };
  return { store: () => store, url, port };
}
