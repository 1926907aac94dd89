import { setMaxListeners } from 'node:events';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { MAX_RELAY_CONNECTIONS } from '../agents/relays/multiplexer.ts';
import { openLog } from '../log.ts';
import { listenSecure } from '../server/listen.ts';
import { lockData } from '../store/disk/data-lock.ts';
import { RelayedAgents } from './agents.ts';
import { BlobCache } from './blob-cache.ts';
import { loadOrJoin } from './join.ts';
import { relayRequests } from './requests.ts';
import { tlsOptionsOf, writeSettings } from './settings.ts';
import { Uplink } from './uplink.ts';

export interface RelayOptions {
  /** The directory for its settings and cache. Created if it is missing. */
  readonly directory: string;
  /** The token from `controller relays add`. Only the first start needs it. */
  readonly token?: string | undefined;
  /** Defaults to the port in the relay's URL. */
  readonly port?: number | undefined;
  readonly cacheBytes: number;
  readonly logLevel?: string | undefined;
}

export interface RunningRelay {
  readonly name: string;
  readonly url: string;
  close(): Promise<void>;
}

/**
 * Starts a relay. Once it has joined, it starts even if no controller is reachable.
 * @throws ControllerError `data_in_use`, `port_in_use`, or the reason why it could not join
 */
export async function startRelay(options: RelayOptions): Promise<RunningRelay> {
  const { directory } = options;
  const log = openLog(options.logLevel);
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  await using opened = new AsyncDisposableStack();
  opened.adopt(lockData(directory), (lock) => lock.release());
  const settings = await loadOrJoin(directory, options.token);
  const { name, url } = settings;
  const cache = new BlobCache(join(directory, 'cache'), options.cacheBytes, log);
  const uplink = new Uplink(settings, log);
  opened.defer(() => uplink.stop());
  const stopped = opened.adopt(new AbortController(), (stop) => stop.abort()).signal;
  setMaxListeners(0, stopped);
  const agents = new RelayedAgents(url, uplink, log);
  opened.defer(() => agents.close());
  const port = options.port ?? Number(new URL(url).port || 443);
  const server = await listenSecure(tlsOptionsOf(settings), port, relayRequests({ uplink, cache, log, stopped }));
  opened.defer(() => server.close().closeAllConnections());
  server.maxConnections = MAX_RELAY_CONNECTIONS;
  server.on('upgrade', agents.upgrade);
  uplink.on('settings', (changed) => {
    server.setSecureContext(tlsOptionsOf(changed));
    try {
      writeSettings(directory, changed);
    } catch (err) {
      log.error({ err }, "could not save the relay's certificate and the controllers' addresses");
    }
  });
  uplink.start();
  const running = opened.move();
  return { name, url, close: () => running.disposeAsync() };
}
