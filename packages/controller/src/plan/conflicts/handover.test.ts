import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Catalog, Declared, HostName, InstanceId, RunId, Sha256, UseName } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { Blobs } from '../../content/blobs/blobs.ts';
import { noteApplied } from '../../store/applied/applied.ts';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { storePassingOn } from '../catalog/catalog.ts';
import type { PreparedInstance } from '../prepared.ts';
import { Claims } from './conflicts.ts';
import { handOverResources } from './handover.ts';

const HOST = 'a' as HostName;
let dir: string;
let database: Database;
let blobs: Blobs;
beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), 'rolecall-pass-'));
  database = await openSqlite(join(dir, 'store.db'));
  blobs = new Blobs(database, join(dir, 'blobs'));
});
afterEach(async () => {
  await database.close();
  rmSync(dir, { recursive: true });
});

const file = (key: string): Declared =>
  ({ kind: 'file', key, params: { path: key }, source: { file: 's', line: 1, column: 1 } }) as unknown as Declared;

const release = (key: string) =>
  key.startsWith('/') ? file(key) : ({ ...file(key), kind: 'kubernetes.release' } as Declared);

async function catalogOf(instance: string, paths: readonly string[], declare = file): Promise<Sha256> {
  const defaults = { formerly: [], undo: null, secrets: [] };
  const catalog = { schema: 'rolecall/catalog/1', instance, ...defaults, resources: paths.map(declare) };
  return blobs.put(Buffer.from(canonical(catalog)));
}

async function recordApplied(instance: string, paths: readonly string[], declare = file): Promise<void> {
  const catalog = await catalogOf(instance, paths, declare);
  await commit(
    database,
    noteApplied({ site: 's', instance: instance as InstanceId, catalog, after: [], run: 'r-1' as RunId }),
  );
}

/** Plans `site` and returns the resources that each instance's catalog hands over. */
async function passing(site: Readonly<Record<string, readonly string[]>>): Promise<Readonly<Record<string, unknown>>> {
  const claims = new Claims();
  for (const [use, paths] of Object.entries(site)) claims.add(HOST, use as UseName, paths.map(file));
  const instances = await Promise.all(
    Object.entries(site).map(async ([use, paths]) => {
      const catalog = await catalogOf(`${use}@a`, paths);
      return {
        instance: `${use}@a`,
        host: HOST,
        catalog,
        becomes: catalog,
        formerly: [],
      } as unknown as PreparedInstance;
    }),
  );
  const after = await handOverResources({ database, blobs }, 's', claims, instances, () => []);
  expect(after.map(({ becomes }) => becomes)).toEqual(instances.map(({ becomes }) => becomes));
  return Object.fromEntries(
    await Promise.all(
      after.map(async ({ instance, catalog }) => {
        const { elsewhere = 'nothing' } = JSON.parse(
          Buffer.from((await blobs.get(catalog as Sha256)) ?? []).toString('utf8'),
        ) as Catalog;
        if (elsewhere !== 'nothing') expect(await blobs.isGranted(HOST, catalog as Sha256)).toBe(true);
        return [instance, elsewhere];
      }),
    ),
  );
}

test('hands a resource over when it moves to another role on the same host', async () => {
  await recordApplied('one@a', ['/x', '/y']);
  await recordApplied('two@a', ['/z']);
  expect(await passing({ one: ['/x'], two: ['/z', '/y'] })).toEqual({
    'one@a': [{ id: 'file:/y', instance: 'two@a' }],
    'two@a': 'nothing',
  });
});

test('does not hand over dropped, shared or unchanged resources', async () => {
  await recordApplied('one@a', ['/x', '/y']);
  expect(await passing({ one: ['/x'], two: ['/z'] })).toEqual({ 'one@a': 'nothing', 'two@a': 'nothing' });
  expect(await passing({ one: ['/x', '/y', '/new'], two: ['/y'] })).toEqual({ 'one@a': 'nothing', 'two@a': 'nothing' });
  expect(await passing({ one: ['/x', '/y'], two: ['/y'] })).toEqual({ 'one@a': 'nothing', 'two@a': 'nothing' });
});

test('does not repeat a handover in the next plan', async () => {
  await recordApplied('one@a', ['/x']);
  await recordApplied('two@a', ['/y']);
  expect(await passing({ one: ['/x'], two: ['/y'] })).toEqual({ 'one@a': 'nothing', 'two@a': 'nothing' });
});

test.each([
  ['those that the new host declares', true, ['web']],
  ['all, if the new host is not in the plan', false, ['web', 'dropped']],
])("a removed host leaves a cluster's releases in place: %s", async (_, isPlanned, kept) => {
  await recordApplied('charts@a', ['web', 'dropped', '/chart'], release);
  const claims = new Claims();
  if (isPlanned) claims.add('b' as HostName, 'charts' as UseName, ['web', '/chart'].map(release));
  const instances = [
    { instance: 'charts@a', host: 'a', catalog: await catalogOf('charts@a', []), formerly: [], gone: true },
    ...(isPlanned ? [{ instance: 'charts@b', host: 'b', catalog: await catalogOf('charts@b', []), formerly: [] }] : []),
  ] as unknown as PreparedInstance[];
  const [old] = await handOverResources({ database, blobs }, 's', claims, instances, () => ['charts@b' as InstanceId]);
  const { elsewhere } = JSON.parse(Buffer.from((await blobs.get(old?.catalog as Sha256)) ?? []).toString('utf8'));
  expect(elsewhere).toEqual(kept.map((key) => ({ id: `kubernetes.release:${key}`, instance: 'charts@b' })));
});

test('a host that stays in its use passes a release to whichever member declares it now', async () => {
  await recordApplied('charts@a', ['web', 'dropped'], release);
  const claims = new Claims();
  claims.add('c' as HostName, 'charts' as UseName, [release('web')]);
  const members = ['charts@a', 'charts@b', 'charts@c'] as InstanceId[];
  const instances = [
    { instance: 'charts@a', host: 'a', catalog: await catalogOf('charts@a', []), formerly: [] },
  ] as unknown as PreparedInstance[];
  const [old] = await handOverResources({ database, blobs }, 's', claims, instances, () => members);
  const { elsewhere } = JSON.parse(Buffer.from((await blobs.get(old?.catalog as Sha256)) ?? []).toString('utf8'));
  expect(elsewhere).toEqual([{ id: 'kubernetes.release:web', instance: 'charts@c' }]);
});

test('keeps artifacts referenced by a catalog that hands resources over', async () => {
  const release = await blobs.put(Buffer.from('a release'));
  const params = { path: '/opt/app', version: '1', sha256: release };
  const resources = [{ ...file('/opt/app'), kind: 'artifact', params }];
  const catalog = { schema: 'rolecall/catalog/1', instance: 'one@a', formerly: [], undo: null, secrets: [], resources };
  const stored = await blobs.put(Buffer.from(canonical(catalog)));
  const elsewhere = [{ id: 'file:/y', instance: 'two@a' as InstanceId }] as never;
  const passing = await storePassingOn(blobs, HOST, stored, elsewhere);
  const named = await database.all('SELECT sha256 FROM catalog_artifact WHERE catalog = ?', passing);
  expect(named.map((row) => ({ ...row }))).toEqual([{ sha256: release }]);
});
