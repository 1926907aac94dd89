import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { FromAgentOf, ToAgentOf } from '@rolecall/protocol';
import { messageOf } from '../../error.ts';
import { networkMounts } from '../../facts/mount-table.ts';
import type { Log } from '../../log.ts';
import type { InstanceLedger } from '../../state/ledger/ledger.ts';
import type { CatalogStore } from '../catalog/store.ts';
import { isInstallingPackages } from './package-lock.ts';
import { addWatched, type WatchList, watchPaths } from './path-watcher.ts';
import { managedPathsOf, unitOf, visitManaged } from './resources.ts';

interface Deps {
  readonly catalogs: CatalogStore;
  readonly log: Log;
  instances(): readonly InstanceLedger[];
  isIdle(): boolean;
  /** Resolves to false if the controller did not get the message. */
  send(message: FromAgentOf<'touched'>): Promise<boolean>;
}

const MAX_PLANNED = 32;
const DEBOUNCE_MS = 500;
/** Each report causes a drift check. After a burst, a file that keeps changing is reported once per interval. */
const BURST = 10;
const INTERVAL_MS = 60_000;
const MAX_PACKAGE_WAIT_MS = 30 * 60_000;

/** Notifies the controller when a managed file or unit changes outside of an apply. */
export class DriftWatcher {
  readonly #deps: Deps;
  readonly #planned = new Map<string, InstanceLedger>();
  #ledger = '';
  #list: WatchList = new Map();
  #close = (): void => {};
  #timer: NodeJS.Timeout | undefined;
  #pending: { readonly at: number; readonly users: Promise<string[] | null> } | undefined;
  #remote: readonly string[] = [];
  #unsentProblem: string | undefined;
  #busyUntil = 0;
  #stopped = false;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  /** An apply without changes never reaches the ledger, so planned catalogs are watched too. */
  planned({ instance, catalog, applied = catalog }: ToAgentOf<'plan'>): void {
    this.#planned.set(instance, { catalogs: [...new Set([catalog, applied])], others: {} });
    for (const [oldest] of this.#planned) if (this.#planned.size > MAX_PLANNED) this.#planned.delete(oldest);
  }

  /** Watches the resources in the ledger. Never rejects. */
  async refresh(): Promise<void> {
    const { catalogs } = this.#deps;
    const all = [...this.#deps.instances(), ...this.#planned.values()];
    const ledger = JSON.stringify(all);
    if (ledger === this.#ledger) return;
    this.#ledger = ledger;
    try {
      const list: WatchList = new Map();
      // Accessing a network mount can block the whole agent.
      const remote = [...networkMounts({ root: '/' })];
      await visitManaged(all, catalogs, (resource) => {
        const paths = resource.kind === 'exclusive' ? [`${resource.key}/*`] : managedPathsOf(resource);
        for (const path of [...paths, ...unitPaths(unitOf(resource))])
          if (!remote.some((mount) => path.startsWith(`${mount}/`))) addWatched(list, path);
      });
      if (ledger !== this.#ledger) return;
      this.#list = list;
      this.#remote = remote;
      this.#unsentProblem = undefined;
      this.#watch();
    } catch (error) {
      this.#ledger = '';
      this.#warn(error);
    }
  }

  /** Sends the pending report. Call it after reconnecting. */
  async flush(): Promise<void> {
    await this.#sendProblem();
    const pending = this.#pending;
    if (pending === undefined || this.#stopped) return;
    // A repair must not start a service that an upgrade has stopped.
    if (performance.now() - pending.at < MAX_PACKAGE_WAIT_MS && isInstallingPackages()) return this.#schedule();
    this.#pending = undefined;
    this.#busyUntil = Math.max(this.#busyUntil, performance.now()) + INTERVAL_MS;
    const users = await pending.users;
    // Units stop during a shutdown, which is not drift.
    if (await isShuttingDown()) return;
    const ageMs = Math.round(performance.now() - pending.at);
    if (!(await this.#deps.send({ type: 'touched', ageMs, users }))) this.#pending = pending;
  }

  stop(): void {
    this.#stopped = true;
    clearTimeout(this.#timer);
    this.#close();
  }

  #watch(): void {
    if (this.#stopped) return;
    const closePrevious = this.#close;
    this.#close = watchPaths(
      this.#list,
      () => this.#onChange(),
      (error) => this.#warn(error),
      this.#remote,
    );
    closePrevious();
  }

  #onChange(): void {
    if (this.#deps.isIdle()) this.#pending ??= { at: performance.now(), users: loggedInUsers() };
    this.#schedule();
  }

  #schedule(): void {
    const delay = Math.max(DEBOUNCE_MS, this.#busyUntil - performance.now() - BURST * INTERVAL_MS);
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      // A directory may have been created or replaced.
      this.#watch();
      void this.flush();
    }, delay).unref();
  }

  #warn(error: unknown): void {
    this.#deps.log('warning', `cannot watch all managed files, so some drift needs a check: ${messageOf(error)}`);
    this.#unsentProblem = messageOf(error).slice(0, 500);
    void this.#sendProblem();
  }

  async #sendProblem(): Promise<void> {
    const unwatched = this.#unsentProblem;
    if (unwatched === undefined) return;
    this.#unsentProblem = undefined;
    if (!(await this.#deps.send({ type: 'touched', ageMs: 0, users: null, unwatched })))
      this.#unsentProblem = unwatched;
  }
}

/** The links that systemd changes when a unit is started, stopped, masked, enabled or disabled. */
const unitPaths = (unit: string | undefined): readonly string[] =>
  unit === undefined
    ? []
    : [
        `/run/systemd/units/invocation:${unit}`,
        `/etc/systemd/system/${unit}`,
        ...['multi-user', 'timers', 'sockets'].map((target) => `/etc/systemd/system/${target}.target.wants/${unit}`),
      ];

const loggedInUsers = (): Promise<string[] | null> =>
  promisify(execFile)('who', { timeout: 2_000 }).then(
    ({ stdout }) => [...new Set(stdout.match(/^\S{1,64}/gm))].slice(0, 32),
    () => null,
  );

const isShuttingDown = (): Promise<boolean> =>
  new Promise((resolve) =>
    execFile('systemctl', ['is-system-running'], { timeout: 2_000 }, (_, stdout) =>
      resolve(stdout.trim() === 'stopping'),
    ),
  );
