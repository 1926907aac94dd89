import type { Warning } from './change.ts';
import { RESOURCE_WARNINGS } from './codes/warnings/resources.ts';
import { AGENT_NOTES, limitWarnings } from './limit-warnings.ts';

const warnings = (count: number) =>
  Array.from({ length: count }, (_, index) => ({ kind: 'file', key: `/${index}`, sentence: 'is odd' }) as Warning);

test('keeps up to 100 warnings unchanged', () => {
  expect(limitWarnings(warnings(100))).toEqual(warnings(100));
});

test('a longer list ends with a warning that it was truncated', () => {
  const limited = limitWarnings(warnings(101));
  expect(limited).toEqual([...warnings(99), expect.objectContaining({ code: 'more_warnings' })]);
});

const notes = (count: number) => warnings(count).map((warning) => ({ ...warning, code: 'runs_on_every_apply' }));

test('drops notes before warnings, and leaves the list full', () => {
  expect(limitWarnings([...notes(150), ...warnings(30)])).toEqual([...notes(70), ...warnings(30)]);
  expect(limitWarnings([...notes(1), ...warnings(100)])).toEqual(warnings(100));
  expect(limitWarnings([...notes(5), ...warnings(101)])).toEqual(limitWarnings(warnings(101)));
});

test("the agent's list of notes matches the table", () => {
  const notes = Object.entries(RESOURCE_WARNINGS).flatMap(([code, entry]) => ('isNote' in entry ? code : []));
  expect(AGENT_NOTES).toEqual(notes.sort());
});
