import { readdirSync } from 'node:fs';
import { FETCH_MANIFESTS_PROGRAM } from './program-texts.ts';
import { placeInRing } from './restore-repository.ts';
import { FakeCassandraHost } from './testing/fake-host.ts';

const OLD_RACKS = { 'old-1': 'a', 'old-2': 'b', 'old-3': 'a' };
const CONTENTS = 'note bytes 10\nnote replication app class=NetworkTopologyStrategy dc1=2\nnote files /data/app 1 7\n';

/** Runs fetch-manifests for one of the new hosts, which have these racks. */
function fetchManifests(racks: string, index: number, { tokens = 2, partitioner = 'Murmur3', replicas = 2 } = {}) {
  using host = new FakeCassandraHost();
  for (const [name, rack] of Object.entries(OLD_RACKS))
    host.write(
      name,
      `note rack ${rack}\nnote tokens -${name.at(-1)},${name.at(-1)}\nnote partitioner Murmur3\n${CONTENTS}`,
    );
  host.says('tool', `manifest) cp ${host.folder}/$3 $4 ;;`, 'download) : >$5 ;;');
  const members = [...racks].map((rack, number) => ({ name: `new-${number}`, labels: { rack } }));
  const place = placeInRing({ members, params: { rackLabel: 'rack', tokens } } as never, members[index] as never);
  const script = `shape='${place.shape}' position=${place.position} partitioner=${partitioner} keyspaces=app:dc1=${replicas}\n${FETCH_MANIFESTS_PROGRAM}`;
  const result = host.run(script, host.inside('backup/seal'), host.inside('tool'), 'id', ...Object.keys(OLD_RACKS));
  const parts = readdirSync(host.inside('backup')).filter((name) => name.endsWith('.manifest'));
  const bytes = parts.reduce((sum, name) => sum + Number(/bytes (\d+)/.exec(host.read(`backup/${name}`))?.[1]), 0);
  return { ...result, tokens: host.read('backup/tokens').trim(), bytes };
}

test('a ring of the same shape takes over the tokens rack by rack', () => {
  expect([0, 1, 2].map((index) => fetchManifests('xyy', index))).toEqual(
    ['-2,2', '-1,1', '-3,3'].map((tokens) => ({ status: 0, stderr: '', tokens, bytes: 10 })),
  );
});

test.each([
  ['fewer members', 'xy', 2],
  ['more racks', 'xyz', 2],
  ['more tokens', 'xyy', 4],
])('a ring with %s needs room for all parts', (_, racks, tokens) => {
  expect(fetchManifests(racks, 0, { tokens })).toEqual({ status: 0, stderr: '', tokens: '', bytes: 30 });
});

test('a keyspace whose replication has changed needs room for all its parts', () => {
  expect(fetchManifests('xyy', 0, { replicas: 3 })).toMatchObject({ tokens: '-2,2', bytes: 24 });
});

test('another partitioner is refused', () => {
  expect(fetchManifests('x', 0, { partitioner: 'Random' }).stderr).toContain('needs the partitioner Murmur3');
});
