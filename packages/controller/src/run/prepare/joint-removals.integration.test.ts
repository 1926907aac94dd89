import { posix } from 'node:path';
import { MAX_SIBLINGS, REVISION_OF_PATHS, REVISION_OF_SIBLINGS, type RunEventOf } from '@rolecall/protocol';
import { PATH_USERS } from '@rolecall/resources/path-users';
import { noteApplied } from '../../store/applied/applied.ts';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { beginWrites } from '../../store/instances/partial-writes.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { olderAgents } from './checks/older-agents.ts';
import { removals } from './checks/removals.ts';

const OLDER = REVISION_OF_SIBLINGS - 1;
const source = { file: 'site.ts', line: 1, column: 1 };
const at = (kind: string, path: string, more = {}, params = {}) => ({
  kind,
  key: path,
  params: { path, ...params },
  source,
  ...more,
});
const data = (remove?: string, path = '/srv/x') => at('directory', path, { remove });
const container = { kind: 'container', key: 'shop', params: { name: 'shop', volumes: ['/srv/x/db:/data'] }, source };
const curl = { kind: 'package', key: 'curl', params: {}, source };

let database: Database;
let checks = 0;
beforeAll(async () => {
  database = await openSqlite(':memory:');
});
afterAll(() => database.close());

type Resources = readonly { kind: string; key: string; action?: string; differences?: object[] }[];
/** A role with its applied resources. If its plan's `action` is given, the run keeps only the resources in `remain`. */
type Role = {
  readonly applied: Resources;
  readonly action?: string;
  readonly remain?: Resources;
  readonly site?: string;
  /** Its only apply failed. */
  readonly hasFailed?: true;
};

async function check(revision: number, ...roles: readonly Role[]) {
  // Each check has a host of its own, so that they can share the database.
  const host = `host-${++checks}`;
  const catalogs = new Map<string, Buffer>();
  const store = (instance: string, resources: Resources) => {
    const content = { schema: 'rolecall/catalog/1', instance, formerly: [], undo: null, secrets: [] };
    const hash = String(catalogs.size).padStart(64, '0');
    const declared = resources.map(({ action: _, differences: __, ...resource }) => resource);
    catalogs.set(hash, Buffer.from(JSON.stringify({ ...content, resources: declared })));
    return hash;
  };
  const nodes: object[] = [];
  for (const [index, { applied, action, remain, site = 's', hasFailed }] of roles.entries()) {
    const instance = `r${index}@${host}`;
    const catalog = store(instance, [...applied, ...(remain ?? [])]);
    const row = { site, instance, catalog, run: 'r' };
    await commit(database, hasFailed ? beginWrites(row as never) : noteApplied({ ...row, after: [] } as never));
    const changes = (action === 'nothing' ? [] : applied).map((resource) => ({ action, differences: [], ...resource }));
    const planned = action === 'offline' ? { outcome: 'unreachable', changes: [] } : { changes };
    const isWrite = action === 'update';
    const next = isWrite ? catalog : store(instance, remain ?? []);
    const edited = { host, job: null, formerly: [], gone: !remain, catalog: next, becomes: remain ? next : null };
    if (action !== undefined) nodes.push({ ...edited, instance, applied: catalog, planned });
  }
  const deps = {
    database,
    blobs: { get: async (hash: string) => catalogs.get(hash) },
    hub: { revisionOf: () => revision },
  };
  const run = {
    created: { site: 's', intent: { is: roles.some(({ action }) => action === 'restore') ? 'undo' : 'destroy' } },
    instances: { values: () => nodes, onHost: () => nodes },
  };
  const plan = { planning: { services: deps }, run, created: run.created, nodes } as never;
  const [refusal] = (await removals.refuse?.(plan)) ?? [];
  const notes = (await olderAgents.report?.(plan)) as readonly RunEventOf<'noted'>[];
  return { refusal: refusal?.fault.message.replaceAll(host, 'h'), notes: notes.map(({ note }) => note) };
}

const ALLOWED = { refusal: undefined, notes: [] };

test('allows roles to delete their shared data together', async () => {
  const role = { applied: [data('made'), curl], action: 'remove' };
  expect(await check(REVISION_OF_SIBLINGS, role, role)).toEqual(ALLOWED);
});

test.each([
  ['always', undefined],
  ['always', 'made'],
  [undefined, 'keep'],
])('refuses if remove: %s and remove: %s lead to different plans', async (removing, keeping) => {
  const roles = [
    { applied: [data(removing)], action: 'remove' },
    { applied: [data(keeping)], action: 'keep' },
  ];
  expect((await check(REVISION_OF_SIBLINGS, ...roles)).refusal).toBe(
    'r0@h and r1@h both drop directory /srv/x, but their `remove` settings differ',
  );
});

test('refuses if a host has more roles than a plan request can name', async () => {
  const role = { applied: [curl], action: 'nothing' };
  const others = (count: number) => Array(count).fill({ applied: [], action: 'nothing' });
  expect(await check(REVISION_OF_SIBLINGS, role, role, ...others(MAX_SIBLINGS - 1))).toEqual(ALLOWED);
  expect((await check(REVISION_OF_SIBLINGS, role, ...others(MAX_SIBLINGS), role)).refusal).toContain(
    'several roles drop package curl, and h has too many roles',
  );
});

test('warns that an agent of 0.3.0 rolls back a resource of another site', async () => {
  const roles = [
    { applied: [curl], action: 'restore' },
    { applied: [curl], site: 'late' },
  ];
  expect(await check(REVISION_OF_SIBLINGS, ...roles)).toEqual({ notes: [expect.stringContaining('in site "late"')] });
  expect(await check(REVISION_OF_PATHS, ...roles)).toEqual(ALLOWED);
});

const nothing = [{ how: 'value', property: 'type', from: 'file', to: 'nothing' }];

describe.each<[string, (path: string) => Role]>([
  ['dropping', (path) => ({ applied: [data('always', posix.dirname(path))], action: 'remove', remain: [curl] })],
  ['dropping a file', (path) => ({ applied: [at('file', path, {}, { content: '' })], action: 'remove', remain: [] })],
  ['destroy', (path) => ({ applied: [data('made', posix.dirname(path))], action: 'remove' })],
  ['an offline drop', (path) => ({ applied: [data('always', posix.dirname(path))], action: 'offline' })],
  ['absent', (path) => ({ applied: [at('absent', path)], action: 'update', remain: [] })],
  ['an absent above', (path) => ({ applied: [at('absent', posix.dirname(path))], action: 'update', remain: [] })],
  ['rollback', (path) => ({ applied: [at('link', path, { differences: nothing })], action: 'restore' })],
])('%s', (_, deleting) => {
  test.each(PATH_USERS)('is refused for $title', async ({ resource, path }) => {
    const { refusal } = await check(REVISION_OF_PATHS, deleting(path), { applied: [resource], site: 'late' });
    expect(refusal).toContain(`but r1@h in site "late" declares ${resource.kind} ${resource.key} at site.ts:1:1`);
  });

  test('is allowed for a path that nothing uses', async () => {
    expect(await check(REVISION_OF_PATHS, deleting('/srv/y/db'), { applied: [container], site: 'late' })).toEqual(
      ALLOWED,
    );
  });
});

test('a site whose apply failed protects its paths too', async () => {
  const failed = { applied: [container], site: 'late', hasFailed: true as const };
  const { refusal } = await check(REVISION_OF_PATHS, { applied: [data('always')], action: 'remove' }, failed);
  expect(refusal).toContain('r1@h in site "late" declares container shop');
});

test('the refusal names the container, its role and its volume', async () => {
  const roles = [{ applied: [data('always')], action: 'remove' }, { applied: [container] }];
  expect((await check(REVISION_OF_PATHS, ...roles)).refusal).toBe(
    'r0@h would delete /srv/x, but r1@h declares container shop at site.ts:1:1, which uses /srv/x/db',
  );
});

test('a directory can be destroyed together with its container', async () => {
  const roles = [data('always'), container].map((resource) => ({ applied: [resource], action: 'remove' }));
  expect(await check(REVISION_OF_PATHS, ...roles)).toEqual(ALLOWED);
});

test.each([
  ['a directory', data(undefined, '/srv/x/db'), {}, undefined],
  ['a volume, on a condition', container, { onlyIf: ['true'] }, undefined],
  ['a volume', container, {}, expect.stringContaining('declares container shop')],
])("an absent may delete its own role's path, unless that always loses data: %s", async (_, own, more, refusal) => {
  const role = { applied: [at('absent', '/srv/x', more)], action: 'update', remain: [own] };
  expect(await check(REVISION_OF_PATHS, role)).toEqual({ refusal, notes: [] });
});

describe('an offline host', () => {
  const child = { applied: [data(undefined, '/srv/x/db')] };

  test('may not delete a directory that holds a declared path', async () => {
    const { refusal } = await check(REVISION_OF_SIBLINGS, { applied: [data('always')], action: 'offline' }, child);
    expect(refusal).toContain('r0@h would delete /srv/x, but r1@h declares directory /srv/x/db');
  });

  test('may replace a file with another kind that writes it', async () => {
    const dropping = { applied: [at('file', '/etc/cron.d/shop', {}, { content: '' })], action: 'offline' };
    const cron = { kind: 'cron', key: 'shop', params: { name: 'shop' }, source };
    expect(await check(REVISION_OF_PATHS, dropping, { applied: [cron] })).toEqual(ALLOWED);
  });

  test('may not get a recursive absent that holds a declared path', async () => {
    const remain = [at('absent', '/srv/x', {}, { recursive: true })];
    const { refusal } = await check(OLDER, { applied: [], action: 'offline', remain }, child);
    expect(refusal).toContain('r0@h would delete /srv/x, but r1@h');
  });

  test.each([
    ['is kept by default', data(), []],
    ['another role declares', data('always'), [{ applied: [data('always')] }]],
  ])('may drop a directory that %s', async (_, dropped, others) => {
    expect(await check(REVISION_OF_SIBLINGS, { applied: [dropped], action: 'offline' }, child, ...others)).toEqual(
      ALLOWED,
    );
  });
});

describe("a resource that another role's service watches", () => {
  const shared = at('file', '/etc/ca', {}, { content: 'new' });
  const web = { kind: 'service', key: 'web', params: { reloadOn: ['file:/etc/ca'] }, source };

  test.each(['update', 'remove'])('gets a warning only with an agent of 0.3.0, on %s', async (action) => {
    const roles = [shared, web].map((resource, index) => ({ applied: [resource], action: index ? 'nothing' : action }));
    expect(await check(REVISION_OF_SIBLINGS, ...roles)).toEqual({
      notes: [expect.stringContaining('the agent is too old to trigger service web')],
    });
    expect(await check(REVISION_OF_PATHS, ...roles)).toEqual(ALLOWED);
  });

  test('gets none if the writing role triggers it too', async () => {
    const role = { applied: [shared, web], action: 'update', remain: [] };
    expect(await check(REVISION_OF_SIBLINGS, role, role)).toEqual(ALLOWED);
  });
});

describe('a kept resource inside a deleted directory', () => {
  const child = (remove?: string) => ({ ...data(remove, '/srv/x/db'), action: 'keep' });
  const parent = (...others: Role['applied']) => ({ applied: [data('always'), ...others], action: 'remove' });

  test('is refused if it belongs to another role', async () => {
    const { refusal } = await check(REVISION_OF_PATHS, parent(), { applied: [child()], action: 'keep' });
    expect(refusal).toBe('r0@h would delete /srv/x, but r1@h keeps directory /srv/x/db');
  });

  test.each([
    ["has remove: 'keep'", REVISION_OF_PATHS, child('keep')],
    ['is a container', REVISION_OF_PATHS, { ...container, action: 'keep' }],
    ['is only listed as kept because the agent is old', REVISION_OF_SIBLINGS, child()],
  ])('is refused if it %s', async (_, revision, kept) => {
    expect((await check(revision, parent(kept))).refusal).toContain(`r0@h keeps ${kept.kind} ${kept.key}`);
  });

  test('is allowed behind a link that is removed', async () => {
    expect(await check(REVISION_OF_PATHS, { applied: [at('link', '/srv/x'), child()], action: 'remove' })).toEqual(
      ALLOWED,
    );
  });
});

describe('with an older agent', () => {
  test('refuses to delete shared data', async () => {
    const role = { applied: [data('made')], action: 'nothing' };
    expect((await check(OLDER, role, role)).refusal).toContain('the agent on h is too old');
  });

  test('warns about other removals', async () => {
    const role = { applied: [data(), curl], action: 'nothing' };
    expect(await check(OLDER, role, role)).toEqual({ notes: [expect.stringContaining('such as package curl')] });
  });

  test('warns that it deletes a directory unchecked', async () => {
    const differences = [{ how: 'value', property: 'there', from: 'directory', to: 'nothing' }];
    const absent = at('absent', '/srv/old', { action: 'update', differences });
    expect(await check(OLDER, { applied: [data('always'), curl, absent], action: 'remove' })).toEqual({
      notes: [expect.stringContaining('deleting /srv/x empties a mount'), expect.stringContaining('deleting /srv/old')],
    });
  });

  test('warns that a rollback undoes what another role declares', async () => {
    const roles = [{ applied: [data(), curl], action: 'restore' }, { applied: [curl] }];
    expect(await check(OLDER, ...roles)).toEqual({
      notes: [expect.stringContaining('too old to keep package curl in a rollback, although another role')],
    });
    expect(await check(REVISION_OF_SIBLINGS, ...roles)).toEqual(ALLOWED);
  });

  test('reports nothing that another role still declares', async () => {
    const applied = [data('made'), curl];
    const role = { applied, action: 'nothing' };
    expect(await check(OLDER, role, role, { applied })).toEqual(ALLOWED);
  });
});
