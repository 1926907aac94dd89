import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isWhole, readNode } from './answers.ts';
import { MEMBER_PROGRAM } from './member-program.ts';
import { fakeNode, NOWHERE } from './testing/fake-node.ts';

const node = fakeNode();
const { member, set } = node;
const hasData = () => mkdirSync(join(node.folder, 'data', '_state'));

const RELEASE =
  '/_cluster/settings {"persistent":{"cluster.routing.allocation.enable":null,' +
  '"cluster.metadata.rolecall_held_until":null,"cluster.metadata.rolecall_held_by":null}}';

describe('the member script', () => {
  test('is valid shell syntax', () => {
    const checked = spawnSync('sh', ['-n'], { input: MEMBER_PROGRAM, encoding: 'utf8' });
    expect([checked.status, checked.stderr]).toEqual([0, '']);
  });

  test('bootstraps once, and never again if the data is gone', async () => {
    expect((await member('may-start')).exitCode).toBe(1);
    expect((await member('take-part', 'found')).exitCode).toBe(0);
    expect(readFileSync(join(node.folder, 'founding'), 'utf8')).toBe('FOUNDING=-Ecluster.initial_master_nodes=es-1\n');
    expect((await member('may-start')).exitCode).toBe(0);
    hasData();
    node.answers['GET /_cluster/state/version'] = '{"cluster_name":"one","cluster_uuid":"Q-_1"}';
    node.answers['GET /_cat/health'] = 'green 1 1\n';
    expect((await member('settled')).exitCode).toBe(1);
    expect(await member('settle')).toMatchObject({ exitCode: 0, stderr: '' });
    expect((await member('settled')).exitCode).toBe(0);
    expect(existsSync(join(node.folder, 'founding'))).toBe(false);
    expect(readFileSync(join(node.folder, 'member-of'), 'utf8')).toBe('cluster=one\nid=Q-_1\nnode=es-1\n');

    rmSync(join(node.folder, 'data', '_state'), { recursive: true });
    expect((await member('may-start')).exitCode).toBe(1);
    expect((await member('take-part', 'replace')).stderr).toContain('was the only node');
    set({ others: NOWHERE });
    for (const way of ['found', 'join']) {
      expect((await member('take-part', way)).stderr).toMatch(
        /data is missing: restore .*, or set replace: \['es-1'\]/,
      );
    }
    expect((await member('take-part', 'replace')).exitCode).toBe(0);
    expect(readFileSync(join(node.folder, 'founding'), 'utf8')).toBe('FOUNDING=\n');
  });

  test('does not start on data that the role did not create', async () => {
    hasData();
    expect((await member('may-start')).exitCode).toBe(1);
    expect((await member('take-part', 'join')).stderr).toContain('is not from a cluster that this role manages');
  });

  const three = 'people 0 STARTED\npeople 0 RELOCATING\npeople 0 STARTED\n';
  test.each([
    ['green 3 3', '', '', 0, ''],
    ['green 2 2', '', '', 1, '2 of 3 nodes are in the cluster'],
    ['yellow 3 3', 'people yellow 2\nold green 1\n', 'people 0 STARTED\n', 1, 'yellow: missing shard copies in people'],
    [
      'yellow 3 3',
      'people yellow 3\nold green 1\n',
      `${three}people 0 UNASSIGNED\nold 0 STARTED\nold 0 STARTED\n`,
      0,
      '',
    ],
    [
      'yellow 3 3',
      'people yellow 3\n',
      'people 0 STARTED\npeople 0 STARTED\npeople 0 INITIALIZING\npeople 0 UNASSIGNED\n',
      1,
      'yellow: missing shard copies in people',
    ],
    ['yellow 3 3', 'people yellow 3\n', `${three}people 1 UNASSIGNED\n`, 1, 'yellow: missing shard copies in people'],
    ['yellow 3 3', '', '', 1, 'yellow, and the node did not report which shard copies are missing'],
    ['', '', '', 1, 'the node is not responding or has no elected master'],
    ['red 3 3', 'solo\n', '', 1, expect.stringContaining('red: these indexes have shards without any copy: solo.')],
  ])(
    'checks health "%s" with indexes "%s" and shards "%s", and exits %d',
    async (health, indices, shards, exitCode, message) => {
      node.answers['GET /_cat/health'] = `${health}\n`;
      node.answers['GET /_cat/indices'] = indices;
      node.answers['GET /_cat/shards'] = shards;
      const found = await member('whole', '3');
      expect([found.exitCode, found.stdout.trim()]).toEqual([exitCode, message]);
    },
  );

  test('during an upgrade, tolerates only missing copies that no node can hold', async () => {
    const upgrade = async (third: string, old: string) => {
      node.answers['GET /_cat/health'] = 'yellow 3 3\n';
      node.answers['GET /_cat/nodes'] =
        `es-1 8.19.21 cdfhilmrstw\nes-2 8.18.0 cdfhilmrstw\nes-3 ${third} cdfhilmrstw\n`;
      node.answers['GET /_cat/indices'] = 'new yellow 1\nold green 1\n';
      node.answers['GET /_cat/shards'] =
        `new 0 STARTED p es-1\nnew 0 UNASSIGNED r\nold 0 STARTED p es-2\nold 0 ${old}\n`;
      const { exitCode, stdout } = await member('whole', '3');
      return [exitCode, stdout.trim()];
    };
    expect(await upgrade('8.18.0', 'STARTED r es-1')).toEqual([0, '']);
    expect(await upgrade('8.19.21', 'STARTED r es-1')).toEqual([1, 'yellow: missing shard copies in new']);
    expect(await upgrade('8.18.0', 'UNASSIGNED r')).toEqual([1, 'yellow: missing shard copies in old']);
  });

  test('reports recovery progress, and keeps waiting while it advances', async () => {
    node.answers['GET /_cat/health'] = 'yellow 3 3\n';
    node.answers['GET /_cat/indices'] = 'people yellow 1\n';
    node.answers['GET /_cat/shards'] = 'people 0 STARTED\npeople 0 INITIALIZING\n';
    node.answers['GET /_cat/recovery'] = '70\n30\n';
    const whole = await member('whole', '3', 'moved');
    expect(isWhole(whole)).toEqual({ why: 'yellow: missing shard copies in people', done: 1_000_000_100 });
    set({ recovery: '4' });
    let moved = 0;
    const progressTimer = setInterval(() => {
      moved += 1;
      if (moved < 16) node.answers['GET /_cat/recovery'] = `${100 + moved}\n`;
      else node.answers['GET /_cat/health'] = 'green 3 3\n';
    }, 500);
    const drained = await member('drain', '3').finally(() => clearInterval(progressTimer));
    expect(drained).toMatchObject({ exitCode: 0, stderr: '' });
  });

  test('handles special characters in the password', async () => {
    const password = String.raw`a"b\c\n d'e`;
    writeFileSync(join(node.folder, 'password'), `${password}\n`);
    expect((await member('joined')).exitCode).toBe(0);
    expect(node.asker).toBe(`elastic:${password}`);
  });

  test('is not healthy if index or shard information is missing', async () => {
    node.answers['GET /_cat/health'] = 'yellow 3 3\n';
    expect((await member('whole', '3')).exitCode).toBe(1);
    node.answers['GET /_cat/indices'] = 'people yellow 3\n';
    expect(await member('whole', '3')).toMatchObject({
      exitCode: 1,
      stdout: expect.stringContaining('did not report'),
    });
  });

  test('does not drain while copies are missing, and lists them', async () => {
    node.answers['GET /_cat/health'] = 'yellow 3 3\n';
    node.answers['GET /_cat/indices'] = 'people yellow 2\n';
    node.answers['GET /_cat/shards'] = 'people 0 STARTED\n';
    expect(await member('drain', '3')).toMatchObject({
      exitCode: 1,
      stderr: 'timed out after 0 s without recovery progress: yellow: missing shard copies in people\n',
    });
    expect(node.put).toEqual([]);
    node.answers['GET /_cat/health'] = 'green 3 3\n';
    expect((await member('drain', '3')).exitCode).toBe(0);
    expect(node.put).toEqual([
      expect.stringMatching(
        /"cluster.routing.allocation.enable":"primaries","cluster.metadata.rolecall_held_until":"\d+"/,
      ),
    ]);
  });

  test("reports the cluster's reason for not allocating a copy", async () => {
    node.answers['GET /_cat/health'] = 'yellow 3 3\n';
    node.answers['GET /_cat/indices'] = 'people yellow 2\n';
    node.answers['GET /_cat/shards'] = 'people 0 STARTED\n';
    const no = (decider: string, explanation: string) => ({ decider, decision: 'NO', explanation });
    const full = 'the node is above the low watermark cluster setting [x.low="85%"]';
    node.answers['GET /_cluster/allocation/explain'] = JSON.stringify({
      node_allocation_decisions: [
        { deciders: [no('same_shard', 'a copy of this shard is already allocated to this node')] },
        { deciders: [no('disk_threshold', full)] },
        { deciders: [no('disk_threshold', full)] },
      ],
    });
    expect((await member('drain', '3')).stderr).toBe(
      `timed out after 0 s without recovery progress: yellow: missing shard copies in people. The cluster reports: ${full}\n`,
    );
  });

  test('has nothing to drain if its server is down, or has no master', async () => {
    node.answers['GET /_cluster/health'] = 503;
    expect((await member('drain', '3')).exitCode).toBe(0);
    set({ here: NOWHERE });
    expect((await member('drain', '3')).exitCode).toBe(0);
    expect(node.put).toEqual([]);
  });

  test('does not stop a node that merely failed to respond', async () => {
    node.answers['GET /_cluster/health'] = 401;
    expect((await member('drain', '3')).stderr).toContain('the node is not responding');
    set({ here: NOWHERE, others: node.url });
    node.answers['GET /_cluster/health'] = '{"status":"green"}';
    node.answers['GET /_cat/nodes'] = 'es-1\nes-2\n';
    expect((await member('drain', '3')).exitCode).toBe(1);
    node.answers['GET /_cat/nodes'] = 'es-2\nes-3\n';
    expect((await member('drain', '3')).exitCode).toBe(0);
  });

  test('lets a node stop while another is missing only with --allow-downtime', async () => {
    node.answers['GET /_cat/health'] = 'green 2 2\n';
    expect((await member('drain', '3')).stderr).toContain('2 of 3 nodes');
    process.env.ROLECALL_ALLOW_DOWNTIME = '1';
    const allowed = await member('drain', '3').finally(() => delete process.env.ROLECALL_ALLOW_DOWNTIME);
    expect([allowed.exitCode, node.put]).toEqual([0, [expect.stringContaining('"primaries"')]]);
  });

  test('is not settled while the allocation setting cannot be read', async () => {
    writeFileSync(join(node.folder, 'member-of'), '');
    expect((await member('settled')).exitCode).toBe(0);
    node.answers['GET /_cluster/settings'] = 503;
    expect((await member('settled')).exitCode).toBe(1);
  });

  test("resumes allocation only after a stopped node's deadline has passed", async () => {
    const heldUntil = (seconds: number) => {
      const held = { 'cluster.metadata.rolecall_held_until': `${Math.round(Date.now() / 1000) + seconds}` };
      node.answers['GET /_cluster/settings'] = JSON.stringify({
        persistent: { ...held, 'cluster.routing.allocation.enable': 'primaries' },
      });
    };
    expect((await member('lapse')).exitCode).toBe(0);
    heldUntil(60);
    expect((await member('lapse')).exitCode).toBe(0);
    expect(node.put).toEqual([]);
    heldUntil(-1);
    expect((await member('lapse')).exitCode).toBe(0);
    expect(node.put).toEqual([RELEASE]);
    delete node.answers['GET /_cluster/settings'];
    expect(await member('lapse')).toMatchObject({ exitCode: 0, stderr: '' });
  });

  test('resumes allocation after a start only if this node paused it', async () => {
    node.answers['GET /_cluster/state/version'] = '{"cluster_name":"one","cluster_uuid":"Q-_1"}';
    const startAfterHoldBy = async (name: string) => {
      const persistent = {
        'cluster.routing.allocation.enable': 'primaries',
        'cluster.metadata.rolecall_held_by': name,
      };
      node.answers['GET /_cluster/settings'] = JSON.stringify({ persistent });
      return [(await member('returned')).exitCode, node.put];
    };
    expect(await startAfterHoldBy('es-2')).toEqual([0, []]);
    expect(await startAfterHoldBy('es-1')).toEqual([0, [RELEASE]]);
  });

  test('prints a report that readNode can parse', async () => {
    node.answers['GET /_cluster/state/version'] = '{"cluster_name":"one","cluster_uuid":"Q-_1"}';
    expect(readNode(await member('look'))).toEqual({ cluster: 'one', id: 'Q-_1', sees: null, version: null });
    node.answers['GET /_cluster/state/master_node,nodes'] = '{"master_node":"a","nodes":{"a":{"name":"es-1"}}}';
    node.answers['GET /_nodes/_local/http'] = '{"nodes":{"a":{"version":"8.19.21"}}}';
    const sees = { master: 'es-1', nodes: ['es-1'] };
    expect(readNode(await member('look'))).toEqual({ cluster: 'one', id: 'Q-_1', sees, version: '8.19.21' });
  });

  test('creates missing indexes and reports failures', async () => {
    expect((await member('indexed')).exitCode).toBe(0);
    writeFileSync(join(node.folder, 'indices', 'people.json'), '{}\n');
    expect((await member('indexed')).exitCode).toBe(1);
    expect((await member('index')).stderr).toContain('could not create index people');
    expect(node.put).toEqual(['/people {}']);
    node.answers['HEAD /people'] = '';
    node.answers['GET /_cat/health'] = 'green 3 3\n';
    expect((await member('indexed')).exitCode).toBe(0);
    expect((await member('index')).exitCode).toBe(0);
    expect(node.put).toEqual(['/people {}']);
  });
});
