import * as fc from 'fast-check';
import { layOut } from './layout.ts';
import { countByStatus, type GraphUse, shapeOf } from './shape.ts';

const cellsTo = (count: number, word = 'ok') => Array.from({ length: count }, (_, i) => ({ name: `db-${i}`, word }));
const drawn = (uses: readonly GraphUse[], room = 1_200) => layOut(uses, room);

test('gives each use a box, without overlaps', async () => {
  const sites = fc.array(fc.record({ members: fc.nat(60), after: fc.array(fc.nat(20), { maxLength: 3 }) }), {
    maxLength: 14,
  });
  await fc.assert(
    fc.property(sites, fc.integer({ min: 240, max: 1_600 }), (rows, room) => {
      const uses = rows.map(({ members, after }, i) => ({
        use: `u${i}`,
        after: [...new Set(after.filter((index) => index < i))].map((index) => `u${index}`),
        cells: cellsTo(members),
      }));
      const { boxes } = drawn(uses, room);
      const all = uses.map(({ use }) => {
        const { x = Number.NaN, y = 0, shape: { width = 0, height = 0 } = {} } = boxes.get(use) ?? {};
        return { left: x, right: x + width - 0.1, top: y, bottom: y + height - 0.1 };
      });
      const isApart = all.every((a, i) =>
        all.slice(i + 1).every((b) => a.right <= b.left || b.right <= a.left || a.bottom <= b.top || b.bottom <= a.top),
      );
      expect(isApart).toBe(true);
    }),
    { numRuns: 60 },
  );
});

test('omits transitive arrows', () => {
  const uses = [
    { use: 'base', after: [], cells: cellsTo(3) },
    { use: 'redis', after: ['base'], cells: cellsTo(3) },
    { use: 'web', after: ['redis', 'base'], cells: cellsTo(3) },
  ];
  expect(drawn(uses).arrows.map(({ from, to }) => `${from} ${to}`)).toEqual(['base redis', 'redis web']);
});

test('stacks uses in dependency order on a narrow screen', () => {
  const uses = ['web', 'redis', 'base'].map((use, i, all) => ({ use, after: all.slice(i + 1), cells: cellsTo(40) }));
  const { boxes, arrows, width } = drawn([...uses, { use: 'far', after: ['base'], cells: cellsTo(40) }], 340);
  expect(
    [...boxes]
      .sort(([, a], [, b]) => a.y - b.y)
      .map(([use]) => use)
      .slice(0, 3),
  ).toEqual(['base', 'redis', 'web']);
  expect(arrows).toEqual([]);
  expect(width).toBeLessThanOrEqual(340);
});

test('does not depend on member status', () => {
  const site = (word: string) => [
    { use: 'redis', after: [], cells: cellsTo(30, word) },
    { use: 'web', after: ['redis'], cells: cellsTo(300, word) },
  ];
  expect(drawn(site('unreachable'))).toEqual(drawn(site('ok')));
});

test('shows only counts for 10,000 members', () => {
  const cells = [...cellsTo(9_999), { name: 'last', word: 'failed' }];
  expect(shapeOf({ use: 'all', after: [], cells }, 1_200).form).toBe('counted');
  expect(countByStatus(cells, (word) => (word === 'failed' ? 0 : 1))).toEqual([
    ['failed', 1],
    ['ok', 9_999],
  ]);
});
