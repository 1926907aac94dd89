import { describeDecisionChange } from './decision-change.ts';

test.each([
  [{ primary: 'a', replicas: 2 }, { replicas: 3, primary: 'a' }, 'replicas changed from 2 to 3'],
  [{ a: 1 }, { b: [1] }, 'a changed from 1 to unset, b changed from unset to [1]'],
  ['one', null, 'it changed from "one" to null'],
  [null, { key: '1' }, 'it changed from null to unset, key changed from unset to "1"'],
  [{ a: 1, b: 1, c: 1, d: 1, e: 1 }, {}, /^a changed from .*, c changed from 1 to unset, 2 more$/],
  [{ long: 'x'.repeat(100) }, { long: 'y' }, `long changed from "${'x'.repeat(59)}… to "y"`],
])('describes the difference between %j and %j', (before, now, expected) => {
  expect(describeDecisionChange(before, now)).toEqual(
    typeof expected === 'string' ? expected : expect.stringMatching(expected),
  );
});

test('ignores key order', () => {
  expect(describeDecisionChange({ a: 1, b: { c: 1, d: 2 } }, { b: { d: 2, c: 1 }, a: 1 })).toBeUndefined();
});

test("a role's sentence for the plan is not a change of its decision", () => {
  const decision = (first: string) => ({ primary: 'a', planSummary: { first } });
  expect(describeDecisionChange(decision('new cluster of 3'), decision('new cluster of 4'))).toBeUndefined();
});
