import * as fc from 'fast-check';
import { type Params, params } from './params.ts';
import { endpointsOf, howToGrow, parityOf, poolsOf, toleratesTwoHosts } from './pools.ts';

const program = { version: '1', sha256: 'a'.repeat(64) };
const given = (more: object = {}): Params =>
  ({
    ...params.omit({ root: true }).parse({ release: program, client: program, ...more }),
    root: {},
  }) as unknown as Params;
const peers = (...names: readonly string[]) => names.map((name) => ({ name }));
const three = peers('m-1', 'm-2', 'm-3');

describe('pools', () => {
  test('default to one pool of all hosts, with one set over all drives', () => {
    expect(poolsOf(given(), three)).toEqual([
      { hosts: ['m-1', 'm-2', 'm-3'], drives: ['/var/lib/minio/1', '/var/lib/minio/2'], setSize: 6 },
    ]);
  });

  test('may have their own drives and set size', () => {
    const pools = [
      { hosts: ['m-1', 'm-2', 'm-3'] },
      { hosts: ['m-4', 'm-5', 'm-6', 'm-7'], drives: ['/d/1'], setSize: 4 },
    ];
    const hosts = peers('m-1', 'm-2', 'm-3', 'm-4', 'm-5', 'm-6', 'm-7');
    expect(poolsOf(given({ pools }), hosts).map(({ setSize }) => setSize)).toEqual([6, 4]);
  });

  test.each<[string, readonly { readonly hosts: readonly string[] }[], RegExp]>([
    ['a host in two pools', [{ hosts: ['m-1', 'm-2', 'm-3'] }, { hosts: ['m-3'] }], /m-3 is in two MinIO pools/],
    [
      'a host that is not in the use',
      [{ hosts: ['m-1', 'm-2', 'm-3', 'm-9'] }],
      /m-9 is listed in a MinIO pool, but the role is not assigned to it/,
    ],
    [
      'a host in no pool',
      [{ hosts: ['m-1', 'm-2'] }],
      /m-3 is not in any MinIO pool: to expand the cluster, add a pool: pools: \[\{ hosts: \['m-1', 'm-2'\] \}, \{ hosts: \['m-3'\] \}\]/,
    ],
  ])('reject %s', (_, pools, message) => {
    expect(() => poolsOf(given({ pools }), three)).toThrow(message);
  });

  test('order endpoints so that adjacent drives are on different hosts', () => {
    const [pool] = poolsOf(given(), peers('m-1', 'm-2'));
    expect(pool && endpointsOf(pool, { port: 9000, tls: true }, false)).toEqual([
      'https://m-1:9000/var/lib/minio/1',
      'https://m-2:9000/var/lib/minio/1',
      'https://m-1:9000/var/lib/minio/2',
      'https://m-2:9000/var/lib/minio/2',
    ]);
    expect(pool && endpointsOf({ ...pool, hosts: ['m-1'] }, { port: 9000, tls: true }, true)).toEqual(pool?.drives);
  });

  test('use complete sets of at most 16 drives, with equally many from each host', async () => {
    const drivesOf = (count: number) => Array.from({ length: count }, (_, index) => `/d/${index}`);
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 32 }), fc.integer({ min: 1, max: 16 }), (hosts, drives) => {
        const names = Array.from({ length: hosts }, (_, index) => `h${String(index).padStart(2, '0')}`);
        const [pool] = poolsOf(given({ drives: drivesOf(drives) }), peers(...names));
        if (pool === undefined) throw new Error('no pool');
        const all = endpointsOf(pool, { port: 9000, tls: true }, false);
        expect(all.length % pool.setSize).toBe(0);
        expect(pool.setSize).toBeLessThanOrEqual(16);
        for (let at = 0; at < all.length; at += pool.setSize) {
          const ofHosts = Map.groupBy(all.slice(at, at + pool.setSize), (endpoint) => endpoint.split('/')[2]);
          const counts = new Set([...ofHosts.values()].map((endpoints) => endpoints.length));
          expect(counts.size).toBe(1);
        }
      }),
    );
  });
});

describe('parity', () => {
  const parityFor = (hosts: number, drives: number, more: object = {}) => {
    const names = Array.from({ length: hosts }, (_, index) => ({ name: `h${index}` }));
    const parsed = given({ drives: Array.from({ length: drives }, (_, index) => `/d/${index}`), ...more });
    return parityOf(parsed, poolsOf(parsed, names));
  };

  test.each([
    [1, 1, 0],
    [3, 1, 1],
    [3, 2, 3],
    [4, 1, 2],
    [4, 2, 4],
    [4, 4, 4],
    [16, 1, 4],
  ])("for %i hosts with %i drives is %i, like MinIO's default", (hosts, drives, parity) => {
    expect(parityFor(hosts, drives)).toBe(parity);
  });

  test.each([
    [3, 1, false],
    [3, 2, false],
    [3, 4, false],
    [4, 1, true],
    [4, 2, true],
    [4, 4, false],
    [6, 2, true],
    [16, 1, true],
  ])('for %i hosts with %i drives tolerates one stale host plus one offline host: %s', (hosts, drives, tolerates) => {
    const parsed = given({ drives: Array.from({ length: drives }, (_, index) => `/d/${index}`) });
    const pools = poolsOf(parsed, peers(...Array.from({ length: hosts }, (_, index) => `h${index}`)));
    expect(toleratesTwoHosts(pools, parityOf(parsed, pools))).toBe(tolerates);
  });

  test.each<[string, number, number, object, RegExp]>([
    [
      'two hosts that cannot tolerate a failure',
      2,
      2,
      {},
      /2 drives per host in each set of 4, .* only tolerates the loss of 1/,
    ],
    ['too little parity to lose one host', 3, 2, { parity: 1 }, /parity 1 only tolerates the loss of 1/],
    ['parity above half the set size', 3, 2, { parity: 4 }, /the maximum is half the set size/],
    ['sets that do not divide the drives', 3, 2, { setSize: 4 }, /6 drives, which is not a multiple of the set size 4/],
  ])('rejects %s', (_, hosts, drives, more, message) => {
    expect(() => parityFor(hosts, drives, more)).toThrow(message);
  });

  test('keeps a write quorum after the loss of any one host', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 2, max: 8 }),
        fc.integer({ min: 1, max: 8 }),
        fc.integer({ min: 1, max: 8 }),
        (hosts, drives, parity) => {
          const size = (() => {
            try {
              parityFor(hosts, drives, { parity });
              return poolsOf(
                given({ drives: Array.from({ length: drives }, (_, i) => `/d/${i}`) }),
                Array.from({ length: hosts }, (_, i) => ({ name: `h${i}` })),
              )[0]?.setSize;
            } catch {
              return undefined;
            }
          })();
          fc.pre(size !== undefined);
          const data = (size ?? 0) - parity;
          const quorum = data === parity ? data + 1 : data;
          expect((size ?? 0) - Math.ceil((size ?? 0) / hosts)).toBeGreaterThanOrEqual(quorum);
        },
      ),
    );
  });
});

test('howToGrow lists the existing pools and a new one', () => {
  expect(howToGrow([{ hosts: ['a', 'b'] }], [])).toBe(
    "to expand the cluster, add a pool: pools: [{ hosts: ['a', 'b'] }, { hosts: […] }]",
  );
});
