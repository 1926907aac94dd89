import { limitWarnings } from '@rolecall/protocol/limit-warnings';
import { hasRoutineCommands } from './record-unchanged.ts';

test.each([
  [1, false],
  [150, true],
])('a plan with %i other warnings may have routine commands: %s', (count, expected) => {
  const all = Array.from({ length: count }, (_, index) => ({ kind: 'file', key: `/${index}`, sentence: `${index}` }));
  const planned = { warnings: limitWarnings(all as never) };
  expect(hasRoutineCommands({ instances: { values: () => [{ planned }] } } as never)).toBe(expected);
});
