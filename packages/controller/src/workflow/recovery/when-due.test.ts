import { isDue } from './when-due.ts';

const at = (time: string): number => Date.parse(`2027-01-01T${time}Z`);
const SAME = { keys: 'same', rest: 'same' };
const LAST = { started: at('01:00'), ended: at('01:01'), contents: SAME };

test.each([
  ['before the scheduled time', {}, '01:59', false],
  ['at the scheduled time', {}, '02:00', true],
  ['right after a slow backup, despite a change', { contents: { ...SAME, rest: 'other' } }, '01:03', false],
  ['right after a secret has changed', { contents: { ...SAME, keys: 'other' } }, '01:02', true],
  ['after a change', { contents: { ...SAME, rest: 'other' } }, '01:04', true],
  ['right after a failure', { error: 'full' }, '01:05', false],
  ['five minutes after a failure', { error: 'full' }, '01:06', true],
])('whether a backup is due %s', (_, last, now, expected) => {
  expect(isDue({ ...LAST, ...last }, '02:00', SAME, at(now))).toBe(expected);
});
