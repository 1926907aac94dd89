import { hardwareText } from './hardware-text.ts';

test('fits many disks on a screen, and reports why a fact is unknown', () => {
  const unknown = { unknown: 'timed out' };
  const facts = {
    ...{ os: unknown, kernel: unknown, hardware: unknown, virtualisation: unknown, net: { interfaces: [] } },
    cpu: { count: 4, model: 'Xeon' },
    mem: { total: 2 ** 33, swap: 0 },
    disks: Array.from({ length: 40 }, (_, i) => ({ name: `nvme${i}n1`, size: 2 ** 40, model: '' })),
  };
  const lines = hardwareText('db-1', facts as never)
    .replace(/ +/g, ' ')
    .split('\n');
  expect(lines).toEqual(
    expect.arrayContaining([
      'Machine unknown: timed out',
      'CPU 4 × Xeon',
      'Memory 8 GiB',
      'Disks nvme0n1, 1 TiB',
      ' and 35 more',
      'Network none',
    ]),
  );
  expect(lines.length).toBeLessThan(24);
});
