import { type Answers, type ClusterRecord, Secret } from '@rolecall/roles';
import * as fc from 'fast-check';
import type { ForeignInstall, Origin, RingMember } from './answers.ts';
import { type Params, params as schema } from './params.ts';
import { type Decision, decide, isClusterHealthy, isUp, joinMode, type Observed, order } from './topology.ts';

const host = (name: string, last: number) => ({ name, address: `10.0.0.${last}`, labels: {}, facts: {} });
const peers = [host('db-1', 1), host('db-2', 2), host('db-3', 3)];
const names = peers.map(({ name }) => name);
const desired = schema.parse({
  cluster: 'one',
  release: { version: '5.0.9', sha256: 'a'.repeat(64) },
  java: { home: '/opt/java-17', version: 17 },
  password: new Secret('cassandra/admin' as never),
});
const formed: ClusterRecord = { founder: 'db-1', formed: true };
const origin: Origin = { cluster: 'one', datacenter: 'dc1', rack: 'rack1', tokens: '16', address: '' };

const answersFor = <T>(values: Readonly<Record<string, T>>): Answers<T> =>
  Object.fromEntries(
    names.map((name) => [
      name,
      values[name] === undefined ? { is: 'absent', reason: 'not there' } : { is: 'value', value: values[name] },
    ]),
  );
const ringMember = (last: number, state = 'UN'): RingMember => ({ address: `10.0.0.${last}`, state, rack: 'rack1' });
const all = [ringMember(1), ringMember(2), ringMember(3)];
/** Returns observations in which the `answering` hosts report `ring` and the `withData` hosts have data. */
const live = (
  answering: readonly string[],
  ring: readonly RingMember[] = all,
  withData: readonly string[] = answering,
  version = '5.0.9',
): Observed => ({
  ring: answersFor(Object.fromEntries(answering.map((name) => [name, ring]))),
  origin: answersFor(Object.fromEntries(withData.map((name) => [name, origin]))),
  version: answersFor(Object.fromEntries(withData.map((name) => [name, version]))),
});
const decided = (answers: Observed, record: ClusterRecord | null, params: Partial<Params> = {}) =>
  decide({ peers, record, answers, params: { ...desired, ...params } });

describe('bootstrap and membership', () => {
  test.each<[string, Observed, ClusterRecord | null, Decision]>([
    [
      'the first host by name bootstraps if there is no data and no record',
      live([]),
      null,
      { founder: 'db-1', members: [], down: [], alive: false },
    ],
    [
      'the recorded node resumes an interrupted bootstrap',
      live([]),
      { founder: 'db-3', formed: false },
      { founder: 'db-3', members: [], down: [], alive: false },
    ],
    [
      'no host bootstraps if a member has data',
      live([], all, ['db-2']),
      null,
      { founder: null, members: ['db-2'], down: ['db-2'], alive: false },
    ],
    [
      'no host bootstraps if a cluster was formed but is not responding',
      live([]),
      formed,
      { founder: null, members: [], down: [], alive: false },
    ],
    [
      'no host bootstraps if a ring is running',
      live(names),
      null,
      { founder: null, members: names, down: [], alive: true },
    ],
    [
      'a member that lost its data is still a member',
      live(['db-1', 'db-3'], [ringMember(1), ringMember(2, 'DN'), ringMember(3)]),
      formed,
      { founder: null, members: names, down: ['db-2'], alive: true },
    ],
    [
      'a joining node is not a member yet',
      live(['db-1'], [ringMember(1), ringMember(2, 'UJ')]),
      { founder: 'db-1', formed: false },
      { founder: null, members: ['db-1'], down: [], alive: true },
    ],
    [
      'a node that any peer sees as down is not up',
      {
        ...live(names),
        ring: answersFor({ 'db-1': all, 'db-2': [ringMember(1), ringMember(2), ringMember(3, 'DN')], 'db-3': all }),
      },
      formed,
      { founder: null, members: names, down: ['db-3'], alive: true },
    ],
  ])('%s', (_, answers, record, expected) => {
    expect(decided(answers, record)).toEqual(expected);
  });

  test.each<[string, Observed, Partial<Params>, RegExp]>([
    ['another name', live(names), { cluster: 'two' }, /cannot change cluster of db-1 from one to two/],
    [
      'a different number of tokens',
      live(names),
      { tokens: 32 },
      /tokens of db-1 from 16.*Restore the previous value.*second cluster/,
    ],
    ['a member that is not in the site', live(['db-1'], [...all, ringMember(9)]), {}, /10\.0\.0\.9 is a member/],
    [
      'replacing a member that is up',
      live(['db-1'], [...all, ringMember(9)]),
      { replace: { 'db-3': '10.0.0.9' } },
      /is up/,
    ],
    ['a seed that is not a member', live([]), { seeds: ['db-7'] }, /db-7 is not a member/],
    ['more replicas than members', live([]), { keyspaces: { app: { replication: 4 } } }, /app needs 4 replicas/],
    ['a downgrade', live(names, all, names, '6.0.1'), {}, /downgrading to 5\.0 is not supported/],
    [
      'adding members while an older version is running',
      live(['db-1', 'db-2'], [ringMember(1), ringMember(2)], ['db-1', 'db-2'], '4.1.10'),
      {},
      /db-3 cannot join with \S+ while db-1 still runs 4\.1\.10/,
    ],
  ])('rejects %s', (_, answers, params, message) => {
    expect(() => decided(answers, formed, params)).toThrow(message);
  });

  test.each<[string, Answers<ForeignInstall>, RegExp | undefined]>([
    [
      'one that runs',
      answersFor({ 'db-2': { running: ['812 of cassandra'], folders: ['/data'] } }),
      /db-2 is running Cassandra with data in \/data \(process 812 of cassandra\), which this role did not set up/,
    ],
    [
      'a stopped node',
      answersFor({ 'db-3': { running: [], folders: ['/a', '/b'] } }),
      /db-3 has a Cassandra installation with data in \/a, \/b, which this role did not set up.*move the data elsewhere/,
    ],
    [
      'a member that has left',
      answersFor({ 'db-3': { left: '/data', running: [], folders: [] } }),
      /db-3 has left the ring but still has its old data: remove it from the site/,
    ],
    ['none', answersFor({}), undefined],
  ])('checks for an unmanaged Cassandra before bootstrapping or joining: %s', (_, other, message) => {
    const deciding = () => decided({ ...live([]), other }, null);
    if (message === undefined) expect(deciding().founder).toBe('db-1');
    else expect(deciding).toThrow(message);
  });

  test('requires a rack label on all members or none', () => {
    const some = [{ ...host('db-1', 1), labels: { rack: 'a' } }, host('db-2', 2)];
    expect(() => decide({ peers: some, record: null, params: desired, answers: live([]) })).toThrow(
      /the label \S+ is missing on db-2/,
    );
  });

  test('never bootstraps a second cluster if one may exist', async () => {
    const records = fc.constantFrom(null, formed, { founder: 'db-2', formed: false });
    await fc.assert(
      fc.property(fc.subarray(names), fc.subarray(names), records, (answering, withData, record) => {
        const { founder } = decided(live(answering, all, withData), record);
        if (answering.length > 0 || withData.length > 0 || record?.formed === true) expect(founder).toBeNull();
        else expect(founder).not.toBeNull();
      }),
    );
  });
});

describe('a host without data', () => {
  const [first, second] = peers as [(typeof peers)[0], (typeof peers)[0]];
  const running: Decision = { founder: null, members: ['db-1', 'db-2'], down: [], alive: true };
  const replacing = { replace: { 'db-2': '10.0.0.9' } };
  test.each<[string, (typeof peers)[0], Decision, Pick<Params, 'replace'>, readonly string[]]>([
    ['founds', first, { ...running, founder: 'db-1', members: [] }, desired, ['found']],
    ['joins the bootstrap node', second, { ...running, founder: 'db-1', members: [], alive: false }, desired, ['join']],
    ['joins a ring that does not list it', second, { ...running, members: ['db-1'] }, desired, ['join']],
    ['is not started empty if the ring lists it', second, running, desired, ['in']],
    ['does not join if no peer responds', second, { ...running, members: [], alive: false }, desired, ['unknown']],
    ['replaces the member that the site specifies', second, running, replacing, ['replace', '10.0.0.9']],
    [
      'replaces no member if no peer responds',
      second,
      { ...running, members: [], alive: false },
      replacing,
      ['unknown'],
    ],
  ])('%s', (_, peer, decision, params, expected) => {
    expect(joinMode(peer, params, decision)).toEqual(expected);
  });
});

describe('rollout order', () => {
  const base: Decision = { founder: null, members: names, down: [], alive: true };
  test.each<[string, Decision, readonly string[]]>([
    ['starts with members that are down', { ...base, down: ['db-3'] }, ['db-3', 'db-1', 'db-2']],
    ['puts new members last', { ...base, members: ['db-2', 'db-3'] }, ['db-2', 'db-3', 'db-1']],
    ['starts with the bootstrap node', { ...base, founder: 'db-2', members: [] }, ['db-2', 'db-1', 'db-3']],
  ])('%s', (_, decision, expected) => {
    expect(order({ decided: decision, instances: names, peers, params: desired })).toEqual(expected);
  });
});

test('a member is up only if the ring lists it as UN', () => {
  expect(isUp(all, '10.0.0.2')).toBe(true);
  expect(isUp([ringMember(2, 'UJ')], '10.0.0.2')).toBe('it is UJ, not UN');
  expect(isUp([ringMember(1)], '10.0.0.2')).toBe('it is not in the ring, not UN');
  expect(isUp(undefined, '10.0.0.2')).toBe('it is not responding yet');
});

test.each([
  ['is whole', {}, true],
  ['has no missing members', { unreachable: 1 }, '1 of 3 members cannot be reached'],
  ['has all members', { live: 2 }, '2 of 3 members are up'],
  ['has no joining or leaving members', { moving: 1 }, '1 members are joining, leaving or moving'],
  ['has one schema', { schemas: 2 }, 'the members report 2 schema versions'],
  ['has one schema per version', { schemas: 2, versions: 2 }, true],
])('a healthy cluster %s', (_, more, expected) => {
  expect(isClusterHealthy({ live: 3, moving: 0, unreachable: 0, schemas: 1, versions: 1, ...more }, 3)).toBe(expected);
});

test.each([
  [['db-2'], 0, /: db-2\. .*controller run db-2 -- systemctl restart cassandra$/],
  [['db-2'], 1, /reached$/],
  [['db-1', 'db-2', 'db-3'], 0, /reached$/],
])('advises a restart only if the unreachable member is known: %j down, %i moving', (down, moving, reason) => {
  expect(isClusterHealthy({ live: 2, moving, unreachable: 1, schemas: 1, versions: 1 }, 3, down)).toMatch(reason);
});
