import type { CatalogResource, JsonObject, KindName } from '@rolecall/protocol';
import type { AnyProvider, Host, Observed, PendingRestart, Provider } from '@rolecall/resources';
import { ResourceError } from '@rolecall/resources/error';
import { pendingRestarts } from '@rolecall/resources/pending-restarts';
import type { BoundResource } from '../apply/engine/bound.ts';
import type { PendingRestartLedger } from '../host/contract.ts';

interface SettingParams {
  readonly name: string;
  readonly value: string;
}
interface ServiceParams {
  readonly name: string;
  readonly restartOn?: readonly string[];
}

/** An in-memory host for engine tests: a table of settings and a log of operations. */
export class MemoryHost implements PendingRestartLedger {
  readonly settings = new Map<string, string>();
  readonly restartsByService = new Map<string, PendingRestart[]>();
  readonly log: string[] = [];
  /** Settings whose write fails before or after taking effect, or is silently ignored. */
  readonly failing = new Map<string, 'before' | 'after' | 'ignored'>();
  reads = 0;

  readonly host: Host = {
    stat: async () => undefined,
    list: async () => [],
    readFile: async () => new Uint8Array(),
    writeFile: async (path) => void this.log.push(`file ${path}`),
    makeDirectory: async () => {},
    makeLink: async () => {},
    setAttributes: async () => {},
    removeEntry: async () => {},
    query: async () => ({ exitCode: 0, signal: null, timedOut: false, stdout: '', stderr: '' }),
    run: async () => ({ exitCode: 0, signal: null, timedOut: false, stdout: '', stderr: '' }),
    unpack: async () => {},
    owed: async (service) => this.restartsByService.get(service) ?? [],
    settle: async (service) => void this.restartsByService.delete(service),
  };

  async expect(service: string, action: 'restart' | 'reload', because: string): Promise<void> {
    this.log.push(`expect ${service} ${because}`);
    const others = (this.restartsByService.get(service) ?? []).filter((pending) => pending.because !== because);
    this.restartsByService.set(service, [...others, { action, because }]);
  }
  async confirm(service: string, because: string): Promise<void> {
    this.log.push(`confirm ${service} ${because}`);
  }
  async withdraw(service: string, because: string): Promise<void> {
    this.log.push(`withdraw ${service} ${because}`);
    this.restartsByService.set(
      service,
      (this.restartsByService.get(service) ?? []).filter((pending) => pending.because !== because),
    );
  }

  /** `setting`: a name-value pair. */
  readonly setting: Provider<SettingParams, { value: string }> = {
    want: ({ value }) => ({ value }),
    read: async (_, resources) => {
      this.reads++;
      return resources.map(({ name }): Observed<{ value: string }> => {
        const value = this.settings.get(name);
        if (value === '?') return { is: 'unknown', reason: 'the disk is on fire' };
        return value === undefined ? { is: 'absent' } : { is: 'present', state: { value } };
      });
    },
    write: async (_, changes) => {
      for (const { params } of changes) this.#set(params);
    },
    remove: async (_, { name }) => {
      this.log.push(`remove ${name}`);
      this.settings.delete(name);
    },
    capture: async (_, { name }) => ({ state: { value: this.settings.get(name) ?? null } }),
    restore: async (_, { name }, { state = {} }) => {
      this.log.push(`restore ${name}`);
      if (typeof state.value === 'string') this.settings.set(name, state.value);
      else this.settings.delete(name);
    },
  };

  /** `store`: a setting that holds data. */
  readonly store: Provider<SettingParams, { value: string }> = {
    ...this.setting,
    holdsData: true,
    keptIfOmitted: ['owner'],
    neededBy: async (_, removed, withData) =>
      removed.map(({ name }, i) =>
        this.settings.get(name) === 'filled' && !withData?.[i] ? 'it is in use' : undefined,
      ),
    warningsAboutEdit: (before: object, params: object) =>
      'server' in before && !('server' in params) ? [`it stays on ${before.server}` as never] : [],
  };

  /** `disk`: a store that undo keeps once it has been created. */
  readonly disk: Provider<SettingParams, { value: string }> = {
    ...this.store,
    keptByUndo: ({ state = {} }) => (state.value === null ? 'it may hold data' : undefined),
  };

  /** `pause`: a resource that leaves no state behind. */
  readonly pause: Provider<SettingParams, { value: string }> = {
    ...this.setting,
    leavesNothing: true,
    remove: () => Promise.reject(new Error('a pause is not removed')),
  };

  /** `service`: up to date unless a restart is pending. */
  readonly service: Provider<ServiceParams, { upToDate: boolean }> = {
    want: () => ({ upToDate: true }),
    read: async (host, resources) =>
      Promise.all(
        resources.map(async ({ name }): Promise<Observed<{ upToDate: boolean }>> => {
          const pending = await pendingRestarts(host, name);
          return { is: 'present', state: { upToDate: pending.length === 0 } };
        }),
      ),
    write: async (host, changes) => {
      for (const { params } of changes) {
        this.log.push(`restart ${params.name}`);
        await host.settle(params.name);
      }
    },
    remove: async () => {},
    listensTo: ({ restartOn = [] }) => restartOn.map((because) => ({ action: 'restart', because })),
  };

  /** `command`: runs `name` unless the setting `creates` exists, and then creates it. */
  readonly command: Provider<{ name: string; creates?: string; onInterrupted?: 'rerun' }, object> = {
    want: () => ({}),
    read: async (_, resources) =>
      resources.map(({ creates }) =>
        creates !== undefined && this.settings.has(creates) ? { is: 'present', state: {} } : { is: 'absent' },
      ),
    write: async (host, changes) => {
      for (const { params } of changes) {
        this.log.push(`run ${params.name}`);
        const done = await host.run({ argv: [params.name], timeoutMs: 1000 });
        if (done.exitCode !== 0)
          throw new ResourceError('command_failed', `${params.name} ended with ${done.exitCode}`);
        if (params.creates !== undefined) this.settings.set(params.creates, 'made');
      }
    },
    remove: async () => {},
    provable: ({ creates }) => creates !== undefined,
    repeatable: ({ onInterrupted }) => onInterrupted === 'rerun',
    action: 'run',
  };

  /**
   * `pack`: a setting that is written in a batch with its neighbours, like a package. If any of them is set to fail
   * `before`, none is written. `named` controls whether the error identifies the culprit.
   */
  readonly pack: Provider<SettingParams, { value: string }> = {
    ...this.setting,
    together: true,
    write: async (host, changes) => {
      this.log.push(`pack ${changes.map(({ params }) => params.name).join(' ')}`);
      const refused = changes.find(({ params }) => this.failing.get(params.name) === 'before');
      if (refused !== undefined) throw this.#packError(refused.params);
      const wrong: SettingParams[] = [];
      for (const { params } of changes) {
        const failure = this.failing.get(params.name);
        if (failure !== 'ignored') this.settings.set(params.name, params.value);
        if (failure === 'after') wrong.push(params);
        await host.run({ argv: ['pack', params.name], timeoutMs: 1000 });
      }
      if (wrong[0] !== undefined) throw this.#packError(wrong[0]);
    },
  };
  /** Whether a `pack` error identifies the resource that failed. */
  named = true;

  readonly providers: Readonly<Record<string, AnyProvider>> = {
    setting: this.setting,
    store: this.store,
    disk: this.disk,
    pause: this.pause,
    pack: this.pack,
    service: this.service,
    command: this.command,
  };

  #packError(params: SettingParams): ResourceError {
    const message = this.named ? `${params.name} is broken` : 'something is broken';
    return new ResourceError('command_failed', message, this.named ? { concerns: [params] } : {});
  }

  /** Additional settings that appear when a setting is written, like the files of a package. Keyed by setting name. */
  readonly brings = new Map<string, readonly (readonly [name: string, value: string])[]>();

  #set({ name, value }: SettingParams): void {
    const failure = this.failing.get(name);
    if (failure === 'before') throw new ResourceError('command_failed', `${name} cannot be set to ${value}`);
    this.log.push(`set ${name}`);
    if (failure !== 'ignored') this.settings.set(name, value);
    for (const [brought, as] of this.brings.get(name) ?? []) this.settings.set(brought, as);
    if (failure === 'after') throw new ResourceError('command_failed', `${name} was set, then all went wrong`);
  }
}

/** Builds a catalog resource. */
export const resource = (kind: string, key: string, params: JsonObject = {}): CatalogResource => ({
  kind: kind as KindName,
  key,
  params: { name: key, ...params },
  source: { file: 'site.ts', line: 1, column: 1 },
});

/** Binds resources to an in-memory host. */
export const bindTo = (
  memory: MemoryHost,
  resources: readonly CatalogResource[],
  hide: readonly string[] = [],
): BoundResource[] =>
  resources.map((entry, index) => ({
    index,
    resource: entry,
    params: entry.params,
    marked: false,
    provider: memory.providers[entry.kind] as AnyProvider,
    host: memory.host,
    hide,
  }));
