import type { Answers } from '@rolecall/roles';
import type { ConfiguredPool } from './answers.ts';
import type { Pool } from './pools.ts';
import { decide } from './topology.ts';

const names = ['m-1', 'm-2', 'm-3'];
const answersFor = <T>(values: Readonly<Record<string, T>>): Answers<T> =>
  Object.fromEntries(
    names.map((name) => [
      name,
      values[name] === undefined ? { is: 'absent', reason: 'not there' } : { is: 'value', value: values[name] },
    ]),
  );
const pool = (hosts: readonly string[]): Pool & ConfiguredPool => ({
  hosts,
  drives: ['/d'],
  setSize: hosts.length,
  endpoints: hosts.map((host) => `https://${host}:9000/d`),
});
/** Sets the deployment ID of each host's single drive, starting with m-1. */
const drives = (...ids: readonly (string | null)[]): Answers<readonly string[]> =>
  Object.fromEntries(ids.map((id, index) => [`m-${index + 1}`, { is: 'value', value: [id ?? 'blank'] }]));
const first = pool(names);
const live = (configured: readonly ConfiguredPool[] = [first]) => ({
  pools: answersFor(Object.fromEntries(names.map((name) => [name, configured]))),
  deployments: drives('one', 'one', 'one'),
  startedPools: answersFor<number>({}),
});
const formed = { founder: 'm-1', formed: true };
const base = { record: formed, answers: live(), wanted: { pools: [first] } };

describe('decide', () => {
  test("returns the drives' deployment, or null if there is no data yet", () => {
    expect(decide(base)).toEqual({ deployment: 'one' });
    expect(
      decide({
        ...base,
        record: null,
        answers: { ...live(), pools: answersFor({}), deployments: drives(null, null, null) },
      }),
    ).toEqual({
      deployment: null,
    });
  });

  test('returns the same deployment if a host lost its drives or a pool was added', () => {
    const lost = { ...live(), deployments: drives(null, 'one', 'one') };
    expect(decide({ ...base, answers: lost })).toEqual({ deployment: 'one' });
    expect(decide({ ...base, wanted: { pools: [first, pool(['m-4', 'm-5', 'm-6'])] } })).toEqual({ deployment: 'one' });
  });

  test('ignores a configuration that was written before the cluster formed', () => {
    const written = { ...live(), deployments: drives(null, null, null) };
    expect(
      decide({ ...base, record: null, answers: written, wanted: { pools: [pool(['m-1', 'm-3', 'm-2'])] } }),
    ).toEqual({
      deployment: null,
    });
  });

  test.each<[string, readonly (Pool & ConfiguredPool)[], RegExp]>([
    [
      'a host more',
      [pool([...names, 'm-4'])],
      /^MinIO pool 1 cannot be changed\. It was created with 3 drives on m-1, m-2, m-3, .*: to expand the cluster, add a pool: pools: \[\{ hosts: \['m-1', 'm-2', 'm-3'\] \}, \{ hosts: \['m-4'\] \}\]$/,
    ],
    ['a host less', [pool(['m-1', 'm-2'])], /to expand the cluster, add a pool: .*\{ hosts: \[…\] \}\]$/],
    ['another order', [pool(['m-2', 'm-1', 'm-3'])], /in a fixed order/],
    ['other sets', [{ ...first, setSize: 1 }], /in sets of 3/],
    ['no pool at all', [], /MinIO pool 1/],
  ])('rejects %s', (_, pools, message) => {
    expect(() => decide({ ...base, wanted: { pools } })).toThrow(message);
  });

  test('rejects a pool that has lost most of its drives, but not a new pool', () => {
    const most = { ...live(), deployments: drives(null, 'one', null) };
    expect(() => decide({ ...base, answers: most })).toThrow(
      '2 of the 3 drives in MinIO pool 1 are empty (on m-1, m-3)',
    );
    const wanted = { pools: [first, pool(['m-4', 'm-5', 'm-6'])] };
    const added = { ...live(wanted.pools), deployments: drives('one', 'one', 'one', null, null, null) };
    expect(decide({ ...base, wanted, answers: added })).toEqual({ deployment: 'one' });
    const lost = { ...added, startedPools: answersFor({ 'm-2': 2 }) };
    expect(() => decide({ ...base, wanted, answers: lost })).toThrow('3 of the 3 drives in MinIO pool 2 are empty');
  });

  test('rejects dropping a pool, as a rollback of its addition would', () => {
    const answers = live([first, pool(['m-4', 'm-5', 'm-6'])]);
    expect(() => decide({ ...base, answers })).toThrow(
      /^MinIO pool 2 cannot be changed\. It was created with 3 drives on m-4, m-5, m-6/,
    );
  });

  test('does not start over on drives that lost their data, or mix two clusters', () => {
    const empty = { ...live(), deployments: drives(null, null, null) };
    expect(() => decide({ ...base, answers: empty })).toThrow(/drives of all MinIO members are empty/);
    const mixed = { ...live(), deployments: drives('one', null, 'two') };
    expect(() => decide({ ...base, answers: mixed })).toThrow(/m-1 and m-3 have drives from different MinIO clusters/);
  });
});
