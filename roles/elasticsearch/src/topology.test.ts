import type { Answers, ClusterRecord } from '@rolecall/roles';
import * as fc from 'fast-check';
import type { Cluster, Node, Origin } from './answers.ts';
import { order } from './order.ts';
import { type Decision, decide, expectedNodeCount, type Observed } from './topology.ts';

const host = (name: string, last: number) => ({ name, address: `10.0.0.${last}`, labels: {}, facts: {} });
const peers = ['es-1', 'es-2', 'es-3', 'es-4', 'es-5'].map((name, index) => host(name, index + 1));
const three = peers.slice(0, 3);
const namesOf = (hosts: readonly { name: string }[]) => hosts.map(({ name }) => name);
const names = namesOf(three);
const wanted = { use: 'es', cluster: 'one', product: 'elasticsearch' as const, version: '8.19.21' };
const formed: ClusterRecord = { founder: 'es-1', formed: true };

const answersFor = <T>(values: Readonly<Record<string, T>>): Answers<T> =>
  Object.fromEntries(
    namesOf(peers).map((name) => [
      name,
      values[name] === undefined ? { is: 'absent', reason: 'not there' } : { is: 'value', value: values[name] },
    ]),
  );
/** Returns observations in which the `answering` nodes respond and see each other. */
const live = (
  answering: readonly string[],
  more: Partial<Cluster> | null = {},
  formerMembers = answering,
): Observed => {
  const sees = { master: answering[0] ?? '', nodes: answering, ...more };
  const node: Node = { cluster: 'one', id: 'Q', sees: more === null ? null : sees, version: '8.19.21' };
  return {
    node: answersFor(Object.fromEntries(answering.map((name) => [name, node]))),
    origin: answersFor<Origin>(
      Object.fromEntries(formerMembers.map((name) => [name, { cluster: 'one', id: 'Q', node: name }])),
    ),
  };
};

const healthy = { red: [], unreplicated: [], retired: [] };
const withFourth = answersFor(Object.fromEntries(names.map((name) => [name, [...names, 'es-4']])));

test('a cluster without a master is recovered, not bootstrapped, if most members are reachable', () => {
  const decided = decide({ peers: three, record: formed, answers: live(['es-2'], null, ['es-1', 'es-2']), wanted });
  expect(decided).toEqual({ founder: null, master: null, nodes: [], recovering: ['es-1', 'es-2'] });
  expect(expectedNodeCount({ peers: three, record: formed, decided })).toBe('2');
});

test('a replaced node that returned may be removed once it is known to be empty', () => {
  const view = (retired: readonly string[]) => {
    const overview = answersFor({ 'es-1': { ...healthy, retired } });
    return {
      peers: three,
      record: formed,
      answers: { ...live([...names, 'es-4']), members: withFourth, overview },
      wanted,
    };
  };
  expect(decide(view(['es-4'])).nodes).toEqual(names);
  expect(() => decide(view([]))).toThrow(/elasticsearch-member empty es-4/);
});

test('a cluster with expired certificates is neither bootstrapped again nor considered lost', () => {
  const expired: Node = { cluster: '', id: null, sees: null, version: null, ended: true };
  const all = { ...live([]), node: answersFor(Object.fromEntries(names.map((name) => [name, expired]))) };
  const expectedDecision = { founder: null, master: null, nodes: names };
  expect(decide({ peers: three, record: formed, answers: all, wanted })).toEqual(expectedDecision);
  const oneResponding = live(['es-2'], null);
  const some = { ...oneResponding, node: { ...all.node, 'es-2': oneResponding.node['es-2'] } } as Observed;
  expect(decide({ peers: three, record: formed, answers: some, wanted })).toEqual(expectedDecision);
});

test('orders adopted servers first, with their master last, and then joining hosts', () => {
  const decided = { founder: null, master: 'es-2', nodes: ['es-2', 'es-3'], adopts: ['es-2', 'es-3'] };
  expect(order({ decided, instances: names })).toEqual(['es-3', 'es-2', 'es-1']);
});

describe('bootstrap, master and membership', () => {
  test.each<[string, Observed, ClusterRecord | null, Decision]>([
    [
      'the first host by name bootstraps if there is no data',
      live([]),
      null,
      { founder: 'es-1', master: null, nodes: [] },
    ],
    [
      'the recorded node resumes an interrupted bootstrap',
      live([]),
      { founder: 'es-3', formed: false },
      { founder: 'es-3', master: null, nodes: [] },
    ],
    ['no host bootstraps if a cluster is running', live(names), null, { founder: null, master: 'es-1', nodes: names }],
    [
      'no host bootstraps if a cluster is running but has not formed',
      live(['es-2']),
      { founder: 'es-1', formed: false },
      { founder: null, master: 'es-2', nodes: ['es-2'] },
    ],
    [
      'one node may be unresponsive',
      live(['es-2', 'es-3']),
      formed,
      { founder: null, master: 'es-2', nodes: ['es-2', 'es-3'] },
    ],
  ])('%s', (_, answers, record, decision) => {
    expect(decide({ peers: three, record, answers, wanted })).toEqual(decision);
  });

  test.each<[string, Partial<Parameters<typeof decide>[0]>, RegExp]>([
    ['a cluster with no responding members', { answers: live([]) }, /only 0 of its 3 nodes can be started/],
    [
      'an existing cluster that is not recorded',
      { answers: live([], {}, ['es-2']), record: null },
      /only 1 of its 3 nodes can be started \(es-2\). No new cluster is created/,
    ],
    ['a lost majority', { answers: live(['es-2'], null) }, /has no master, and only 1 of its 3 nodes/],
    ['another name', { wanted: { ...wanted, cluster: 'two' } }, /cannot rename the cluster on es-1 from one to two/],
    [
      'a node under another name',
      { answers: { ...live(names), origin: answersFor({ 'es-1': { cluster: 'one', id: 'Q', node: 'old' } }) } },
      /node on es-1 is called old/,
    ],
    [
      'data from two clusters',
      { answers: { ...live(names), origin: answersFor({ 'es-2': { cluster: 'one', id: 'Z', node: 'es-2' } }) } },
      /es-1 and es-2 have data from different clusters/,
    ],
    [
      'a node that is not in the site',
      { answers: live([...names, 'es-9']) },
      /es-9 is a node .* "controller decommission es@es-9/,
    ],
    [
      'an older release',
      { wanted: { ...wanted, version: '8.19.9' } },
      /es-1 runs 8\.19\.21, and 8\.19\.9 cannot read its data/,
    ],
    [
      'a downgrade of nodes that are down',
      { answers: { ...live([], {}, names), dataVersion: answersFor({ 'es-2': '8.20.0' }) } },
      /es-2 last ran 8\.20\.0, .* 8\.19\.21 cannot read its data/,
    ],
    [
      'dropping a stopped node while shards have no copy',
      {
        answers: {
          ...live(names),
          members: withFourth,
          overview: answersFor({ 'es-1': { ...healthy, red: ['solo'] } }),
        },
      },
      /es-4 is no longer in the site, but the cluster may need it: shards of solo have no copy/,
    ],
    [
      'dropping a stopped node while there is no master',
      { answers: { ...live([], {}, names), members: withFourth } },
      /es-4 is no longer in the site, but the cluster may need it: it has no master/,
    ],
    ['a single node on a rebuilt host', { peers: peers.slice(0, 1), answers: live([]) }, /es-1 was the only node/],
    [
      'an unsupported upgrade path',
      { wanted: { ...wanted, version: '9.0.1' } },
      /es-1 runs 8\.19\.21, and cannot be upgraded to 9\.0\.1\. Use 9\.1 or later/,
    ],
    [
      'two master-eligible nodes',
      { peers: peers.slice(0, 2) },
      /two master-eligible nodes cannot survive the loss of either/,
    ],
  ])('rejects %s', (_, more, message) => {
    expect(() => decide({ peers: three, record: formed, answers: live(names), wanted, ...more })).toThrow(message);
  });

  test.each(['8.19.21', '8.19.100', '8.20.0', 'our-own'])('release %s may follow 8.19.21', (version) => {
    const decided = decide({ peers: three, record: formed, answers: live(names), wanted: { ...wanted, version } });
    expect(decided.nodes).toEqual(names);
  });

  test('restarts a single node without bootstrapping', () => {
    const alone = decide({ peers: peers.slice(0, 1), record: formed, answers: live([], {}, ['es-1']), wanted });
    expect(alone).toEqual({ founder: null, master: null, nodes: [] });
  });

  test('never bootstraps if there is any sign of an existing cluster', async () => {
    const hostSubset = fc.subarray(names);
    await fc.assert(
      fc.property(hostSubset, hostSubset, fc.boolean(), fc.boolean(), (answering, formerMembers, known, sees) => {
        const record = known ? formed : null;
        fc.pre(known || answering.length + formerMembers.length > 0);
        let founds: string | null = null;
        try {
          founds = decide({
            peers: three,
            record,
            answers: live(answering, sees ? {} : null, formerMembers),
            wanted,
          }).founder;
        } catch {
          return;
        }
        expect(founds).toBeNull();
      }),
    );
  });
});

describe('rollout order', () => {
  test.each<[string, Decision, readonly string[]]>([
    ['puts the master last', { founder: null, master: 'es-1', nodes: names }, ['es-2', 'es-3', 'es-1']],
    ['puts missing nodes first', { founder: null, master: 'es-2', nodes: ['es-1', 'es-2'] }, ['es-3', 'es-1', 'es-2']],
    ['starts with the bootstrap node', { founder: 'es-2', master: null, nodes: [] }, ['es-2', 'es-1', 'es-3']],
  ])('%s', (_, decided, expectedOrder) => {
    expect(order({ decided, instances: names })).toEqual(expectedOrder);
  });

  test('keeps every instance', async () => {
    const decisions = fc.record({
      founder: fc.constantFrom(null, ...names),
      master: fc.constantFrom(null, ...names),
      nodes: fc.subarray(names),
    });
    await fc.assert(
      fc.property(decisions, fc.subarray(names), (decided, instances) => {
        expect(order({ decided, instances }).toSorted()).toEqual(instances.toSorted());
      }),
    );
  });
});

test('expects the previous members, or all hosts in a new cluster', () => {
  const decided = { founder: null, master: 'es-1', nodes: [...names, 'es-9'] };
  expect(expectedNodeCount({ peers, record: formed, decided })).toBe('3');
  expect(expectedNodeCount({ peers, record: { founder: 'es-1', formed: false }, decided })).toBe('5');
});
