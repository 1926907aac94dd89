import type { FromAgent } from '@rolecall/protocol';
import { REVISION_OF_CODES } from '@rolecall/protocol/limits';
import { messageForRevision } from './for-revision.ts';

const subject = { kind: 'command', key: 'seed' };
const planned = (...warnings: readonly object[]) =>
  ({ type: 'planned', id: 'a', changes: [], okCount: 0, last: true, warnings }) as unknown as FromAgent;

test('a controller that knows codes gets the message as it is', () => {
  const message = planned({ ...subject, sentence: 'it is slow', code: 'shop.slow', hint: 'wait' });
  expect(messageForRevision(REVISION_OF_CODES, message)).toBe(message);
});

test.each([
  [{ sentence: 'it is slow', code: 'shop.slow', hint: 'wait' }, 'it is slow; wait'],
  [{ sentence: 'm'.repeat(495), code: 'shop.slow', hint: 'wait a while' }, `${'m'.repeat(495)}; wai`],
  // It recognizes this note by its end.
  [{ sentence: 'seed runs on every apply', code: 'runs_on_every_apply' }, 'seed runs on every apply'],
])('an older controller gets only a sentence (%#)', (warning, sentence) => {
  expect(messageForRevision(REVISION_OF_CODES - 1, planned({ ...subject, ...warning }))).toStrictEqual(
    planned({ ...subject, sentence }),
  );
});

test('a part of a plan without warnings gets no such field', () => {
  const message = { type: 'planned', id: 'a', changes: [], okCount: 0, last: false } as unknown as FromAgent;
  expect(messageForRevision(0, message)).toBe(message);
});
