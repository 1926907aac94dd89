import { REVISION_OF_SIBLINGS } from '@rolecall/protocol';
import { planFor } from '../../agents/hub/agent-compatibility.ts';
import { siblingsOf } from './siblings.ts';

const node = (instance: string, more = {}) => {
  const host = instance.split('@')[1];
  return { instance, host, catalog: `new ${instance}`, becomes: `old ${instance}`, formerly: [], job: null, ...more };
};
const instances = [
  node('a@h'),
  node('b@h', { formerly: ['old@h'] }),
  node('deferred@h', { catalog: null, becomes: null }),
  node('job@h', { job: {} }),
  node('b@other'),
];
const siblings = (more = {}) => siblingsOf({ instances, ...more } as never, instances[0] as never);

test("an instance is planned with the new catalogs of its host's other instances, or their earlier ones in a rollback", () => {
  expect(siblings()).toEqual([
    { instance: 'b@h', catalog: 'new b@h' },
    { instance: 'old@h', catalog: 'new b@h' },
  ]);
  expect(siblings({ restores: [] })?.map(({ catalog }) => catalog)).toEqual(['old b@h', 'old b@h']);
});

test.each([
  ['upgrade', []],
  ['drill', undefined],
])('a step of the recipe %s has the siblings %j', (recipe, expected) => {
  expect(siblingsOf({ instances } as never, node('a@h', { step: { request: { recipe } } }) as never)).toEqual(expected);
});

test('an older agent is not sent the siblings', () => {
  const request = { instance: 'a@h', catalog: 'new a@h', sealed: [], siblings: siblings() } as never;
  expect(planFor({ host: 'h', revision: REVISION_OF_SIBLINGS - 1 }, request)).not.toHaveProperty('siblings');
  expect(planFor({ host: 'h', revision: REVISION_OF_SIBLINGS }, request)).toHaveProperty('siblings');
});
