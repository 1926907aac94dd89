import { randomInt } from 'node:crypto';
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import type { Facts, HostName, Input, RunEvent, RunEventOf, RunId, Sha256 } from '@rolecall/protocol';
import { makeSealingKeys } from '@rolecall/protocol/sealed-box';
import { pino } from 'pino';
import { Secrets } from '../auth/secrets/secrets.ts';
import { Blobs } from '../content/blobs/blobs.ts';
import type { Services } from '../contract/services.ts';
import { selectHosts } from '../query/select.ts';
import type { Pace } from '../run/drive/options.ts';
import { Runs } from '../run/runs.ts';
import { Audit } from '../store/audit-log/audit.ts';
import { commit } from '../store/core/commit.ts';
import { Database } from '../store/core/database.ts';
import type { Engine } from '../store/core/engine.ts';
import { putFacts } from '../store/facts/facts.ts';
import { enrolHost, recordHostAddress } from '../store/hosts/hosts.ts';
import { createdOf, eventsOf } from '../store/runs/runs.ts';
import { openSqlite, SqliteEngine } from '../store/sqlite/engine.ts';
import { copyEvaluationCache, withoutSyncs } from '../store/testing/for-tests.ts';
import { nextTurn } from '../time-slicing.ts';
import { FakeAgent } from './fake-agent.ts';
import { FakeHub } from './fake-fleet.ts';

export const HOSTS = ['a', 'b', 'c', 'd'] as HostName[];

/** A data directory with enrolled hosts and the test site's bundle. */
export interface World {
  readonly folder: string;
  readonly bundle: Sha256;
  /** A later version of the site that declares fewer resources. */
  readonly shrunk: Sha256;
  /** Creates a copy of the pristine store and returns its path. */
  fresh(): string;
  /** Shares this store's evaluation cache with later stores, to avoid evaluating the site again. */
  keepAnswers(database: Database): Promise<void>;
  close(): void;
}

/** A controller with its store. Its fake agents can be reused by the next controller. */
export interface TestController {
  readonly database: Database;
  readonly engine: Engine;
  readonly hub: FakeHub;
  readonly runs: Runs;
  readonly services: Services;
  plan(more?: Partial<Input<'runs.start'>>): Promise<RunId>;
  /** Starts applying a plan and returns the run id. */
  apply(plan: RunId, more?: Partial<Input<'runs.start'>>): Promise<RunId>;
  /** Waits for the run to finish and returns its events. */
  finished(run: RunId): Promise<readonly RunEvent[]>;
  close(): Promise<void>;
}

/** Short timeouts for tests. A test that needs longer ones overrides them. */
export const PACE: Pace = { patience: { othersMs: 30_000, lastMs: 30_000 }, proofMs: 10_000, momentMs: 60_000 };

/** @param site Name of a site in `sites/`. */
export async function makeWorld(site: 'fleet' | 'together' = 'fleet'): Promise<World> {
  const folder = mkdtempSync(join(tmpdir(), 'rolecall-run-'));
  const base = join(folder, 'base.db');
  const database = await openSqlite(base);
  const blobs = new Blobs(database, join(folder, 'blobs'));
  const bundle = await blobs.put(await contentOf(site));
  const shrunk = await blobs.put(await contentOf('shrunk'));
  const secrets = await Secrets.open(database, join(folder, 'secrets.key'));
  await secrets.ensureGenerated([{ name: 'store/password', length: 16 }]);
  for (const [i, host] of HOSTS.entries()) await enrol(database, host, i + 1);
  await database.close();
  let copies = 0;
  return {
    folder,
    bundle,
    shrunk,
    fresh: () => {
      const file = join(folder, `store-${++copies}.db`);
      copyFileSync(base, file);
      return file;
    },
    keepAnswers: async (from) => copyEvaluationCache(from, base),
    close: () => rmSync(folder, { recursive: true, force: true }),
  };
}

/** Bundles a site from `sites/`. */
export async function contentOf(site: string): Promise<Uint8Array> {
  const bundled = await bundleSite(join(import.meta.dirname, `sites/${site}.ts`));
  if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
  return bundled.content();
}

export async function enrol(database: Database, host: HostName, number: number): Promise<void> {
  const id = `00000000-0000-4000-8000-00000000000${number}` as never;
  const sealingKey = makeSealingKeys().publicKey;
  await commit(
    database,
    enrolHost(host, {}, { id, serial: `${number}`, notAfter: 0, sealingKey }),
    recordHostAddress(host, `10.0.0.${number}`),
  );
  const facts = { hostname: host, cpu: { unknown: 'x' }, mem: { unknown: 'x' }, net: { unknown: 'x' }, mounts: [] };
  await commit(database, putFacts(host, `${number}`.repeat(64) as Sha256, facts as unknown as Facts));
}

export const makeAgents = (): ReadonlyMap<HostName, FakeAgent> =>
  new Map(HOSTS.map((host) => [host, new FakeAgent(host)]));

/** Opens a controller. All agents are connected unless `linked` is given. */
export async function openController(
  { folder, bundle, keepAnswers }: World,
  file: string,
  agents: ReadonlyMap<HostName, FakeAgent>,
  { pace = PACE, linked = HOSTS }: { readonly pace?: Pace; readonly linked?: readonly HostName[] } = {},
): Promise<TestController> {
  const engine = new SqliteEngine(file);
  const database = await Database.open(process.env.STORE_LATENCY === '1' ? withLatency(engine) : engine);
  await withoutSyncs(database);
  const blobs = new Blobs(database, join(folder, 'blobs'));
  const hub = new FakeHub(database, blobs, agents);
  const services: Services = {
    data: folder,
    url: 'https://controller',
    database,
    hub,
    blobs,
    secrets: await Secrets.open(database, join(folder, 'secrets.key')),
    serviceCa: { bundle: 'the certificates of the authority\n' },
    audit: new Audit(database),
    log: pino({ level: 'silent' }),
    selectHosts: async (query, site) =>
      (await selectHosts(database, (host) => hub.isLinked(host), query, site)).map(({ host }) => host.name),
  };
  const runs = new Runs(services, pace);
  await runs.resume();
  for (const host of linked) await hub.link(host);
  const start = (overrides: Partial<Input<'runs.start'>>) =>
    runs.start(
      {
        mode: 'plan',
        intent: { is: 'converge' },
        bundle,
        limit: null,
        plan: null,
        resumes: null,
        expects: null,
        simulate: false,
        ...overrides,
      },
      'ann',
    );
  const finished = async (run: RunId) => {
    for await (const { body } of (await runs.logOf(run)).events(0, true, AbortSignal.timeout(120_000))) {
      if (body.event === 'finished') return (await eventsOf(database, run)).map((event) => event.body);
    }
    throw new Error(`run ${run} has not finished: ${(await eventsOf(database, run)).map(({ body }) => body.event)}`);
  };
  return {
    database,
    engine,
    hub,
    runs,
    services,
    finished,
    plan: async (overrides = {}) => {
      const run = await start(overrides);
      await finished(run);
      return run;
    },
    apply: async (plan, overrides = {}) => {
      const { bundle: planned, intent } = (await createdOf(database, plan)) ?? { bundle, intent: { is: 'converge' } };
      return start({ mode: 'apply', plan, bundle: planned, intent, ...overrides });
    },
    close: async () => {
      await runs.close();
      hub.die();
      await keepAnswers(database);
      await database.close();
    },
  };
}

/** Returns the outcome of each instance in a run. */
export const outcomes = (events: readonly RunEvent[]): Readonly<Record<string, string>> =>
  Object.fromEntries(all(events, 'ended').map(({ instance, outcome }) => [instance, outcome]));

export const all = <E extends RunEvent['event']>(events: readonly RunEvent[], event: E): readonly RunEventOf<E>[] =>
  events.filter((candidate): candidate is RunEventOf<E> => candidate.event === event);

/** Calls `listener` after every commit, before the controller learns of it. */
export function onCommit({ engine }: TestController, listener: () => Promise<void>): void {
  const transact = engine.transact.bind(engine);
  engine.transact = async (work) => {
    const result = await transact(work);
    await listener();
    return result;
  };
}

/** Delays the results of reads and commits by a few event-loop turns, as a network would, so that races can show. */
function withLatency(engine: Engine): Engine {
  const delayed = async <T>(result: T): Promise<T> => {
    for (let turns = randomInt(3); turns > 0; turns--) await nextTurn();
    return result;
  };
  return {
    dialect: engine.dialect,
    read: (sql, parameters) => engine.read(sql, parameters).then(delayed),
    write: engine.write,
    transact: (work) => engine.transact(work).then(delayed),
    close: () => engine.close(),
  };
}

/** Polls until `condition` returns true. Throws after two minutes. */
export async function until(condition: () => boolean | Promise<boolean>, what: string): Promise<void> {
  const deadline = performance.now() + 120_000;
  while (!(await condition())) {
    if (performance.now() > deadline) throw new Error(`not in time: ${what}`);
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
}
