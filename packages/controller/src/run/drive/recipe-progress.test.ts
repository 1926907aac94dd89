import { leavesWorkOpen } from './recipe-progress.ts';

test.each([
  ['upgrade-to-repository', false],
  ['upgrade-to-repository-2', false],
  ['upgrade-migrate', true],
])('an upgrade that fails after its step %s must be resumed: %s', (name, expected) => {
  const step = { does: 'run', always: false, keeps: null, noReturn: null };
  const nodes = [
    { step, job: { name }, attempts: 1, outcome: 'changed', parts: [] },
    { step: { ...step, does: 'apply', noReturn: 'no way back' }, job: null, attempts: 0, parts: [] },
  ];
  const created = { intent: { is: 'recipe', recipe: 'upgrade', former: 'none' } };
  expect(leavesWorkOpen({ created, instances: { values: () => nodes } } as never)).toBe(expected);
});
