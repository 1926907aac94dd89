import type {
  AssignmentId,
  HostId,
  HostName,
  InstanceId,
  JobName,
  OutputChunk,
  RunEvent,
  RunEventOf,
  RunId,
  Sha256,
  UseName,
} from '@rolecall/protocol';
import { commit, type StoreWrite } from '../../core/commit.ts';
import type { Database } from '../../core/database.ts';
import { HostCache } from '../../core/host-cache.ts';
import { enrolHost } from '../../hosts/hosts.ts';
import { appendEvents, createRun } from '../../runs/runs.ts';

/** The store of the current test. It starts with the hosts `a` and `b`, and the open applies `r1` and `r2` of `shop`. */
export let database: Database;

export const [a, b] = ['a', 'b'] as [HostName, HostName];
export const [webA, webB] = ['web@a', 'web@b'] as [InstanceId, InstanceId];
export const [r1, r2, r3] = ['r1', 'r2', 'r3'] as [RunId, RunId, RunId];
export const [h1, h2, h3] = ['1', '2', '3'].map((digit) => digit.repeat(64)) as [Sha256, Sha256, Sha256];
export const site = 'shop';
export const use = 'web' as UseName;
export const JOB = { site, use, job: 'migrate' as JobName };
export const assignment = 'r1/web.migrate@a/job/1' as AssignmentId;
/** Text that needs escaping in SQL, in JSON, in arrays or for PostgreSQL. */
export const ODD_TEXT = 'Ünï \0 \uffff0 😀 \\u0000 "\'%_?{,}';
export const NEVER = Number.POSITIVE_INFINITY;
/** Neither bound is an integer. */
export const ALL_TIME = { after: 0.5, until: NEVER, most: 1_000 };

/** Commits the writes, and returns their results. */
export const write = (...writes: readonly StoreWrite[]): Promise<readonly unknown[]> => commit(database, ...writes);

export const enrolled = (host: HostName, id: string = host, labels: Record<string, string> = {}): StoreWrite =>
  enrolHost(host, labels, { id: id as HostId, serial: id, notAfter: 1, sealingKey: `key ${id}` });

export const created = (run: RunId, overrides: object = {}): StoreWrite =>
  createRun({
    event: 'created',
    run,
    mode: 'apply',
    intent: { is: 'converge' },
    site,
    bundle: h1,
    operator: 'ann',
    term: 1,
    ...overrides,
  } as RunEventOf<'created'>);

/** Appends events that have only the fields that the store reads. */
export const events = (run: RunId, ...bodies: readonly object[]): StoreWrite => appendEvents(run, bodies as RunEvent[]);

export const finished = (run: RunId, outcome = 'ok'): StoreWrite => events(run, { event: 'finished', outcome });

export const chunk = (of: string, text: string, offset = 0): OutputChunk =>
  ({ of, stream: 'stdout', offset, bytes: Buffer.from(text) }) as OutputChunk;

export const textOf = (bytes: Uint8Array | undefined): string | undefined => bytes && Buffer.from(bytes).toString();

/** Gives each test a new store. Afterwards, checks that its host cache is what a reopened store would load. */
export function useStore(open: () => Promise<Database>): void {
  beforeEach(async () => {
    database = await open();
    await write(enrolled(a), enrolled(b), created(r1), created(r2, { term: 2 }));
  });
  afterEach(async () => {
    const reloaded = new HostCache();
    await reloaded.load(database).finally(() => database.close());
    expect(database.hosts).toEqual(reloaded);
  });
}
