import type { InstanceState } from '../state/instance-state.ts';
import { drainNotes } from './preparation-notes.ts';

function notesFor(artifacts: number) {
  const changes = Array.from({ length: artifacts }, (_, index) => ({
    index,
    kind: 'artifact',
    key: '/a',
    action: 'create',
  }));
  const node = { job: null, preparation: { fault: null }, planned: { outcome: 'changed', changes } };
  return drainNotes(node as unknown as InstanceState).map(({ note }) => note);
}

test('warns before a drain if the list of downloads was cut off', () => {
  expect(notesFor(2)).toEqual([]);
  expect(notesFor(1_501)).toEqual([expect.stringContaining('only 1500 downloads')]);
});
