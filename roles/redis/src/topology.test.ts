import type { ClusterRecord } from '@rolecall/roles';
import * as fc from 'fast-check';
import { parseSentinelMasters, primaryAddress, readServer, readState, replyFromCli, type Server } from './answers.ts';
import type { Observed } from './observed.ts';
import { checkRedisHealth, type Decision, decide, MAX_LAG_BYTES, order, replicationSource } from './topology.ts';

const host = (name: string, last: number) => ({ name, address: `10.0.0.${last}`, labels: {}, facts: {} });
const peers = [host('db-1', 1), host('db-2', 2), host('db-3', 3)];
const names = peers.map(({ name }) => name);
const formed: ClusterRecord = { founder: 'db-1', formed: true };
const founding: ClusterRecord = { founder: 'db-2', formed: false };

const answersFor = <T>(values: readonly (T | null)[]) =>
  Object.fromEntries(
    values.map((value, index) => [
      `db-${index + 1}`,
      value === null ? ({ is: 'absent', reason: 'not there yet' } as const) : ({ is: 'value', value } as const),
    ]),
  );
/** Returns a server's status for a replication role, or null if there is no server. */
const serving = (role: string | null): Server | null =>
  role === null
    ? null
    : {
        role,
        follows: role === 'slave' ? '10.0.0.1' : '',
        keys: 5,
        used: 2 ** 20,
        limit: 2 ** 28,
        process: 7,
        program: '/usr/bin/redis-server',
        loading: false,
        sharded: false,
      };
const view = (addresses: readonly (string | null)[], servers?: readonly (string | null)[]): Observed => ({
  primary: answersFor(addresses),
  watched: answersFor(addresses.map((address) => (address === null ? null : { sentinels: 2, others: [] }))),
  server: answersFor(
    (
      servers ??
      addresses.map((address, index) =>
        address === null ? null : address === `10.0.0.${index + 1}` ? 'master' : 'slave',
      )
    ).map(serving),
  ),
});
const noResponses = view([null, null, null]);
const wanted = { quorum: 2, minReplicas: 1, maxMemory: 2 ** 28 };
const live = (primary: string): Decision => ({ primary, live: true });
const recorded = (primary: string): Decision => ({ primary, live: false });

describe('the primary', () => {
  test.each<[string, Observed, ClusterRecord | null, Decision]>([
    [
      'the bootstrap node, lowest by name, if there is no cluster and no record',
      noResponses,
      null,
      recorded('10.0.0.1'),
    ],
    ['the recorded bootstrap node, if no host responds', noResponses, founding, recorded('10.0.0.2')],
    [
      'the host that the sentinels report, regardless of the record',
      view(['10.0.0.3', '10.0.0.3', null]),
      formed,
      live('10.0.0.3'),
    ],
    [
      'the host that most sentinels report',
      view(['10.0.0.1', '10.0.0.3', '10.0.0.3'], ['slave', 'slave', 'master']),
      formed,
      live('10.0.0.3'),
    ],
  ])('is %s', (_, answers, record, decision) => {
    expect(decide({ answers, peers, record, wanted })).toEqual(decision);
  });

  test.each<[string, Observed, RegExp]>([
    [
      'the sentinels disagree',
      view(['10.0.0.1', '10.0.0.2', null]),
      /disagree about the primary: a failover is in progress/,
    ],
    [
      'two servers claim to be the primary',
      view(['10.0.0.1', '10.0.0.1', '10.0.0.1'], ['master', 'master', 'slave']),
      /db-1 and db-2 both claim/,
    ],
    [
      'most sentinels are unresponsive',
      view([null, '10.0.0.2', null]),
      /sentinels have lost their majority: 2 of 3 .*\(db-1, db-3\)/,
    ],
    [
      'the primary is leaving the site',
      view(['10.0.0.9', '10.0.0.9', '10.0.0.9']),
      /the primary 10\.0\.0\.9 is not one of this cluster's hosts/,
    ],
    [
      'no sentinel responds and a server is running',
      view([null, null, null], ['master', null, null]),
      /Redis is running on db-1, but no sentinel is responding/,
    ],
  ])('is not chosen while %s', (_, answers, message) => {
    expect(() => decide({ answers, peers, record: formed, wanted })).toThrow(message);
  });

  test('is the only server, even without a sentinel', () => {
    const [db1] = peers;
    const answers = view([null], ['master']);
    expect(
      decide({
        answers,
        peers: db1 ? [db1] : [],
        record: formed,
        wanted: { ...wanted, quorum: 1, minReplicas: 0 },
      }),
    ).toEqual(recorded('10.0.0.1'));
  });

  test('is never chosen with only a minority of the sentinels', async () => {
    const availability = fc.tuple(...names.map(() => fc.boolean()));
    await fc.assert(
      fc.property(availability, (there) => {
        const answers = view(there.map((is) => (is ? '10.0.0.1' : null)));
        const deciding = () => decide({ answers, peers, record: formed, wanted });
        const count = there.filter(Boolean).length;
        if (count === 1) expect(deciding).toThrow('majority');
        else expect(deciding().live).toBe(count > 0);
      }),
    );
  });

  test.each<[string, typeof wanted, RegExp]>([
    ['a quorum of all sentinels', { ...wanted, quorum: 3 }, /quorum is 3 of 3, so no failover is possible/],
    ['a quorum of more sentinels than there are', { ...wanted, quorum: 4 }, /quorum is 4, but there are only 3/],
    ['so many replicas that none may be down', { ...wanted, minReplicas: 2 }, /minReplicas is 2.*at most 1:/],
  ])('%s is rejected', (_, bad, message) => {
    expect(() => decide({ answers: noResponses, peers, record: null, wanted: bad })).toThrow(message);
  });
});

describe('a reply', () => {
  test('from a sentinel is parsed', () => {
    expect(primaryAddress(['10.0.0.1', '6379'])).toBe('10.0.0.1');
    expect(primaryAddress(null)).toBeUndefined();
    const master = ['name', 'main', 'num-slaves', '2', 'num-other-sentinels', '1', 'quorum', '2'];
    const other = ['name', 'mymaster', 'num-other-sentinels', '4'];
    expect(parseSentinelMasters([master], 'main')).toEqual({ sentinels: 1, others: [] });
    expect(parseSentinelMasters([...other, ...master], 'main')).toEqual({ sentinels: 1, others: ['mymaster'] });
    expect(parseSentinelMasters([other], 'main')).toEqual({ sentinels: null, others: ['mymaster'] });
    expect(parseSentinelMasters([], 'main')).toEqual({ sentinels: null, others: [] });
    expect(parseSentinelMasters(null, 'main')).toBeUndefined();
  });

  test('from a server is parsed', () => {
    const info =
      'role:slave\r\nmaster_host:10.0.0.1\r\nmaxmemory:0\r\ndb0:keys=5,expires=0\r\ndb3:keys=2,expires=1\r\n';
    expect(readServer(info)).toMatchObject({ role: 'slave', follows: '10.0.0.1', keys: 7, limit: 0, loading: false });
    expect(readServer(null)).toBeUndefined();
  });

  test('is parsed the same from redis-cli', () => {
    const result = (stdout: string, exitCode = 0) => ({ exitCode, stdout, stderr: '' });
    expect(primaryAddress(replyFromCli(result('10.0.0.1\n6379\n'), false))).toBe('10.0.0.1');
    expect(readServer(replyFromCli(result('# Replication\r\nrole:master\r\n'), true))).toMatchObject({
      role: 'master',
    });
    expect(replyFromCli(result('', 1), false)).toBeNull();
  });
});

describe('rollout order', () => {
  test('puts the primary of a running cluster last', () => {
    expect(order({ peers, record: formed, decided: live('10.0.0.2'), instances: names })).toEqual([
      'db-1',
      'db-3',
      'db-2',
    ]);
  });

  test.each([
    ['founded', founding, recorded('10.0.0.2')],
    ['resuming an interrupted bootstrap', founding, live('10.0.0.2')],
    ['all down', formed, recorded('10.0.0.2')],
  ])('puts the primary first if the cluster is %s', (_, record, decided) => {
    expect(order({ peers, record, decided, instances: names })).toEqual(['db-2', 'db-1', 'db-3']);
  });

  test('keeps every instance', async () => {
    const any = fc.record({
      instances: fc.subarray(names),
      record: fc.constantFrom(null, founding, formed),
      decided: fc.record({
        primary: fc.constantFrom('10.0.0.1', '10.0.0.2', '10.9.9.9'),
        live: fc.boolean(),
      }),
    });
    await fc.assert(
      fc.property(any, ({ instances, record, decided }) => {
        expect(order({ peers, record, decided, instances }).toSorted()).toEqual(instances.toSorted());
      }),
    );
  });
});

describe("a new server's replication source", () => {
  const [db1, db2] = peers;
  if (db1 === undefined || db2 === undefined) throw new Error('no peers');

  test('is the primary', () => {
    expect(replicationSource(db2, { peers, record: formed, decided: live('10.0.0.1') })).toBe('10.0.0.1');
  });

  test('is undefined for the bootstrap node', () => {
    expect(replicationSource(db1, { peers, record: null, decided: recorded('10.0.0.1') })).toBeUndefined();
    expect(replicationSource(db1, { peers: [db1], record: formed, decided: recorded('10.0.0.1') })).toBeUndefined();
  });

  test('is another member if the bootstrap node was rebuilt while all are down', () => {
    expect(replicationSource(db1, { peers, record: formed, decided: recorded('10.0.0.1') })).toBe('10.0.0.2');
  });
});

describe('the cluster probe', () => {
  const [host] = peers;
  if (host === undefined) throw new Error('no peers');
  const state = (more: Readonly<Record<string, string>>) => {
    const lines = {
      primary: '10.0.0.1',
      primaryOffset: '500',
      replicas: '2',
      online: '2',
      quorum: 'OK 3 usable Sentinels.',
      ...more,
    };
    const stdout = Object.entries(lines).map(([name, value]) => `${name}=${value}\n`);
    return readState({ exitCode: 0, stdout: stdout.join(''), stderr: '' });
  };
  const replica = (more: Readonly<Record<string, string>> = {}) =>
    state({ role: 'slave', link: 'up', syncing: '0', offset: '500', ...more });
  const primary = (more: Readonly<Record<string, string>> = {}) =>
    state({ role: 'master', link: '', syncing: '', offset: '', ...more });
  const running = { host, peers, record: formed, decided: live('10.0.0.1') };

  test.each<[string, ReturnType<typeof state>, boolean | string]>([
    ['a replica that is in sync', replica(), true],
    ['a replica whose link is down', replica({ link: 'down' }), 'its link to 10.0.0.1 is down'],
    [
      'a replica that is behind',
      replica({ primaryOffset: `${501 + MAX_LAG_BYTES}` }),
      `it is ${MAX_LAG_BYTES + 1} bytes behind 10.0.0.1`,
    ],
    ['a replica while another is missing', replica({ online: '1' }), '1 of 2 replicas are in sync with 10.0.0.1'],
    [
      'a replica while the sentinels cannot elect a primary',
      replica({ quorum: 'NOQUORUM 1 usable Sentinels.' }),
      'its sentinel reports: NOQUORUM 1 usable Sentinels.',
    ],
    ['a primary with all replicas', primary(), true],
    ['a replica while a departed one is still known', replica({ replicas: '3' }), true],
    ['a primary without replicas', primary({ online: '0' }), '0 of 2 replicas are in sync with 10.0.0.1'],
    [
      'a second primary',
      primary({ primary: '10.0.0.3' }),
      'it claims to be the primary, but its sentinel reports 10.0.0.3',
    ],
    ['silence', readState({ exitCode: 1, stdout: '', stderr: '' }), 'the server did not report its replication state'],
  ])('evaluates %s', (_, found, expected) => {
    expect(checkRedisHealth(found, running)).toBe(expected);
  });

  test.each<[string, ReturnType<typeof state>, string]>([
    [
      'waits for a snapshot that the primary had already started',
      replica({ link: 'down', saving: '40' }),
      'it is waiting for a snapshot that the primary has been writing for 40 s',
    ],
    ['writes its first copy to disk', replica({ unsynced: '3' }), 'it is writing its initial sync to disk'],
    [
      'waits for the primary to write its snapshot',
      replica({ link: 'down', syncing: '1', saving: '40' }),
      'it is waiting for a snapshot that the primary has been writing for 40 s',
    ],
    [
      'gets a copy',
      replica({ link: 'down', syncing: '1', got: `${3 * 2 ** 20}`, toGet: `${2 ** 30}` }),
      'it is syncing from the primary: 3 of 1024 MiB',
    ],
    [
      'receives a copy of unknown size',
      replica({ link: 'down', syncing: '1', got: `${3 * 2 ** 20}`, toGet: '-1' }),
      'it is syncing from the primary: 3 MiB',
    ],
    [
      'reads that copy',
      replica({ link: 'down', syncing: '1', loading: '1', loaded: `${2 ** 20}`, toLoad: `${2 ** 22}` }),
      'it is loading its data: 1 of 4 MiB',
    ],
  ])('reports progress while a replica %s', (_, found, why) => {
    expect(checkRedisHealth(found, running)).toMatchObject({ why, done: expect.any(Number) });
    expect(checkRedisHealth(found, { ...running, record: founding })).toMatchObject({ why });
  });

  test('reports increasing progress across phases', () => {
    const busy = { link: 'down', syncing: '1' };
    const loads = { loading: '1', toLoad: '900', loaded: '800' };
    const steps = [
      replica({ ...loads, link: 'down' }),
      replica({ ...busy, saving: '3' }),
      replica({ ...busy, saving: '4' }),
      replica({ ...busy, got: '5' }),
      replica({ ...busy, ...loads }),
    ];
    const done = steps.map((found) => (checkRedisHealth(found, running) as { readonly done: number }).done);
    expect(done).toEqual(done.toSorted((a, b) => a - b));
    expect(new Set(done).size).toBe(steps.length);
  });

  test('also waits for a single server to load its data', () => {
    const alone = { ...running, peers: peers.slice(0, 1), decided: recorded('10.0.0.1') };
    expect(checkRedisHealth(primary({ loading: '1', loaded: '0', toLoad: '9' }), alone)).toMatchObject({ done: 0 });
  });

  test('requires no replicas while the cluster is forming', () => {
    const begun = { ...running, record: founding, decided: recorded('10.0.0.1') };
    expect(checkRedisHealth(primary({ online: '0', quorum: 'NOQUORUM' }), begun)).toBe(true);
    expect(checkRedisHealth(replica({ link: 'down' }), begun)).not.toBe(true);
  });

  test('does not block a cluster that is completely down from starting', () => {
    expect(checkRedisHealth(replica({ link: 'down' }), { ...running, decided: recorded('10.0.0.1') })).toBe(true);
  });

  test('does not wait for members that have never joined', () => {
    const five = [...peers, { ...host, name: 'db-4' }, { ...host, name: 'db-5' }];
    expect(checkRedisHealth(replica(), { ...running, peers: five })).toBe(true);
  });

  test('passes for a single server without replicas', () => {
    const alone = { ...running, peers: peers.slice(0, 1) };
    expect(checkRedisHealth(primary({ replicas: '0', online: '0', quorum: 'OK 1 usable Sentinels.' }), alone)).toBe(
      true,
    );
  });
});
