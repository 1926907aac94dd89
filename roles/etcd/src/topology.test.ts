import type { Answers, ClusterRecord } from '@rolecall/roles';
import * as fc from 'fast-check';
import type { Member, Origin, Status } from './answers.ts';
import type { Found } from './take-over.ts';
import { checkEtcdHealth, type Decision, decide, MAX_REVISION_LAG, type Observed, order } from './topology.ts';

const host = (name: string, last: number) => ({ name, address: `10.0.0.${last}`, labels: {}, facts: {} });
const peers = [host('kv-1', 1), host('kv-2', 2), host('kv-3', 3)];
const names = peers.map(({ name }) => name);
const peerUrls = Object.fromEntries(peers.map(({ name, address }) => [name, `https://${address}:2380`]));
const wanted = { token: 'one', peerUrls, version: '3.6.16', quota: 2 ** 31 };
const formed: ClusterRecord = { founder: 'kv-1', formed: true };

/** IDs that exceed the safe integer range. */
const ids: Readonly<Record<string, string>> = {
  'kv-1': '9372538179322589801',
  'kv-2': '10501334649042878790',
  'kv-3': '18249187646912138824',
};
const status = (name: string, more: Partial<Status> = {}): Status => ({
  cluster: '14841639068965178418',
  member: ids[name] ?? '1',
  leader: ids['kv-2'] ?? '',
  revision: 100,
  learner: false,
  errors: [],
  ...more,
});
const member = (name: string, more: Partial<Member> = {}): Member => ({
  id: ids[name] ?? '255',
  name,
  peers: [peerUrls[name] ?? 'https://10.0.0.9:2380'],
  learner: false,
  ...more,
});
const all = names.map((name) => member(name));
/** A host without an existing etcd. */
const emptyHost: Found = { begun: false, ended: false, taken: [] };
const answersFor = <T>(values: Readonly<Record<string, T>>): Answers<T> =>
  Object.fromEntries(
    names.map((name) => [
      name,
      values[name] === undefined ? { is: 'absent', reason: 'not there' } : { is: 'value', value: values[name] },
    ]),
  );
const onAll = <T>(value: T): Answers<T> => answersFor(Object.fromEntries(names.map((name) => [name, value])));
/** Returns observations in which the `answering` members all report the same member list. */
const live = (
  answering: readonly string[],
  list: readonly Member[] = all,
  more: Readonly<Record<string, Partial<Status>>> = {},
): Observed => ({
  status: answersFor(Object.fromEntries(answering.map((name) => [name, status(name, more[name])]))),
  members: answersFor(Object.fromEntries(answering.map((name) => [name, list]))),
  origin: answersFor<Origin>(Object.fromEntries(answering.map((name) => [name, { name, token: 'one' }]))),
  found: answersFor<Found>({}),
  data: answersFor<boolean>({}),
  unit: answersFor<string>({}),
});

const stopped: Observed = { ...live([]), origin: live(names).origin, data: onAll(true) };

describe('bootstrap, leader and membership', () => {
  test.each<[string, Observed, ClusterRecord | null, Decision]>([
    [
      'the first host by name bootstraps if there is no data and no record',
      live([]),
      null,
      { founder: 'kv-1', leader: null, members: [] },
    ],
    [
      'the recorded node resumes an interrupted bootstrap',
      live([]),
      { founder: 'kv-3', formed: false },
      { founder: 'kv-3', leader: null, members: [] },
    ],
    [
      'a host that has started an adoption bootstraps, regardless of the record',
      {
        ...live([]),
        found: answersFor<Found>({
          'kv-2': { ...emptyHost, begun: true },
          'kv-3': { ...emptyHost, taken: ['etcdctl'] },
        }),
      },
      { founder: 'kv-1', formed: false },
      { founder: 'kv-2', leader: null, members: [], takesOver: true, taken: { 'kv-3': ['etcdctl'] } },
    ],
    [
      'no host bootstraps if a cluster is running',
      live(names),
      null,
      { founder: null, leader: 'kv-2', members: names },
    ],
    [
      'a minority may be unresponsive',
      live(['kv-2', 'kv-3']),
      formed,
      { founder: null, leader: 'kv-2', members: names, silent: ['kv-1'] },
    ],
    [
      'learners and unstarted members do not count towards the majority',
      live(['kv-1'], [member('kv-1'), member('kv-2', { learner: true }), member('', { learner: true })], {
        'kv-1': { leader: ids['kv-1'] ?? '' },
      }),
      { founder: 'kv-1', formed: false },
      { founder: null, leader: 'kv-1', members: ['kv-1', 'kv-2'], learners: ['kv-2'], silent: ['kv-2'] },
    ],
  ])('%s', (_, answers, record, expected) => {
    expect(decide({ peers, record, answers, wanted })).toEqual(expected);
  });

  test('uses the member list of the most up-to-date member', () => {
    const answers = live(names, all, { 'kv-1': { revision: 5 } });
    const behind = { ...answers, members: answersFor({ 'kv-1': [member('kv-1')], 'kv-2': all, 'kv-3': all }) };
    expect(decide({ peers, record: formed, answers: behind, wanted }).members).toEqual(names);
  });

  test.each<[string, Partial<Parameters<typeof decide>[0]>, RegExp]>([
    ['a lost majority', { answers: live(['kv-2']) }, /2 of 3 members are not responding \(kv-1, kv-3\)/],
    ['a cluster with no responding members', { answers: live([]) }, /lost its quorum: 3 of 3 members/],
    [
      'a new cluster while another host has data',
      { record: null, answers: { ...live([]), data: answersFor({ 'kv-1': false, 'kv-2': true }) } },
      /has data on kv-2/,
    ],
    [
      'a majority with blank disks',
      { answers: { ...live([]), data: onAll(false), unit: onAll('activating') } },
      /has no data on kv-1, kv-2, kv-3.*controller restore/,
    ],
    ['a stopped majority', { answers: { ...stopped, unit: onAll('inactive') } }, /Start them/],
    ['a missing member list', { answers: { ...live(names), members: answersFor({}) } }, /returned the member list/],
    [
      'a downgrade',
      { answers: live(names, all, { 'kv-2': { storageVersion: '3.7.0' } }) },
      /cannot downgrade to 3.6.16: kv-2/,
    ],
    [
      'skipping a minor version',
      { answers: live(names, all, { 'kv-2': { storageVersion: '3.6.0' } }), wanted: { ...wanted, version: 'v3.8.0' } },
      /Upgrade to 3.7 first/,
    ],
    [
      'another token',
      { wanted: { ...wanted, token: 'two' } },
      /cannot change the cluster token on kv-1 from one to two/,
    ],
    [
      'another name',
      { answers: { ...live(names), origin: answersFor({ 'kv-1': { name: 'old', token: 'one' } }) } },
      /member on kv-1 is called old/,
    ],
    [
      'data from two clusters',
      { answers: live(names, all, { 'kv-3': { cluster: '7' } }) },
      /kv-1 and kv-3 have data from different clusters/,
    ],
    [
      'a member that is not in the site',
      { answers: live(names, [...all, member('kv-9')]) },
      /kv-9 is a member .* \S+etcd-member take-out kv-9 https:\S+$/,
    ],
    [
      'a member at another address',
      { wanted: { ...wanted, peerUrls: { ...peerUrls, 'kv-2': 'https://10.0.0.22:2380' } } },
      /the peer URL of kv-2 is https:\/\/10\.0\.0\.2:2380/,
    ],
  ])('rejects %s', (_, more, message) => {
    expect(() => decide({ peers, record: formed, answers: live(names), wanted, ...more })).toThrow(message);
  });

  test('a majority that has its data and fails to start can be repaired', () => {
    const answers = { ...stopped, unit: onAll('activating') };
    expect(decide({ peers, record: formed, answers, wanted })).toEqual({
      founder: null,
      leader: null,
      members: names,
      isDown: true,
    });
  });

  test('reinstalled members that have their data start together', () => {
    const answers = { ...live([]), data: onAll(true) };
    expect(decide({ peers, record: formed, answers, wanted })).toMatchObject({ founder: null, reinstalled: names });
  });

  test.each(['3.6.1', '3.7.0'])('data of 3.6 may run with %s', (version) => {
    const answers = live(names, all, { 'kv-2': { storageVersion: '3.6.0' } });
    expect(decide({ peers, record: formed, answers, wanted: { ...wanted, version } }).members).toEqual(names);
  });

  test('always fails without a majority', async () => {
    await fc.assert(
      fc.property(fc.subarray(names), (answering) => {
        const deciding = () => decide({ peers, record: formed, answers: live(answering), wanted });
        if (answering.length >= 2) expect(deciding().founder).toBeNull();
        else expect(deciding).toThrow('lost its quorum');
      }),
    );
  });
});

test('counts members with expired certificates as present', () => {
  const settled = (answering: readonly string[], ...expired: readonly string[]) => {
    const found = answersFor<Found>(Object.fromEntries(expired.map((name) => [name, { ...emptyHost, ended: true }])));
    return decide({ peers, record: formed, answers: { ...live(answering), found }, wanted });
  };
  expect(settled([], ...names)).toEqual({ founder: null, leader: null, members: names });
  expect(() => settled([], 'kv-2')).toThrow(/lost its quorum: .*kv-1, kv-3\)/);
  expect(settled(['kv-2'], 'kv-1').members).toEqual(names);
});

describe('rollout order', () => {
  test.each<[string, Decision, readonly string[]]>([
    ['puts the leader last', { founder: null, leader: 'kv-1', members: names }, ['kv-2', 'kv-3', 'kv-1']],
    ['puts new members last', { founder: null, leader: 'kv-3', members: ['kv-2', 'kv-3'] }, ['kv-2', 'kv-3', 'kv-1']],
    [
      'puts unresponsive members first',
      { founder: null, leader: 'kv-1', members: names, silent: ['kv-3'] },
      ['kv-3', 'kv-2', 'kv-1'],
    ],
    ['starts with the bootstrap node', { founder: 'kv-2', leader: null, members: [] }, ['kv-2', 'kv-1', 'kv-3']],
  ])('%s', (_, decided, expected) => {
    expect(order({ decided, instances: names })).toEqual(expected);
  });

  test('keeps every instance', async () => {
    const decisions = fc.record({
      founder: fc.constantFrom(null, ...names),
      leader: fc.constantFrom(null, ...names),
      members: fc.subarray(names),
    });
    await fc.assert(
      fc.property(decisions, fc.subarray(names), (decided, instances) => {
        expect(order({ decided, instances }).toSorted()).toEqual(instances.toSorted());
      }),
    );
  });
});

describe('a healthy cluster', () => {
  const three = names.map((name) => status(name));
  const [first, ...others] = three as [Status, ...Status[]];

  test.each<[string, readonly Status[] | undefined, unknown]>([
    ['responds, agrees and is in sync', three, true],
    ['is not assumed healthy without a response', undefined, 'some members are not responding: see controller doctor'],
    ['has no missing members', others, '2 of 3 members are responding'],
    ['has only voters', [{ ...first, learner: true }, ...others], 'a member is not voting yet'],
    [
      'is sound',
      [{ ...first, errors: ['memberID:1 alarm:CORRUPT '] }, ...others],
      'etcd reports: memberID:1 alarm:CORRUPT',
    ],
    [
      'may be out of space, which a larger quota fixes',
      [{ ...first, errors: ['memberID:1 alarm:NOSPACE '] }, ...others],
      { note: expect.stringMatching(/is rejecting writes.*\[code: etcd_quota_full\]/) },
    ],
    ['has one leader', [{ ...first, leader: '1' }, ...others], 'the members do not agree on a leader'],
    ['requires a leader', three.map((entry) => ({ ...entry, leader: '0' })), 'the members do not agree on a leader'],
    [
      'is in step',
      [{ ...first, revision: 101 + MAX_REVISION_LAG }, ...others],
      { why: `a member is ${MAX_REVISION_LAG + 1} revisions behind`, done: 100 },
    ],
  ])('%s', (_, statuses, expected) => {
    expect(checkEtcdHealth(statuses, 3)).toEqual(expected);
  });
});
