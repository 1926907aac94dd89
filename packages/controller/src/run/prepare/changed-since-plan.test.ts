import type { RunEventOf } from '@rolecall/protocol';
import type { RunState } from '../state/state.ts';
import { firstChangedInstance } from './changed-since-plan.ts';

const START = { how: 'value', property: 'running', from: false, to: true };
const STOP = { how: 'value', property: 'running', from: true, to: false };
const RESTART = { how: 'value', property: 'owed', from: ['restart: link:/opt/shop/current'], to: [] };

function reading(differences: readonly object[]) {
  const service = differences.length === 0 ? [] : [{ kind: 'service', key: 'shop', differences }];
  const changes = [{ kind: 'link', key: '/opt/shop/current', differences: [] }, ...service];
  return { instance: 'shop@a', outcome: 'changed', changes, fault: null } as unknown as RunEventOf<'planned'>;
}

test.each([
  ['a rollback of a crashing service', false, 'undo', [START], []],
  ['a restart of a crashing service', false, 'converge', [RESTART], [START, RESTART]],
  ['an unplanned start', true, 'converge', [], [START]],
  ['an unplanned stop in a rollback', true, 'undo', [], [STOP]],
])('%s is refused: %s', (_, isRefused, is, before, now) => {
  const plan = { created: { intent: { is } }, instances: new Map([['shop@a', { planned: reading(before) }]]) };
  expect(firstChangedInstance(plan as unknown as RunState, [reading(now)]) !== undefined).toBe(isRefused);
});
