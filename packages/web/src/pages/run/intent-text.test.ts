import type { RunEventOf } from '@rolecall/protocol';
import { resumeHintOf } from './intent-text.ts';

test.each([
  [{}, '--resume r-2'],
  [{ codeFrom: 'r-1' }, undefined],
  [{ intent: { is: 'destroy' } }, undefined],
  [{ intent: { is: 'undo', run: 'r-1' } }, 'controller rollback r-1'],
  [{ returnsTo: 3, limit: 'memory > 4 GB' }, "controller rollback shop --to 3 --limit 'memory > 4 GB'"],
])('after a failed run with %j, offers to paste %s', (overrides, code) => {
  const created = { run: 'r-2', mode: 'apply', intent: { is: 'converge' }, site: 'shop', limit: null, ...overrides };
  expect(resumeHintOf(created as unknown as RunEventOf<'created'>)).toEqual({ action: expect.any(String), code });
});
