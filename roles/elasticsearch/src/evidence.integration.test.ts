import { evidence } from './member-program.ts';
import { readOverview, restartWarning } from './overview.ts';
import { fakeNode, NOWHERE } from './testing/fake-node.ts';

const node = fakeNode();
const { member } = node;
const question = (...args: Parameters<typeof evidence>) => node.run(evidence(...args));

const EXCLUDED = 'cluster.routing.allocation.exclude._name';
const RETIRED = 'cluster.metadata.rolecall_retired';
const settingsAre = (persistent: object): void => {
  node.answers['GET /_cluster/settings'] = JSON.stringify({ persistent });
};
const changes = (): readonly unknown[] => node.put.map((line) => JSON.parse(line.split(' ')[1] ?? '').persistent);

describe('a leaving node counts as empty', () => {
  const OTHERS = 'es-1 dm\nes-2 dm\nes-3 dm\n';
  const copies = (...holders: readonly string[]) => holders.map((holder) => `a 0 STARTED ${holder}\n`).join('');
  beforeEach(() => {
    settingsAre({ [EXCLUDED]: 'es-4' });
    node.answers['GET /_cat/nodes'] = OTHERS;
    node.answers['GET /_cat/allocation'] = 'es-1 1\nes-2 1\nes-3 0\n';
  });

  test.each([
    ['if the others have every copy', copies('es-1', 'es-2'), 2, ''],
    ['if there are no indexes', '', 0, ''],
    ['if each of the others has a copy, and the index requests more', copies('es-1', 'es-2', 'es-3', 'es-4'), 4, ''],
    ['not if it crashed with the only copy', 'a 0 UNASSIGNED\n', 0, 'such as a[0]'],
    ['not if it crashed with a replica', `${copies('es-1')}a 0 UNASSIGNED\n`, 1, 'such as a[0]'],
    ['not while a shard is on it', copies('es-4'), 1, 'such as a[0]'],
    ['not while a shard is leaving it', 'a 0 RELOCATING es-4 -> 10.0.0.1 Q es-1\n', 1, 'such as a[0]'],
    ['not while a shard is moving to it', 'a 0 RELOCATING es-1 -> 10.0.0.4 Q es-4\n', 1, 'such as a[0]'],
    ['not if the list of shards is empty by mistake', '', 2, 'incomplete'],
    ['not if the list of shards fails', 503, 2, 'does not list the shards'],
  ])('%s', async (_, shards, active, reason) => {
    node.answers['GET /_cat/shards'] = shards;
    node.answers['GET /_cat/health?h=shards'] = `${active}\n`;
    for (const { exitCode, stdout } of [await question('emptied', 'es-4', '3'), await member('emptied', 'es-4')]) {
      expect([exitCode, stdout]).toEqual([reason === '' ? 0 : 1, expect.stringContaining(reason)]);
    }
  });

  test('not while another node is missing, or shards may still be allocated to it', async () => {
    node.answers['GET /_cat/shards'] = '';
    node.answers['GET /_cat/health?h=shards'] = '0\n';
    expect((await question('emptied', 'es-4', '4')).stdout).toContain('only 3 of the 4 other nodes');
    expect((await question('emptied', 'es-3', '2')).stdout).toContain('may still be allocated to es-3');
  });
});

test('a node is lost only if the cluster has dropped it and nothing responds at its address', async () => {
  const why = async (name: string, url: string) => (await question('lost', name, url)).stdout;
  expect(await why('es-2', NOWHERE)).toContain('is not responding');
  node.answers['GET /_cat/nodes'] = '';
  expect(await why('es-2', NOWHERE)).toContain('is not responding');
  expect((await question('gone', 'es-2')).exitCode).toBe(1);
  node.answers['GET /_cat/nodes'] = 'es-1\nes-2\n';
  expect(await why('es-2', NOWHERE)).toBe('it is still in the cluster: move it instead\n');
  expect((await question('gone', 'es-2')).stdout).toContain('still running');
  expect(await why('es-3', node.url)).toContain('a server is still responding');
  expect((await question('lost', 'es-3', NOWHERE)).exitCode).toBe(0);
  expect((await question('gone', 'es-3')).exitCode).toBe(0);
});

test('excluding and admitting a node keeps the other exclusions', async () => {
  settingsAre({ [EXCLUDED]: '*,es-2' });
  expect((await member('empty', 'es-3')).stderr).toContain('no shard has left es-3');
  settingsAre({ [EXCLUDED]: 'es-2,es-3' });
  expect((await question('admitted', 'es-3')).exitCode).toBe(1);
  await member('admit', 'es-3');
  settingsAre({ [EXCLUDED]: 'es-2' });
  expect((await question('admitted', 'es-3')).exitCode).toBe(0);
  await member('admit', 'es-2');
  expect(changes()).toEqual([{ [EXCLUDED]: '*,es-2,es-3' }, { [EXCLUDED]: 'es-2' }, { [EXCLUDED]: null }]);
  settingsAre({ [EXCLUDED]: ['es-2'] });
  expect((await member('retire', 'es-3')).stderr).toContain('is a JSON array');
  for (const reply of ['', 503]) {
    node.answers['GET /_cluster/settings'] = reply;
    expect((await question('admitted', 'es-3')).exitCode).toBe(1);
  }
});

test('a retired node stays excluded until it is back in the site', async () => {
  await member('retire', 'es-1');
  settingsAre({ [EXCLUDED]: 'es-1', [RETIRED]: 'es-1,es-9' });
  await member('admit', 'es-1', 'unless-retired');
  expect((await question('admitted', 'es-1', 'unless-retired')).exitCode).toBe(0);
  node.set({ others: node.url });
  expect((await member('reinstated')).exitCode).toBe(1);
  await member('reinstate');
  expect(changes()).toEqual([
    { [EXCLUDED]: 'es-1', [RETIRED]: 'es-1' },
    { [EXCLUDED]: null, [RETIRED]: 'es-9' },
  ]);
});

test('retries a settings change until the cluster acknowledges it', async () => {
  node.answers['PUT /_cluster/settings'] = '{"acknowledged":false}';
  const watch = setInterval(() => {
    if (node.put.length > 0) node.answers['PUT /_cluster/settings'] = '{"acknowledged":true}';
  }, 100);
  expect((await member('undrain').finally(() => clearInterval(watch))).exitCode).toBe(0);
  expect(node.put).toHaveLength(2);
});

test('the overview lists red and unreplicated indexes, and a missing overview causes a warning', async () => {
  const warning = (value: ReturnType<typeof readOverview>) =>
    restartWarning({
      overview: { 'es-1': value === undefined ? { is: 'absent', reason: '' } : { is: 'value', value } },
    });
  expect(warning(readOverview(await question('overview')))).toMatch(/^could not check.*check_skipped/);
  node.answers['GET /_cat/indices'] = 'solo green 0\nsafe green 1\nbroken red 1\n';
  node.answers['GET /_cat/allocation'] = 'es-7 0\nes-8 0\nes-9 2\n';
  settingsAre({ [EXCLUDED]: 'es-8,es-9', [RETIRED]: 'es-7,es-8,es-9' });
  const overview = readOverview(await question('overview'));
  expect(overview).toEqual({ red: ['broken'], unreplicated: ['solo'], retired: ['es-8'] });
  expect(warning(overview)).toMatch(/without replicas are unavailable .*: solo \[code: indexes_without_replicas\]/);
  expect(warning({ red: [], unreplicated: [], retired: [] })).toBeUndefined();
});
