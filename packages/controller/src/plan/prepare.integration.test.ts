import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import type { Answer, Ask, Catalog, Facts, HostName, InstanceId, JsonObject, RunId, Sha256 } from '@rolecall/protocol';
import { pino } from 'pino';
import { Secrets } from '../auth/secrets/secrets.ts';
import { Blobs } from '../content/blobs/blobs.ts';
import type { Services } from '../contract/services.ts';
import { selectHosts } from '../query/select.ts';
import { noteApplied } from '../store/applied/applied.ts';
import { clusterFormed, recordClusterBootstrap } from '../store/applied/cluster-records.ts';
import { Audit } from '../store/audit-log/audit.ts';
import { commit } from '../store/core/commit.ts';
import { putFacts } from '../store/facts/facts.ts';
import { enrolHost, recordHostAddress, revokeHost } from '../store/hosts/hosts.ts';
import { openSqlite } from '../store/sqlite/engine.ts';
import { updateHosts } from '../store/testing/for-tests.ts';
import { openPlanDeps, type PlanDeps, prepare } from './index.ts';

const EXAMPLE = join(import.meta.dirname, '../../../../examples/redis/site.ts');
const HOSTS = ['db-1', 'db-2', 'db-3'] as HostName[];

let dir: string;
let planning: PlanDeps & { close(): Promise<void> };
let services: Services;
let bundle: Sha256;
/** Query handlers by host name. A host without an entry is offline. */
let answers: Record<string, (ask: Ask) => Answer>;

const absent = (): Answer => ({ is: 'absent', reason: 'nothing listens there' });
const primaryAt =
  (address: string) =>
  ({ ask }: Ask): Answer =>
    ask === 'redis' ? { is: 'value', value: [address, '6379'] } : absent();

beforeAll(async () => {
  const bundled = await bundleSite(EXAMPLE);
  if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
  dir = mkdtempSync(join(tmpdir(), 'rolecall-prepare-'));
  const database = await openSqlite(join(dir, 'store.db'));
  const blobs = new Blobs(database, join(dir, 'blobs'));
  bundle = await blobs.put(await bundled.content());
  services = {
    data: dir,
    url: 'https://controller',
    database,
    blobs,
    secrets: await Secrets.open(database, join(dir, 'secrets.key')),
    serviceCa: { bundle: '' },
    audit: new Audit(database),
    log: pino({ level: 'silent' }),
    selectHosts: async (query, site) =>
      (await selectHosts(database, () => true, query, site)).map(({ host }) => host.name),
    hub: {
      revisionOf: () => undefined,
      isLinked: (host) => answers[host] !== undefined,
      question: async (host, asks) => asks.map((ask) => answers[host]?.(ask) ?? absent()),
      plan: () => Promise.reject(new Error('preparing reads no host')),
      send: () => false,
      listen: () => {},
    },
  };
  for (const [i, host] of HOSTS.entries()) {
    const key = Buffer.alloc(32, i + 1).toString('base64');
    const identity = {
      id: `00000000-0000-4000-8000-00000000000${i}` as never,
      serial: `${i}`,
      notAfter: 0,
      sealingKey: key,
    };
    await commit(database, enrolHost(host, {}, identity));
    await commit(database, recordHostAddress(host, `10.0.0.${i + 1}`));
    await commit(database, putFacts(host, `${i}`.repeat(64) as Sha256, facts(host)));
  }
  planning = openPlanDeps(services);
});

afterAll(async () => {
  await planning?.close();
  await services?.database.close();
  rmSync(dir, { recursive: true, force: true });
});

const facts = (host: string): Facts =>
  ({
    hostname: host,
    cpu: { model: 'x', count: 2, sockets: 1, flags: [] },
    mem: { total: 4e9, swap: 0, hugepages: 'never' },
    mounts: [{ path: '/', device: '/dev/vda', type: 'ext4', options: '', size: 1e11 }],
    net: { unknown: 'not in this test' },
    usage: { memAvailable: Math.random() * 1e9, load1: 0, uptimeMs: 0, mounts: [] },
  }) as unknown as Facts;

const catalogOf = async (hash: Sha256 | null): Promise<Catalog> =>
  JSON.parse(Buffer.from((await services.blobs.get(hash as Sha256)) ?? []).toString('utf8')) as Catalog;

describe('preparing the redis example', () => {
  test('bootstraps from the first host when there is no cluster and no record', async () => {
    answers = { 'db-1': absent, 'db-2': absent, 'db-3': absent };
    const { decisions, instances } = await prepare(planning, { bundle, limit: null });
    const redis = decisions.find(({ use }) => use === 'redis');
    expect(redis).toMatchObject({ founding: true, record: { founder: 'db-1', formed: false } });
    // A role whose hosts are independent never bootstraps a cluster.
    expect(decisions.find(({ use }) => use === 'prometheus')).toMatchObject({ founding: false });
    expect(instances.map(({ instance, outcome }) => [instance, outcome])).toEqual([
      ...HOSTS.map((host) => [`node-exporter@${host}`, null]),
      ...HOSTS.map((host) => [`redis@${host}`, null]),
      ['redis.sentinels@-', null],
      ['prometheus@db-1', null],
    ]);
    const sentinels = instances.find(({ instance }) => instance === 'redis.sentinels@-');
    expect(sentinels?.job?.source.file).toBe('examples/redis/site.ts');
  });

  test('does not bootstrap an unknown cluster while a member is offline', async () => {
    answers = { 'db-1': absent, 'db-2': absent };
    const { instances } = await prepare(planning, { bundle, limit: null });
    const redis = instances.find(({ instance }) => instance === 'redis@db-1');
    expect([redis?.outcome, redis?.why?.message]).toEqual(['failed', expect.stringContaining('db-3 is offline')]);
  });

  test('does not bootstrap a running cluster that has no record', async () => {
    answers = Object.fromEntries(HOSTS.map((host) => [host, primaryAt('10.0.0.2')]));
    const { decisions } = await prepare(planning, { bundle, limit: null });
    expect(decisions.find(({ use }) => use === 'redis')).toMatchObject({
      founding: false,
      decided: { primary: '10.0.0.2' },
    });
  });

  test('reports a revoked host as revoked rather than silent', async () => {
    answers = Object.fromEntries(HOSTS.map((host) => [host, primaryAt('10.0.0.2')]));
    await commit(services.database, revokeHost('db-3' as HostName));
    const { instances } = await prepare(planning, { bundle, limit: null });
    await updateHosts(services.database, 'UPDATE host SET revoked = NULL');
    await services.database.hosts.load(services.database);
    expect(instances.find(({ instance }) => instance === 'node-exporter@db-3')).toMatchObject({
      outcome: 'unreachable',
      why: { code: 'revoked', hint: expect.stringContaining('controller enroll --host db-3') },
    });
  });

  test('waits for every producer of an output and puts their values in the catalog', async () => {
    answers = { 'db-1': absent, 'db-2': absent, 'db-3': absent };
    const { instances } = await prepare(planning, { bundle, limit: null });
    const last = instances.find(({ instance }) => instance === 'prometheus@db-1');
    expect([...(last?.after ?? [])].sort()).toEqual(['node-exporter@-', 'redis@-']);
    const text = JSON.stringify(await catalogOf(last?.catalog ?? null));
    for (const address of ['10.0.0.1:9100', '10.0.0.2:9121', '10.0.0.3:9121']) expect(text).toContain(address);
  });

  test('prefers the live primary to the record, updates it last and keeps the catalogs unchanged', async () => {
    await commit(services.database, recordClusterBootstrap('redis-example', 'redis', 'db-1'));
    await commit(services.database, clusterFormed('redis-example', 'redis'));
    answers = Object.fromEntries(HOSTS.map((host) => [host, primaryAt('10.0.0.1')]));
    const before = await prepare(planning, { bundle, limit: null });
    answers = Object.fromEntries(HOSTS.map((host) => [host, primaryAt('10.0.0.2')]));
    const after = await prepare(planning, { bundle, limit: null });
    expect(after.decisions.find(({ use }) => use === 'redis')?.order.at(-1)).toBe('db-2');
    // Commands are left out: their guards decide whether they run, regardless of their arguments.
    const owned = async (all: typeof before) =>
      Promise.all(
        all.instances
          .filter(({ instance }) => instance.startsWith('redis@'))
          .map(async ({ catalog }) =>
            (await catalogOf(catalog)).resources
              .filter(({ kind }) => kind !== 'command')
              .map(({ kind, key, params }) => ({ kind, key, params: { ...params, seed: null } })),
          ),
      );
    expect(await owned(after)).toEqual(await owned(before));
  });

  test('produces byte-identical catalogs for the same site and hosts', async () => {
    answers = Object.fromEntries(HOSTS.map((host) => [host, primaryAt('10.0.0.2')]));
    const hashes = async () =>
      (await prepare(planning, { bundle, limit: null })).instances.map(({ catalog }) => catalog);
    expect(await hashes()).toEqual(await hashes());
  });

  test('does not re-evaluate the site when only facts caused by an apply change', async () => {
    answers = Object.fromEntries(HOSTS.map((host) => [host, primaryAt('10.0.0.2')]));
    await prepare(planning, { bundle, limit: null });
    const evaluationCount = async () =>
      (await services.database.get<{ count: number }>('SELECT count(*) AS count FROM evaluation_cache'))?.count;
    const before = await evaluationCount();
    const changedFacts = { services: { running: ['redis-server.service'], failed: [] }, packages: { count: 312 } };
    await commit(
      services.database,
      putFacts('db-1' as HostName, 'e'.repeat(64) as Sha256, { ...facts('db-1'), ...changedFacts }),
    );
    await prepare(planning, { bundle, limit: null });
    expect(await evaluationCount()).toBe(before);
  });

  test('stores the name and version of a secret in the catalog, not its value', async () => {
    const { instances } = await prepare(planning, { bundle, limit: null });
    const redis = instances.find(({ instance }) => instance === 'redis@db-1');
    expect(redis?.secrets).toEqual(['redis/password']);
    expect((await catalogOf(redis?.catalog ?? null)).secrets).toEqual([{ name: 'redis/password', version: 1 }]);
  });

  test('skips hosts outside the limit but still counts them as members', async () => {
    const { instances, decisions } = await prepare(planning, { bundle, limit: 'db-2' });
    expect(instances.map(({ instance }) => instance)).toEqual([
      'node-exporter@db-2',
      'redis@db-2',
      'redis.sentinels@-',
    ]);
    expect(decisions[0]?.order).toHaveLength(3);
  });

  const applied = async (
    instance: string,
    after: readonly string[] = [],
    more: { readonly frozen?: JsonObject } = {},
  ) =>
    commit(
      services.database,
      noteApplied({
        site: 'redis-example',
        instance: instance as InstanceId,
        catalog: 'f'.repeat(64) as Sha256,
        after: after as InstanceId[],
        run: 'run-1' as RunId,
        ...more,
      }),
    );

  test('removes an undeclared instance after its dependents, using an empty catalog', async () => {
    await applied('memcached@db-1');
    await applied('web@db-2', ['memcached@-']);
    await applied('prometheus@db-1', ['memcached@db-1']);
    const { instances } = await prepare(planning, { bundle, limit: null });
    const gone = instances.filter((prepared) => prepared.gone);
    expect(gone.map(({ instance, after }) => [instance, after])).toEqual([
      ['memcached@db-1', ['prometheus@db-1', 'web@db-2']],
      ['web@db-2', []],
    ]);
    expect(await catalogOf(gone[0]?.catalog ?? null)).toMatchObject({
      instance: 'memcached@db-1',
      resources: [],
      undo: null,
    });
  });

  test('leaves an instance on a removed host alone and adds a note', async () => {
    await applied('memcached@db-9');
    const { notes, instances } = await prepare(planning, { bundle, limit: null });
    expect(notes).toMatchObject([
      { about: 'memcached@db-9', note: expect.stringContaining('left in place because its host was revoked') },
    ]);
    expect(instances.map(({ instance }) => instance)).not.toContain('memcached@db-9');
  });

  test('fails the dependents of an unknown answer and names the host and the query', async () => {
    answers = { 'db-2': () => ({ is: 'unknown', reason: 'it does not answer within 5 s' }) };
    const { instances } = await prepare(planning, { bundle, limit: null });
    const redis = instances.find(({ instance }) => instance === 'redis@db-3');
    expect([redis?.outcome, redis?.why?.message]).toEqual([
      'failed',
      expect.stringMatching(/query ".+" of redis failed on db-2: .*5 s/),
    ]);
  });

  test('reports a changed frozen setting instead of the query failure that it causes', async () => {
    await applied('redis@db-3', [], { frozen: { port: 6379, tls: true } });
    answers = { 'db-2': () => ({ is: 'unknown', reason: 'what listens there does not speak the protocol of Redis' }) };
    await expect(prepare(planning, { bundle, limit: null })).rejects.toMatchObject({
      code: 'frozen',
      message: 'cannot change tls of redis@db-3 from true to false after its first start',
      hint: expect.stringContaining('restore true'),
    });
    // Frozen settings are not checked on hosts outside the limit.
    const { instances } = await prepare(planning, { bundle, limit: 'db-2' });
    expect(instances.find(({ instance }) => instance === 'redis@db-2')?.why?.code).toBe('not_observed');
  });
});

test('lets hosts refer to each other, and waits only for outputs produced by the run', async () => {
  const bundled = await bundleSite(join(import.meta.dirname, '../testing/sites/mutual-references.ts'));
  if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
  const { instances } = await prepare(planning, {
    bundle: await services.blobs.put(await bundled.content()),
    limit: null,
  });
  const actual = await Promise.all(
    instances.map(async ({ instance, after, catalog }) => [
      instance,
      after,
      (await catalogOf(catalog)).resources[0]?.params.content,
    ]),
  );
  expect(actual).toEqual([
    ['one@db-1', [], 'to 10.0.0.2, from outside 198.51.100.7, from inside 10.0.0.2'],
    ['two@db-2', [], '10.0.0.1'],
    ['three@db-3', ['one@-'], 'http://10.0.0.1:80/'],
  ]);
});
