import type { RoleDocument } from '@rolecall/protocol';
import { fresh, type InstanceState } from '../state/instance-state.ts';
import { node } from '../testing/simulation.ts';
import { lastingChanges, whyDataAtRisk } from './reversibility.ts';

const blobs = { get: async () => undefined };
const DATABASE = { name: 'db', recipes: ['backup'] } as unknown as RoleDocument;

function member(kind: string, applied = true): InstanceState {
  const state = fresh(node('db@a'));
  const planned = { changes: [{ kind, key: 'x' }] } as InstanceState['planned'];
  return { ...state, applied: applied ? state.catalog : null, planned };
}

test('new software or new members rule out the rollback of a role that stores data', async () => {
  expect(await whyDataAtRisk(blobs, DATABASE, [member('artifact')])).toContain('may upgrade its data format');
  expect(await whyDataAtRisk(blobs, DATABASE, [member('file', false)])).toContain('adds or removes members');
  expect(await whyDataAtRisk(blobs, DATABASE, [member('file')])).toBeUndefined();
  expect(
    await whyDataAtRisk(blobs, { name: 'metrics', storesData: true } as RoleDocument, [member('package')]),
  ).toBeDefined();
  expect(await whyDataAtRisk(blobs, { name: 'web' } as RoleDocument, [member('package')])).toBeUndefined();
});

test('lists the changes that a rollback leaves in place', () => {
  expect(lastingChanges(['file', 'command', 'command', 'reboot'].map((kind) => member(kind)))).toEqual([
    'command x',
    'reboot x',
  ]);
});
