import { spawnSync } from 'node:child_process';
import { defineSite } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { MEMBER_PROGRAM } from './member-program.ts';
import { etcd } from './role.ts';

const names = ['kv-1', 'kv-2', 'kv-3'];
const release = { version: '3.6.16', sha256: 'a'.repeat(64) };
const call = evaluate(
  defineSite({
    name: 'test',
    hosts: Object.fromEntries(names.map((name) => [name, {}])),
    use: () => void etcd.on(names, { release }),
  }),
);
const peers = names.map((name, index) => ({ name, address: `10.0.0.${index + 1}`, labels: {}, facts: {} }));
const params = call({ call: 'params', use: 'etcd', params: { release } }) as Record<string, never>;
const founding = { founder: 'kv-1', leader: null, members: [] };
const running = { founder: null, leader: 'kv-2', members: names };
const cluster = { use: 'etcd', params, peers, record: { founder: 'kv-1', formed: true }, decided: running };

interface Declared {
  readonly kind: string;
  readonly key: string;
  readonly params: { readonly [name: string]: unknown; readonly argv?: readonly string[]; readonly keys?: object };
}
const resources = (on: string, more: object = {}) =>
  call({ call: 'resources', ...cluster, host: on, ...more }) as unknown as readonly Declared[];
const found = (list: readonly Declared[], id: string) => list.find(({ kind, key }) => `${kind}:${key}` === id)?.params;
const joinModeOf = (on: string, more: object = {}) =>
  found(resources(on, more), 'command:bootstrap or join the etcd cluster')?.argv?.at(-1);

describe('etcd role', () => {
  test('configures a member fully before it joins and starts', () => {
    const ids = resources('kv-2').map(({ kind, key }) => `${kind}:${key}`);
    const at = (id: string) => ids.indexOf(id);
    expect(at('assert:the data directory belongs to this etcd cluster')).toBe(0);
    expect(at('certificate:/etc/etcd/tls/member.crt')).toBeLessThan(at('file:/etc/etcd/etcd.yaml'));
    expect(at('file:/etc/etcd/etcd.yaml')).toBeLessThan(at('command:bootstrap or join the etcd cluster'));
    expect(at('command:bootstrap or join the etcd cluster')).toBeLessThan(at('service:etcd'));
    expect(at('service:etcd')).toBeLessThan(at('command:become a voting member of the etcd cluster'));
  });

  test('bootstraps on one host, joins the others, and replaces only named hosts', () => {
    expect(names.map((name) => joinModeOf(name, { record: null, decided: founding }))).toEqual([
      'found',
      'join',
      'join',
    ]);
    expect(names.map((name) => joinModeOf(name))).toEqual(['join', 'join', 'join']);
    const replacing = call({ call: 'params', use: 'etcd', params: { release, replace: ['kv-3'] } });
    expect(names.map((name) => joinModeOf(name, { params: replacing }))).toEqual(['join', 'join', 'replace']);
  });

  test('does not manage the keys that only apply to the first start', () => {
    const conf = found(resources('kv-1'), 'file:/etc/etcd/etcd.yaml');
    expect(Object.keys(conf?.keys ?? {}).filter((key) => /^initial-cluster/.test(key))).toEqual([]);
    expect(conf?.seed).toContain('initial-cluster-state: existing\ninitial-cluster: ""\n');
  });

  test('brackets IPv6 addresses and writes durations as integers', () => {
    const [first, ...others] = peers;
    const given = call({ call: 'params', use: 'etcd', params: { release, history: '1500ms' } });
    const more = { peers: [{ ...first, address: 'fd00:7::a' }, ...others], params: given };
    expect(found(resources('kv-1', more), 'file:/etc/etcd/etcd.yaml')?.keys).toMatchObject({
      'listen-peer-urls': 'https://[fd00:7::a]:2380',
      'listen-metrics-urls': 'http://[fd00:7::a]:2381,http://127.0.0.1:2381',
      'auto-compaction-retention': '1500ms',
    });
    expect(found(resources('kv-2', more), 'file:/etc/etcd/member.conf')?.content).toContain(
      'others=https://[fd00:7::a]:2379,',
    );
  });

  test('requires the data mount, and stages certificates before any member changes', () => {
    expect(found(resources('kv-1'), 'unit:etcd.service.d/rolecall.conf')?.content).toContain(
      'RequiresMountsFor=/var/lib/etcd\n',
    );
    const staged = call({ call: 'stage', ...cluster, host: 'kv-1' }) as unknown as readonly Declared[];
    expect(staged.map(({ key }) => key)).toEqual(
      expect.arrayContaining(['/etc/etcd/tls/member.crt', '/etc/etcd/tls/client.crt']),
    );
    expect(staged.filter(({ kind }) => ['service', 'unit', 'command'].includes(kind))).toEqual([]);
  });

  test('adopts an existing etcd and leaves its binaries alone', () => {
    const adoption = { decided: { ...founding, takesOver: true, taken: { 'kv-1': ['etcdctl'] } }, record: null };
    expect(names.map((name) => joinModeOf(name, adoption))).toEqual(['take-over', 'join', 'join']);
    const links = (name: string) =>
      resources(name, adoption).flatMap(({ kind, key }) =>
        kind === 'link' && !key.endsWith('/etcd.local') ? [key] : [],
      );
    expect([links('kv-1'), links('kv-2').length]).toEqual([['/usr/local/bin/etcdutl'], 2]);
  });

  test('declares the same resources regardless of the leader', () => {
    const owned = (leader: string) =>
      resources('kv-1', { decided: { ...running, leader } }).map(({ kind, key, params: desired }) => [
        kind,
        key,
        desired,
      ]);
    expect(owned('kv-1')).toEqual(owned('kv-3'));
  });

  test('transfers leadership before changing a member of a formed cluster', () => {
    const drain = (more: object = {}) =>
      call({ call: 'drain', ...cluster, host: 'kv-1', ...more }) as readonly unknown[];
    expect(drain()).toMatchObject([{ kind: 'command', params: { argv: [expect.anything(), 'step-down'] } }]);
    expect(drain({ record: { founder: 'kv-1', formed: false } })).toEqual([]);
    expect(drain({ peers: peers.slice(0, 1) })).toEqual([]);
  });

  test('queries the cluster with a client key that only the etcd group can read', () => {
    expect(call({ call: 'observe', ...cluster, host: 'kv-1' })).toMatchObject({
      status: { ask: 'command', group: 'etcd', argv: expect.arrayContaining(['--key=/etc/etcd/tls/client.key']) },
      members: { ask: 'command', group: 'etcd', argv: expect.arrayContaining(['--consistency=s']) },
      origin: { ask: 'file', path: '/etc/etcd/etcd.yaml' },
    });
    expect(found(resources('kv-1'), 'certificate:/etc/etcd/tls/client.crt')).toMatchObject({
      group: 'etcd',
      keyMode: 0o640,
      from: 'controller',
    });
  });

  test.each([
    [{ election: '1s' }, 'election: must be at least 5 heartbeats (1250ms)'],
    [{ election: '51s' }, 'election: must be at most 50s'],
    [{ ports: { metrics: 2379 } }, 'three different ports'],
    [{ elektion: '5s' }, 'elektion'],
  ])('rejects %j', (given, message) => {
    expect(() => call({ call: 'params', use: 'etcd', params: { release, ...given } })).toThrow(message);
  });

  test('lets the start guard fail the plan, unless the host may start over', () => {
    const isChecked = (more: object) =>
      found(resources('kv-3', more), 'assert:etcd has its data and may start') !== undefined;
    expect([{}, { record: null, decided: founding }].map(isChecked)).toEqual([true, true]);
    const startingOver = [
      { params: { ...params, replace: ['kv-3'] } },
      { decided: { ...running, members: ['kv-1', 'kv-2'] } },
      { decided: { ...running, learners: ['kv-3'] } },
    ];
    expect(startingOver.map(isChecked)).toEqual([false, false, false]);
  });

  test('does not restore a second time if an interrupted restore has created the cluster', () => {
    const restoring = { params: { ...params, restoring: '/snapshot' } };
    expect([joinModeOf('kv-1', { ...restoring, decided: founding }), joinModeOf('kv-1', restoring)]).toEqual([
      '/snapshot',
      'replace',
    ]);
  });

  test('stages corrected settings and a restart only while the majority cannot start', () => {
    const kinds = (decided: object) =>
      (call({ call: 'stage', ...cluster, host: 'kv-1', decided } as never) as unknown as readonly Declared[]).map(
        ({ kind }) => kind,
      );
    expect(kinds({ ...running, isDown: true })).toEqual([
      ...kinds(running),
      'artifact',
      'file',
      'file',
      'unit',
      'command',
    ]);
  });

  test('ships a script with valid shell syntax', () => {
    const checked = spawnSync('sh', ['-n'], { input: MEMBER_PROGRAM, encoding: 'utf8' });
    expect([checked.status, checked.stderr]).toEqual([0, '']);
  });
});
