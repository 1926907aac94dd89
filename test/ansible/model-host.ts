import { isDeepStrictEqual } from 'node:util';
import { provider } from '@rolecall/ansible/host-task';
import type { Host } from '@rolecall/roles/provider';
import type { Resource } from './model.ts';

type Event = Record<string, unknown>;

const COMPLETED = { exitCode: 0, signal: null, timedOut: false, stdout: '', stderr: '' };

/** Applies resources in order, and tracks the changes that trigger later ones, as an agent does. */
export abstract class TestAgent {
  /** The changes that each resource has not yet acted on. */
  readonly #pendingRestarts = new Map<string, string[]>();
  protected abstract readonly host: Partial<Host>;

  /** Applies a resource of a built-in kind. Returns true if it had something to do. */
  protected abstract applyBuiltIn(resource: Resource): boolean;

  async applyAll(resources: readonly Resource[]): Promise<void> {
    for (const resource of resources) {
      if (!(await this.#applyOne(resource)) || resource.params.changesNothing) continue;
      const id = `${resource.kind}:${resource.key}`;
      for (const { kind, key } of resources.filter(({ params }) => (params.follows ?? params.runOn)?.includes(id)))
        this.#pendingRestarts.set(`${kind}:${key}`, [...(this.#pendingRestarts.get(`${kind}:${key}`) ?? []), id]);
    }
  }

  async #applyOne(resource: Resource): Promise<boolean> {
    const { kind, key, params } = resource;
    if (kind !== 'ansible.task')
      return (
        (params.runOn === undefined || this.#pendingRestarts.delete(`${kind}:${key}`)) && this.applyBuiltIn(resource)
      );
    const host = {
      ...this.host,
      owed: async (id) => (this.#pendingRestarts.get(id) ?? []).map((because) => ({ action: 'run', because })),
      settle: async (id) => void this.#pendingRestarts.delete(id),
    } satisfies Partial<Host> as Partial<Host> as Host;
    const [found] = await provider.read(host, [params]);
    if (found?.is !== 'absent') return false;
    return !isDeepStrictEqual(await provider.write(host, [{ params, found }]), { changed: false });
  }
}

/** Returns events in the format of record.py. Host tasks run through their provider, but modules are only recorded. */
export class ModelHost extends TestAgent {
  readonly #files = new Map<string, string>();
  #events: Event[] = [];

  async apply(resources: readonly Resource[]): Promise<readonly Event[]> {
    this.#events = [];
    await this.applyAll(resources);
    return this.#events;
  }

  protected applyBuiltIn({ kind, key, params }: Resource): boolean {
    if (kind === 'file') return this.#write(key, params.content, 'root');
    const { argv, environment = {}, user = 'root' } = params;
    if (argv[0] === 'rm') return this.#files.delete(argv.at(-1));
    if (argv[0] === 'install') this.#files.set(argv.at(-1), '');
    else if (argv[3] === 'chown') Object.assign(this.#events.at(-1) ?? {}, { user: argv[4] });
    else this.#events.push({ run: argv.at(-1), environment, user });
    return true;
  }

  #write(path: string, content: string, user: string): boolean {
    if (this.#files.get(path) === content) return false;
    this.#files.set(path, content);
    this.#events.push({ write: path, content, user });
    return true;
  }

  /** record.py answers in the same way. */
  #runModule(input: string): void {
    const { arguments: args, file, environment, user = 'root', result } = JSON.parse(input);
    if (file !== undefined) {
      this.#files.set(result, JSON.stringify({ changed: this.#write(args.dest, file, user) }));
      return;
    }
    this.#events.push({ run: args._raw_params, environment, user });
    const words = args._raw_params.split(/\s+/);
    const output = { rc: Number(words.includes('FAIL')), stdout: words.slice(1, 3).join('\n'), stderr: '' };
    this.#files.set(result, JSON.stringify({ changed: true, ...output }));
  }

  protected readonly host: Partial<Host> = {
    stat: async (path) =>
      this.#files.has(path) ? { type: 'file', mode: 0, owner: '', group: '', size: 0 } : undefined,
    makeDirectory: async () => {},
    readFile: async (path) => Buffer.from(this.#files.get(path) ?? ''),
    writeFile: async (path, { content }) => void this.#files.set(path, Buffer.from(content).toString()),
    removeEntry: async (path) => void this.#files.delete(path),
    run: async ({ input = '' }) => {
      this.#runModule(input);
      return COMPLETED;
    },
  };
}
