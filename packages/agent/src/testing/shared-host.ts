import type { AssignmentId, CatalogResource, Change, InstanceId, RunId, Sha256 } from '@rolecall/protocol';
import type { Prior } from '@rolecall/resources';
import { providers as builtIn } from '@rolecall/resources/providers';
import type { HostFor } from '../host/contract.ts';
import { resource } from './memory.ts';
import { TestSite } from './site.ts';

interface Options {
  /** The new catalogs of the other roles in the run, by role. */
  readonly beside?: Readonly<Record<string, readonly CatalogResource[]>>;
  /** More fields for each of those siblings. */
  readonly details?: { readonly applied?: Sha256; readonly due?: true };
  readonly undo?: RunId;
}

const instanceOf = (role: string) => `${role}@db-1` as InstanceId;
const lineOf = ({ action, key, reason }: Change): string =>
  `${action} ${key}${reason === undefined ? '' : ` (${reason.split(';')[0]})`}`;

/** A `directory`, `file` or `absent` that `SharedHost` keeps in memory. */
export function pathResource(kind: string, path: string, more: object = {}, params = {}): CatalogResource {
  return { ...resource(kind, path, { path, value: 'on', content: '', ...params }), ...more };
}

/** Imitates `realpath -mz` on a host whose only symbolic link is /alias, which points to the root directory. */
export async function fakeRealpath(argv: readonly string[]) {
  const stdout = argv.slice(3).map((path) => `${path.replace(/^\/alias(\/|$)/, '/')}\0`);
  return { exitCode: 0, signal: null, timedOut: false, stdout: stdout.join(''), stderr: '' };
}

/** An agent with several roles. Its paths are in memory. */
export class SharedHost {
  readonly site: TestSite;
  readonly #roles = new Set<string>();
  #count = 0;

  static async start(): Promise<SharedHost> {
    const site = await TestSite.start();
    const { providers, setting, store, service } = site.memory;
    const hostFor: HostFor = (work) => ({ ...site.hostFor(work), query: fakeRealpath });
    const part = {
      ...setting,
      shared: {
        inParts: () => true,
        standing: async () => ({}),
        lettingGo: () => undefined,
        priorBeside: async (_host: unknown, _params: unknown, prior: Prior) => prior,
      },
    };
    const paths = { directory: store, file: setting, cron: setting, absent: setting, link: setting };
    const restorable = { ...service, capture: async () => ({}), restore: async () => {} };
    site.startAgent({
      providers: { ...providers, ...paths, part, service: restorable, command: builtIn.command },
      hostFor,
    });
    await site.linked();
    return new SharedHost(site);
  }

  private constructor(site: TestSite) {
    this.site = site;
  }

  put(role: string, resources: readonly CatalogResource[], undo: RunId | null = null): Sha256 {
    return this.site.put(resources, { instance: instanceOf(role), undo });
  }

  #request(role: string, resources: readonly CatalogResource[], { beside = {}, undo, details }: Options) {
    const siblings = Object.entries(beside).map(([other, theirs]) => ({
      instance: instanceOf(other),
      catalog: this.put(other, theirs),
      ...details,
    }));
    return { catalog: this.put(role, resources, undo), siblings };
  }

  /** Empties the ledger, which is faster than starting another agent. */
  async removeRoles(): Promise<void> {
    for (const role of this.#roles) await this.apply(role, []);
    this.#roles.clear();
  }

  async plan(role: string, resources: readonly CatalogResource[], options: Omit<Options, 'details'> = {}) {
    const { controller } = this.site;
    const id = `p${++this.#count}`;
    const request = this.#request(role, resources, options);
    controller.send({ type: 'plan', id, instance: instanceOf(role), sealed: [], simulate: false, ...request });
    const parts = () => controller.messages('planned').filter((message) => message.id === id);
    const { warnings } = await controller.until(() => parts().find(({ last }) => last));
    return { warnings, lines: parts().flatMap(({ changes }) => changes.map(lineOf)) };
  }

  async apply(role: string, resources: readonly CatalogResource[], options: Options = {}) {
    const { controller } = this.site;
    const run = `r-${String(++this.#count).padStart(4, '0')}` as RunId;
    const assignment = `${run}/${instanceOf(role)}/converge/1` as AssignmentId;
    const before = controller.reports.length;
    if (resources.length > 0) this.#roles.add(role);
    controller.send(this.site.applyMessage([], { assignment, ...this.#request(role, resources, options) }));
    const { fault } = await controller.until(() => controller.finished(assignment));
    const reports = controller.reports.slice(before);
    return {
      run,
      fault,
      lines: reports.flatMap(({ body }) => (body.report === 'resource' ? lineOf(body.change) : [])),
    };
  }
}
