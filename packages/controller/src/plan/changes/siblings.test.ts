import { REVISION_OF_SIBLINGS } from '@rolecall/protocol';
import { planFor } from '../../agents/hub/agent-compatibility.ts';
import { siblingsOf, unplannedRemovalWarnings } from './siblings.ts';

const node = (instance: string, more = {}) => {
  const catalog = `new ${instance}`;
  return { instance, host: instance.split('@')[1], catalog, becomes: catalog, formerly: [], job: null, ...more };
};
const instances = [
  node('a@h'),
  node('b@h', { formerly: ['old@h'] }),
  node('deferred@h', { catalog: null }),
  node('job@h', { job: {} }),
  node('b@other'),
];
const siblings = (applied?: string, more = {}) =>
  siblingsOf({ instances, ...more } as never, instances[0] as never, applied as never);

test("an edited instance is planned with the new catalogs of its host's other instances", () => {
  expect(siblings('old a@h')).toEqual([
    { instance: 'b@h', catalog: 'new b@h' },
    { instance: 'old@h', catalog: 'new b@h' },
  ]);
});

test('a new or unchanged instance, or one in a rollback, is planned without siblings', () => {
  expect([siblings(), siblings('new a@h'), siblings('old a@h', { restores: [] })]).toEqual([[], [], []]);
});

describe('an older agent', () => {
  const revision = REVISION_OF_SIBLINGS - 1;
  const request = { instance: 'a@h', catalog: 'own', applied: 'applied', sealed: [], siblings: [{ catalog: 'other' }] };
  const source = { file: 'site.ts', line: 1, column: 1 };
  const directory = (key: string, remove?: string) => ({ kind: 'directory', key, params: {}, remove, source });
  const catalogs: Record<string, object[]> = {
    applied: [...['/dropped', '/listed', '/moved'].map((key) => directory(key, 'made')), directory('/kept')],
    own: [],
    other: [directory('/moved')],
  };
  const empty = { schema: 'rolecall/catalog/1', instance: 'a@h', formerly: [], undo: null, secrets: [] };
  const blobs = { get: async (hash: string) => Buffer.from(JSON.stringify({ ...empty, resources: catalogs[hash] })) };
  const warningsAt = (agent: number) =>
    unplannedRemovalWarnings({ hub: { revisionOf: () => agent }, blobs } as never, 'h' as never, request as never, [
      directory('/listed') as never,
    ]);

  test('is not sent the siblings', () => {
    expect(planFor({ host: 'h', revision }, request as never)).not.toHaveProperty('siblings');
    expect(planFor({ host: 'h', revision: revision + 1 }, request as never)).toHaveProperty('siblings');
  });

  test('gets a warning about data that the apply may delete', async () => {
    expect(await warningsAt(revision)).toMatchObject([{ key: '/dropped' }]);
    expect(await warningsAt(revision + 1)).toEqual([]);
  });
});
