import { simulationText } from './simulation-text.ts';
import { PLAIN } from './style.ts';

test('a simulation without changes lists the excluded directories', () => {
  const { head } = simulationText({ files: [], packages: [], unknown: [] }, { style: PLAIN, diff: false });
  expect(head).toMatch(/^simulation: 0 paths .* not counting .*\/var\/log/);
});
