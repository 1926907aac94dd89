import type { Change, HostName } from '@rolecall/protocol';
import * as fc from 'fast-check';
import { type BatchRules, batchesOf, type Candidate, groupOf } from './batches.ts';

const hosts = (count: number, fields: (index: number) => Partial<Candidate> = () => ({})): readonly Candidate[] =>
  Array.from({ length: count }, (_, index) => ({
    host: `h${index}` as HostName,
    group: '',
    zone: '',
    ...fields(index),
  }));

const divide = (candidates: readonly Candidate[], rules: Partial<BatchRules>) =>
  batchesOf(candidates, { canary: 0, batch: [], total: candidates.length, keepOrder: false, ...rules });

const shown = (batches: ReturnType<typeof divide>): string =>
  batches.map((batch) => `${batch.canary ? '*' : ''}${batch.hosts.join('')}`).join(' ');

test.each<[Partial<BatchRules>, number[]]>([
  [{}, [10]],
  [{ batch: [3] }, [3, 3, 3, 1]],
  [{ batch: ['25%'] }, [2, 2, 2, 2, 2]],
  [{ batch: ['1%', '50%'] }, [1, 5, 4]],
  [{ batch: [1, 2, '30%'] }, [1, 2, 3, 3, 1]],
  [{ canary: 1, batch: ['50%'] }, [1, 5, 4]],
  [{ canary: 20 }, [10]],
])('%j divides ten hosts into %j', (rules, sizes) => {
  expect(divide(hosts(10), rules).map((batch) => batch.hosts.length)).toEqual(sizes);
});

test('each group of hosts that change alike has its own canary, the largest group first', () => {
  const candidates = hosts(5, (index) => ({ group: index < 2 ? 'small' : 'large' }));
  expect(shown(divide(candidates, { canary: 1 }))).toBe('*h2 *h0 h1h3h4');
  expect(shown(divide(candidates, { canary: 1, keepOrder: true }))).toBe('*h0 h1h2h3h4');
});

test('a fleet in which every host differs has ten canaries', () => {
  const batches = divide(
    hosts(50, (index) => ({ group: `${index}` })),
    { canary: 1 },
  );
  expect(batches.map((batch) => batch.hosts.length)).toEqual([...Array(10).fill(1), 40]);
});

test('every host is in one batch, no batch mixes zones, and a required order is kept', async () => {
  const fields = fc.array(fc.record({ group: fc.constantFrom('x', 'y'), zone: fc.constantFrom('a', 'b', 'c') }));
  const batch = fc.array(fc.oneof(fc.integer({ min: 1, max: 5 }), fc.constantFrom('10%', '100%')), { maxLength: 3 });
  await fc.assert(
    fc.property(fields, fc.nat(3), batch, fc.boolean(), (all, canary, batch, keepOrder) => {
      const candidates = hosts(all.length, (index) => all[index] ?? {});
      const batches = divide(candidates, { canary, batch, keepOrder }).map((found) => found.hosts);
      const names = candidates.map(({ host }) => host);
      expect(keepOrder ? batches.flat() : batches.flat().sort()).toEqual(keepOrder ? names : names.sort());
      const zoneOf = (name: string) => candidates.find(({ host }) => host === name)?.zone;
      for (const found of batches) expect(new Set(found.map(zoneOf)).size).toBe(1);
    }),
  );
});

test("hosts change alike even if a resource has the host's name in it", () => {
  const group = (host: string, key: string) =>
    groupOf(host as HostName, [{ action: 'update', kind: 'file', key, differences: [] } as unknown as Change]);
  expect(group('web-1', '/etc/web-1.conf')).toBe(group('web-2', '/etc/web-2.conf'));
  expect(group('web-1', '/etc/shop.conf')).not.toBe(group('web-2', '/etc/web-2.conf'));
});
