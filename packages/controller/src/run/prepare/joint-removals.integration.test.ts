import { MAX_SIBLINGS, REVISION_OF_SIBLINGS } from '@rolecall/protocol';
import { noteApplied } from '../../store/applied/applied.ts';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { jointRemovalNotes } from './joint-removals.ts';
import { keptContentNotes } from './kept-contents.ts';
import { missedTriggerNotes } from './missed-triggers.ts';
import { refusedRemovals } from './refused-removals.ts';
import { uncheckedRemovalNotes } from './unchecked-removals.ts';

const OLDER = REVISION_OF_SIBLINGS - 1;
const source = { file: 'site.ts', line: 1, column: 1 };
const data = (remove?: string) => ({ kind: 'directory', key: '/srv/x', params: {}, remove, source });
const curl = { kind: 'package', key: 'curl', params: {}, source };

let database: Database;
beforeEach(async () => {
  database = await openSqlite(':memory:');
});
afterEach(() => database.close());

type Resources = readonly { kind: string; key: string; action?: string; differences?: object[] }[];
/** A role with its applied resources. If its plan's `action` is given, the run keeps only the resources in `remain`. */
type Role = {
  readonly applied: Resources;
  readonly action?: string;
  readonly remain?: Resources;
  readonly site?: string;
};

async function check(revision: number, ...roles: readonly Role[]) {
  const catalogs = new Map<string, Buffer>();
  const store = (instance: string, resources: Resources) => {
    const content = { schema: 'rolecall/catalog/1', instance, formerly: [], undo: null, secrets: [] };
    const hash = String(catalogs.size).padStart(64, '0');
    const declared = resources.map(({ action: _, differences: __, ...resource }) => resource);
    catalogs.set(hash, Buffer.from(JSON.stringify({ ...content, resources: declared })));
    return hash;
  };
  const nodes: object[] = [];
  for (const [index, { applied, action, remain, site = 's' }] of roles.entries()) {
    const instance = `r${index}@h`;
    const catalog = store(instance, [...applied, ...(remain ?? [])]);
    await commit(database, noteApplied({ site, instance, catalog, after: [], run: 'r' } as never));
    const changes = (action === 'nothing' ? [] : applied).map((resource) => ({ action, differences: [], ...resource }));
    const planned = action === 'offline' ? { outcome: 'unreachable', changes: [] } : { changes };
    const isWrite = action === 'update';
    const next = isWrite ? catalog : store(instance, remain ?? []);
    const edited = { host: 'h', job: null, formerly: [], gone: !remain, catalog: next, becomes: remain ? next : null };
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
  const [refusal] = await refusedRemovals(deps as never, run as never);
  const notes = [
    ...(await jointRemovalNotes(deps as never, run as never)),
    ...keptContentNotes(run as never),
    ...(await missedTriggerNotes(deps as never, run as never)),
    ...(await uncheckedRemovalNotes(deps as never, run as never)),
  ];
  return { refusal: refusal?.fault.message, notes: notes.map(({ note }) => note) };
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
  await database.close();
  database = await openSqlite(':memory:');
  expect((await check(REVISION_OF_SIBLINGS, role, ...others(MAX_SIBLINGS), role)).refusal).toContain(
    'several roles drop package curl, and h has too many roles',
  );
});

test('warns that a rollback changes a resource of another site', async () => {
  const roles = [
    { applied: [curl], action: 'restore' },
    { applied: [curl], site: 'late' },
  ];
  expect(await check(REVISION_OF_SIBLINGS, ...roles)).toEqual({ notes: [expect.stringContaining('in site "late"')] });
});

test.each([
  [true, '/srv/x', 'r0@h would delete /srv/x, but r1@h in site "late" declares directory /srv/x at site.ts:1:1'],
  [true, '/srv', 'r0@h would delete /srv, but r1@h in site "late" declares directory /srv/x at site.ts:1:1'],
  [true, '/srv/x/cache', undefined],
  [false, '/srv/x', undefined],
])('an absent with recursive: %s at %s gives the refusal %s', async (recursive, key, expected) => {
  const differences = [{ how: 'value', property: 'there', from: 'directory', to: 'nothing' }];
  const absent = { kind: 'absent', key, params: { recursive }, source, differences };
  const roles = [
    { applied: [absent], action: 'update', remain: [] },
    { applied: [data()], site: 'late' },
  ];
  expect((await check(REVISION_OF_SIBLINGS, ...roles)).refusal).toBe(expected);
});

describe('an offline host', () => {
  const child = { applied: [{ ...data(), key: '/srv/x/db' }] };

  test('may not delete a directory that holds a declared path', async () => {
    const { refusal } = await check(REVISION_OF_SIBLINGS, { applied: [data('always')], action: 'offline' }, child);
    expect(refusal).toContain('r0@h would delete /srv/x, but r1@h declares directory /srv/x/db');
  });

  test('may not get a recursive absent that holds a declared path', async () => {
    const remain = [{ kind: 'absent', key: '/srv/x', params: { recursive: true }, source }];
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

const watcher = (kind: string, key: string, params: object) => ({ kind, key, params, source });

describe('a watched resource that several roles change', () => {
  const shared = watcher('file', '/etc/ca', { content: 'new' });
  const web = watcher('service', 'web', { reloadOn: ['file:/etc/ca', 'file:/etc/own'] });
  const changing = (applied: Resources, ...remain: Resources) => ({ applied, action: 'update', remain });

  test('gets a warning', async () => {
    expect(await check(REVISION_OF_SIBLINGS, changing([shared], web), changing([shared]))).toEqual({
      notes: [expect.stringContaining('several roles change file /etc/ca, so that may not trigger service web')],
    });
  });

  const part = { ...shared, params: { lines: [] } };
  test.each([
    ['every role has the watcher', changing([shared], web), changing([shared], web)],
    ['another change triggers it', changing([shared, { ...shared, key: '/etc/own' }], web), changing([shared])],
    ['the service is new', changing([shared, { ...web, action: 'create' }]), changing([shared])],
    ['each role writes a part', changing([part], web), changing([part])],
  ])('gets none if %s', async (_, ...roles) => {
    expect(await check(REVISION_OF_SIBLINGS, ...roles)).toEqual(ALLOWED);
  });
});

describe('a watched resource that several roles drop', () => {
  const web = watcher('service', 'web', { restartOn: ['package:curl'], restart: 'later' });
  const dropping = (...remain: Resources) => ({ applied: [curl], action: 'remove', remain });

  test.each([REVISION_OF_SIBLINGS, OLDER])(
    'warns about each watcher that some role lacks (revision %d)',
    async (revision) => {
      const commands = [
        watcher('command', 'index', { runOn: ['package:curl'] }),
        watcher('command', 'other', { runOn: ['file:/x'] }),
      ];
      const { notes } = await check(revision, dropping(web), dropping(...commands));
      expect(notes.filter((note) => note.includes('trigger'))).toEqual([
        'warning: on h, several roles drop package curl, so that may not trigger service web. Restart or reload it yourself once the apply has succeeded',
        expect.stringContaining('may not trigger command index. Run it'),
      ]);
    },
  );

  test('is silent if every role has the watcher', async () => {
    expect(await check(REVISION_OF_SIBLINGS, dropping(web), dropping(web))).toEqual(ALLOWED);
  });

  test('is silent if the watcher is dropped too', async () => {
    expect(await check(REVISION_OF_SIBLINGS, { ...dropping(), applied: [curl, web] }, dropping())).toEqual(ALLOWED);
  });
});

describe('a kept resource inside a deleted directory', () => {
  const child = (remove?: string) => ({ ...data(remove), key: '/srv/x/db', action: 'keep' });
  const parent = (...others: Role['applied']) => ({ applied: [data('always'), ...others], action: 'remove' });

  test('is refused if it belongs to another role', async () => {
    const { refusal } = await check(REVISION_OF_SIBLINGS, parent(), { applied: [child()], action: 'keep' });
    expect(refusal).toBe('r0@h would delete /srv/x, including directory /srv/x/db, which r1@h keeps');
  });

  test("is refused if it has remove: 'keep'", async () => {
    expect((await check(REVISION_OF_SIBLINGS, parent(child('keep')))).refusal).toContain(
      'including directory /srv/x/db',
    );
  });

  test('is counted once there are too many to name', async () => {
    const children = Array.from({ length: 23 }, (_, index) => ({ ...child(), key: `/srv/x/${index}` }));
    const { notes } = await check(REVISION_OF_SIBLINGS, parent(...children));
    expect(notes.slice(20)).toEqual([expect.stringContaining('(3 more)')]);
  });

  test('otherwise gets a warning', async () => {
    expect(await check(REVISION_OF_SIBLINGS, parent(child()))).toEqual({
      notes: ['warning: directory /srv/x/db is listed as kept, but is deleted with /srv/x'],
    });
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
    const absent = { kind: 'absent', key: '/srv/old', params: {}, source, action: 'update', differences };
    expect(await check(OLDER, { applied: [data('always'), curl, absent], action: 'remove' })).toEqual({
      notes: [expect.stringContaining('deleting /srv/x empties a mount'), expect.stringContaining('deleting /srv/old')],
    });
  });

  test('warns that a rollback undoes what another role declares', async () => {
    const roles = [{ applied: [data(), curl], action: 'restore' }, { applied: [curl] }];
    expect(await check(OLDER, ...roles)).toEqual({
      notes: [expect.stringContaining('package curl is rolled back, although another role')],
    });
    expect(await check(REVISION_OF_SIBLINGS, ...roles)).toEqual(ALLOWED);
  });

  test('reports nothing that another role still declares', async () => {
    const applied = [data('made'), curl];
    const role = { applied, action: 'nothing' };
    expect(await check(OLDER, role, role, { applied })).toEqual(ALLOWED);
  });
});
