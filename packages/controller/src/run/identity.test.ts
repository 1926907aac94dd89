import { createHash } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Answer, Ask, InstanceId, RunId, Sha256, SiteDocument } from '@rolecall/protocol';
import { identityHandlers } from '../api/runs/identity-handlers.ts';
import { Secrets } from '../auth/secrets/secrets.ts';
import type { Services } from '../contract/services.ts';
import { inheritedFrom, refuseCopied, refuseLost, withRestored } from '../plan/catalog/identity.ts';
import { forgetInstance } from '../store/applied/applied.ts';
import { allIdentities } from '../store/applied/identities.ts';
import { commit } from '../store/core/commit.ts';
import type { Database } from '../store/core/database.ts';
import { openSqlite } from '../store/sqlite/engine.ts';
import { appliedChanges } from './drive/applied-changes.ts';
import { backUpIdentity } from './drive/back-up-identity.ts';

const KEY = '/var/lib/node/key';
const INSTANCE = 'node@n-1' as InstanceId;
const source = { file: 'site.ts', line: 1, column: 1 };
const site = {
  name: 'waku',
  roles: [{ name: 'node', identity: [KEY] }],
  uses: [{ use: 'node', role: 'node' }],
} as unknown as SiteDocument;

/** Answers a file query from an in-memory set of files. */
function answerOf(files: ReadonlyMap<string, Buffer>, ask: Ask): Answer {
  if (ask.ask !== 'file') throw new Error('only files are asked for');
  const bytes = files.get(ask.path);
  if (bytes === undefined) return { is: 'absent', reason: `there is no ${ask.path}` };
  const known = { size: bytes.length, mode: 0o600, owner: 'node', group: 'node', sha256: digest(bytes) };
  return { is: 'value', value: ask.as === 'bytes' ? { ...known, base64: bytes.toString('base64') } : known };
}
const digest = (bytes: Buffer): string => createHash('sha256').update(bytes).digest('hex');

let dir: string;
let database: Database;
let services: Services;
let files: Map<string, Buffer>;
beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), 'rolecall-identity-'));
  database = await openSqlite(join(dir, 'store.db'));
  files = new Map();
  services = {
    database,
    secrets: await Secrets.open(database, join(dir, 'key')),
    hub: {
      isLinked: () => true,
      question: async (_: string, asks: readonly Ask[]) => asks.map((ask) => answerOf(files, ask)),
    },
    audit: { record: () => {} },
  } as unknown as Services;
});
afterEach(async () => {
  await database.close();
  rmSync(dir, { recursive: true });
});

const owner = (instance = INSTANCE, ...former: readonly string[]) => ({
  site: 'waku',
  instance,
  names: [instance, ...(former as readonly InstanceId[])],
  host: 'n-1' as never,
  at: null,
});
const verify = () => refuseLost(services, owner(), [KEY]);
const up = async (instance = INSTANCE, formerly: readonly string[] = []) => {
  const changes = await appliedChanges(
    database,
    { created: { site: 'waku', run: 'r-1' as RunId, intent: { is: 'converge' } } as never },
    { instance, after: [], becomes: 'a'.repeat(64) as Sha256, formerly: formerly.map((name) => name as InstanceId) },
  );
  await commit(database, ...changes);
};
const settle = (as: 'restore' | 'forget') =>
  identityHandlers(services)['identity.settle']({ instance: INSTANCE, path: null, site: null, as }, {
    operator: 'ann',
  } as never);

describe('an identity file', () => {
  test('is backed up once as a secret, and later verified by checksum', async () => {
    files.set(KEY, Buffer.from([1, 2, 255]));
    expect(await backUpIdentity(services, site, INSTANCE)).toEqual([]);
    const [kept] = await allIdentities(database);
    expect(kept).toMatchObject({ instance: INSTANCE, path: KEY, mode: 0o600, owner: 'node', restore: false });
    expect(services.secrets.look(kept?.secret ?? '', (value) => value)).toBe('AQL/');
    await expect(verify()).resolves.toBeUndefined();
    files.set(KEY, Buffer.from([9]));
    expect(await backUpIdentity(services, site, INSTANCE)).toEqual([]);
    expect(await allIdentities(database)).toEqual([kept]);
  });

  test('stops a plan with a hint if it is missing or has changed', async () => {
    files.set(KEY, Buffer.from('first'));
    await backUpIdentity(services, site, INSTANCE);
    files.delete(KEY);
    await expect(verify()).rejects.toMatchObject({
      code: 'identity_lost',
      message: expect.stringMatching(
        /^identity file \/var\/lib\/node\/key of node@n-1 \(recorded on \d{4}-\d\d-\d\d\) is missing/,
      ),
      hint: expect.stringContaining('controller identity restore node@n-1'),
    });
    files.set(KEY, Buffer.from('second'));
    await expect(verify()).rejects.toMatchObject({ code: 'identity_changed' });
  });

  test('is restored before services start, and verified again afterwards', async () => {
    files.set(KEY, Buffer.from('first'));
    await backUpIdentity(services, site, INSTANCE);
    files.delete(KEY);
    await settle('restore');
    await expect(verify()).resolves.toBeUndefined();
    const declared = ['directory', 'unit', 'service', 'timer'].map((kind) => ({ kind, key: kind, params: {}, source }));
    const restored = await withRestored(services, owner(), declared as never, source);
    expect(restored.map(({ kind }) => kind)).toEqual(['directory', 'unit', 'file', 'service', 'timer']);
    expect(restored[2]).toMatchObject({
      key: KEY,
      remove: 'keep',
      params: { encoding: 'base64', owner: 'node', mode: 0o600 },
    });
    await up();
    expect(await withRestored(services, owner(), [], source)).toEqual([]);
    await expect(verify()).rejects.toMatchObject({ code: 'identity_lost' });
  });

  test('blocks a new member that has a copy of it, until the conflict is resolved', async () => {
    files.set(KEY, Buffer.from('first'));
    await backUpIdentity(services, site, INSTANCE);
    const clone = { ...owner('node@n-2' as InstanceId), host: 'n-2' as never };
    await expect(refuseCopied(services, clone, [KEY])).rejects.toMatchObject({
      code: 'identity_copied',
      message: expect.stringMatching(
        /^identity file \/var\/lib\/node\/key on n-2 belongs to node@n-1; nothing was changed/,
      ),
    });
    await expect(refuseCopied(services, owner(), [KEY])).resolves.toBeUndefined();
    files.delete(KEY);
    await expect(refuseCopied(services, clone, [KEY])).resolves.toBeUndefined();
    files.set(KEY, Buffer.from('its own'));
    await expect(refuseCopied(services, clone, [KEY])).resolves.toBeUndefined();
    files.set(KEY, Buffer.from('first'));
    await settle('forget');
    await expect(refuseCopied(services, clone, [KEY])).resolves.toBeUndefined();
  });

  test('can be forgotten, and is then backed up again', async () => {
    files.set(KEY, Buffer.from('first'));
    await backUpIdentity(services, site, INSTANCE);
    files.set(KEY, Buffer.from('second'));
    await settle('forget');
    await expect(verify()).resolves.toBeUndefined();
    await backUpIdentity(services, site, INSTANCE);
    expect(await allIdentities(database)).toMatchObject([{ sha256: digest(Buffer.from('second')) }]);
    await expect(settle('restore')).resolves.toMatchObject({ paths: ['/var/lib/node/key'] });
  });

  test('follows a renamed instance and is deleted with a removed one', async () => {
    files.set(KEY, Buffer.from('first'));
    await backUpIdentity(services, site, INSTANCE);
    files.delete(KEY);
    const renamed = 'relay@n-1' as InstanceId;
    await expect(refuseLost(services, owner(renamed, INSTANCE), [KEY])).rejects.toMatchObject({
      code: 'identity_lost',
    });
    await up(renamed, [INSTANCE]);
    expect(await allIdentities(database)).toMatchObject([{ instance: renamed }]);
    await commit(database, forgetInstance('waku', renamed));
    expect(await allIdentities(database)).toEqual([]);
  });

  test('is passed to a replacement member, which cannot take over without it', async () => {
    files.set(KEY, Buffer.from('first'));
    await backUpIdentity(services, site, INSTANCE);
    const successor = 'node@n-2' as InstanceId;
    const inherited = async () => inheritedFrom(services, owner(successor), INSTANCE, [KEY]);
    expect(await withRestored(services, owner(successor), [], source, await inherited())).toMatchObject([
      { kind: 'file', key: KEY, remove: 'keep', params: { encoding: 'base64', mode: 0o600 } },
    ]);
    // The agent would redact a file that it received as a secret, so the backup is copied from the predecessor.
    files.clear();
    expect(
      await backUpIdentity(services, site, successor, { document: { does: 'apply', becomes: 'n-1' } } as never),
    ).toEqual([]);
    const [first, second] = await allIdentities(database);
    expect(second).toEqual({ ...first, instance: successor, secret: expect.stringContaining('/n-2/'), at: second?.at });
    await commit(database, forgetInstance('waku', INSTANCE));
    expect(await inherited()).toEqual([]);
    await commit(database, forgetInstance('waku', successor));
    await expect(inherited).rejects.toThrow(/^node@n-2 cannot replace node@n-1: the controller has no backup of/);
  });

  test('produces a note if it is missing when its member is up', async () => {
    expect(await backUpIdentity(services, site, INSTANCE)).toMatchObject([
      { event: 'noted', about: INSTANCE, note: expect.stringContaining(`there is no ${KEY}`) },
    ]);
    expect(await allIdentities(database)).toEqual([]);
  });
});
