import { ProgramError } from '@rolecall/roles/program';
import type { Attempt } from '@rolecall/roles/sweep';
import { copyObjects } from '../copy-objects.ts';
import { expire } from '../expire.ts';
import { createIndex } from '../file-index.ts';
import { listingFile } from '../file-names.ts';
import { textOf } from '../http.ts';
import type { Body, CatalogEntry, Job, ListedObject, Listings, Server, Settings, Store } from '../model.ts';
import { claimCluster, restoreObjects } from '../restore-objects.ts';

type Call = <T>(request: string, effect: () => T) => Promise<T>;
export type Contents = Record<string, string>;

/** A file with this content fails to decrypt. */
export const DAMAGED = '???';

async function* bodyOf(text: string | undefined): Body {
  if (text === undefined || text === DAMAGED) throw new ProgramError('the file is damaged');
  yield Buffer.from(text);
}

function fakeServer(objects: Contents, call: Call): Server {
  const describe = (key: string, text = '') => ({
    bucket: 'assets',
    key,
    size: text.length,
    etag: text,
    modified: '',
    headers: {},
  });
  return {
    buckets: () => call('list buckets', () => ['assets']),
    async *list() {
      yield* await call('list', () => Object.entries(objects).map(([key, text]) => describe(key, text)));
    },
    async read({ key }, use) {
      const text = await call(`read ${key}`, () => objects[key]);
      return text === undefined ? undefined : use(bodyOf(text), describe(key, text));
    },
    async create({ key }, body) {
      const text = await textOf({ body });
      await call(`create ${key}`, () => {
        objects[key] ??= text;
      });
    },
  };
}

const fakeStore = (files: Map<string, string>, call: Call): Store => ({
  async *list(directory) {
    for (const [file, text] of await call('list', () => [...files]))
      if (file.startsWith(`${directory}/`)) yield { file, size: text.length };
  },
  read: async (file, use) => use(bodyOf(await call('read', () => files.get(file)))),
  async write({ file }, body) {
    const text = await textOf({ body });
    // As in a directory, an interrupted write leaves a file behind.
    await call('start writing', () => files.set(file, DAMAGED));
    await call('finish writing', () => files.set(file, text));
  },
  remove: (file) => call('remove', () => void files.delete(file)),
  locate: async (file) => file,
});

const fakeListings = (store: Store): Listings => ({
  async *read(name) {
    yield* JSON.parse(await store.read(listingFile(name), (body) => textOf({ body })));
  },
  async write(name, objects) {
    const all: ListedObject[] = [];
    for await (const object of objects) all.push(object);
    await store.write({ file: listingFile(name), size: 0 }, bodyOf(JSON.stringify(all)));
    return 0;
  },
});

/** A repository, with the catalog entries that the SDK would write. */
export class FakeSite {
  readonly files = new Map<string, string>();
  readonly states = new Map<string, CatalogEntry['state']>();
  readonly #counts = new Map<string, number>();
  /** Lets a test change something just before a request. */
  onRequest?: (request: string) => void;

  #job(attempt: Attempt, id: string, objects: Contents): Job {
    const caller =
      (target: string): Call =>
      (request, effect) => {
        this.onRequest?.(request);
        return attempt.call(target, request, effect);
      };
    const store = fakeStore(this.files, caller('repository'));
    const entries = () => [...this.states].map(([name, state]) => ({ id: name, state, host: 'm-1' })).reverse();
    return {
      id,
      store,
      context: attempt.context({ settings: { host: 'm-1', marker: '/restoring' } as Settings }),
      server: fakeServer(objects, caller('minio')),
      listings: fakeListings(store),
      catalog: () => caller('repository')('read the catalog', entries),
      createIndex: () => createIndex(':memory:'),
    };
  }

  /** Returns the number of bytes that were sent. */
  async backUp(attempt: Attempt, id: string, objects: Contents): Promise<number> {
    this.states.set(id, 'running');
    const totals = await copyObjects(this.#job(attempt, id, objects), ['assets']);
    this.states.set(id, 'complete');
    this.#counts.set(id, totals.objects);
    return totals.sent;
  }

  async expire(attempt: Attempt, id: string): Promise<void> {
    this.states.set(id, 'deleting');
    await expire(this.#job(attempt, id, {}));
    this.states.delete(id);
  }

  async restore(attempt: Attempt, id: string, objects: Contents = {}): Promise<Contents> {
    const job = this.#job(attempt, id, objects);
    await claimCluster(job);
    await restoreObjects(job, `${id}.m-1`, this.#counts.get(id) ?? 0);
    return objects;
  }

  /** Returns the contents that a backup's listing refers to. */
  contentsOf(id: string): Partial<Contents> {
    const listing: ListedObject[] = JSON.parse(this.files.get(listingFile(`${id}.m-1`)) ?? '');
    return Object.fromEntries(listing.map(({ key, file }) => [key, this.files.get(file)]));
  }

  fileWith(text: string): string {
    return [...this.files].find(([, content]) => content === text)?.[0] ?? '';
  }
}
