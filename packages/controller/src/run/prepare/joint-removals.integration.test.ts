import { REVISION_OF_SIBLINGS } from '@rolecall/protocol';
import { noteApplied } from '../../store/applied/applied.ts';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { jointRemovalNotes } from './joint-removals.ts';
import { keptContentNotes } from './kept-contents.ts';
import { refusedRemovals } from './refused-removals.ts';

const OLDER = REVISION_OF_SIBLINGS - 1;
const source = { file: 'site.ts', line: 1, column: 1 };
const data = (remove?: string) => ({ kind: 'directory', key: '/srv/x', params: {}, remove, source });
const curl = { kind: 'package', key: 'curl', params: {}, source };

let database: Database;
beforeEach(async () => {
  database = await openSqlite(':memory:');
});
afterEach(() => database.close());

/** A role with its applied resources. It is removed in the run if its plan's `action` is given. */
type Role = { readonly applied: readonly { kind: string; key: string; action?: string }[]; readonly action?: string };

async function check(revision: number, ...roles: readonly Role[]) {
  const catalogs = new Map<string, Buffer>();
  const nodes: object[] = [];
  for (const [index, { applied, action }] of roles.entries()) {
    const [instance, catalog] = [`r${index}@h`, String(index).repeat(64)];
    const content = { schema: 'rolecall/catalog/1', instance, formerly: [], undo: null, secrets: [] };
    catalogs.set(
      catalog,
      Buffer.from(JSON.stringify({ ...content, resources: applied.map(({ action: _, ...resource }) => resource) })),
    );
    await commit(database, noteApplied({ site: 's', instance, catalog, after: [], run: 'r' } as never));
    const planned = { changes: action === 'nothing' ? [] : applied.map((resource) => ({ action, ...resource })) };
    const removed = { host: 'h', job: null, formerly: [], gone: true, becomes: null };
    if (action !== undefined) nodes.push({ ...removed, instance, applied: catalog, planned });
  }
  const deps = {
    database,
    blobs: { get: async (hash: string) => catalogs.get(hash) },
    hub: { revisionOf: () => revision },
  };
  const run = {
    created: { site: 's', intent: { is: 'destroy' } },
    instances: { values: () => nodes, onHost: () => nodes },
  };
  const [refusal] = await refusedRemovals(deps as never, run as never);
  const notes = [...(await jointRemovalNotes(deps as never, run as never)), ...keptContentNotes(run as never)];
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

  test('reports nothing that another role still declares', async () => {
    const applied = [data('made'), curl];
    const role = { applied, action: 'nothing' };
    expect(await check(OLDER, role, role, { applied })).toEqual(ALLOWED);
  });
});
