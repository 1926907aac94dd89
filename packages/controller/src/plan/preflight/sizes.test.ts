import { checkSizes } from './sizes.ts';
import type { Subject } from './subject.ts';

const GIB = 2 ** 30;

const check = (needs: object, params: object = {}) =>
  checkSizes({
    site: { hosts: { a: {} } },
    uses: [{ use: 'db', role: { needs }, hosts: ['a'], params, document: {} }],
    measured: { hosts: { a: { facts: { mem: { total: 16 * GIB } } } } },
  } as unknown as Subject);

test.each([
  ['30GiB', '30 GiB', '8 GiB'],
  [30 * GIB, '30 GiB', '8 GiB'],
  ['9.1GiB', '9.1 GiB', '8 GiB'],
  ['30GB', '30 GB', '8.6 GB'],
])('reports a heap of %s in its own units', (heap, measured, limit) => {
  expect(check({ memoryFor: { param: 'heap', times: 2 } }, { heap })).toMatchObject([
    { measured, wanted: `at most ${limit} (memory / 2)` },
  ]);
});

test.each([
  [32 * GIB, '16 GiB', '32 GiB for db'],
  [32e9, '17.2 GB', '32 GB for db'],
])("reports a host's memory in the units of the %d bytes that it needs", (memory, measured, wanted) => {
  expect(check({ memory })).toMatchObject([{ measured, wanted }]);
});
