import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { HostName, Input, RoleDocument, RunId, Tag } from '@rolecall/protocol';
import { appliedOf } from '../../packages/controller/src/store/applied/applied.ts';
import { Bed } from '../../packages/controller/src/testing/bed.ts';
import { bundleCall, bundleFile } from '../../packages/controller/src/testing/bundle-call.ts';
import { all, PACE } from '../../packages/controller/src/testing/controller.ts';

// Runs the real scheduler on fake hosts, with a stand-in for each role in roles/. A role's own scripts and `decide` are
// covered by that role's tests.

/**
 * `rolling` roles roll out member by member. `stateful` roles do too, and a rollback must not change their membership.
 */
const EXPECTED: Readonly<Record<string, 'stateful' | 'rolling' | 'independent'>> = {
  acme: 'independent',
  app: 'rolling',
  base: 'independent',
  cassandra: 'stateful',
  'control-plane': 'stateful',
  debconf: 'independent',
  docker: 'independent',
  elasticsearch: 'stateful',
  etcd: 'stateful',
  java: 'independent',
  kubelet: 'stateful',
  'kubernetes-objects': 'independent',
  'load-balancer': 'rolling',
  'log-shipping': 'independent',
  mariadb: 'stateful',
  minio: 'stateful',
  nginx: 'independent',
  'node-exporter': 'independent',
  postgresql: 'stateful',
  prometheus: 'independent',
  redis: 'stateful',
  restund: 'stateful',
  'service-set': 'rolling',
  sft: 'stateful',
  'time-sync': 'independent',
  waku: 'stateful',
  wireguard: 'independent',
  'wireguard-keys': 'independent',
};

const FOLDERS = Object.keys(EXPECTED);
const CLUSTERS = FOLDERS.filter((folder) => EXPECTED[folder] !== 'independent');
const TIMEOUT_MS = 180_000;

const bed = new Bed();
let roles: Record<string, RoleDocument>;
/** The services that were started, restarted or stopped, as `ROLE@HOST`. */
let disturbed: string[] = [];
let unhealthyHost: string | undefined;

async function site(version: number, hosts = ['a', 'b', 'c']) {
  const content = await bundleCall(join(import.meta.dirname, 'stand-ins.ts'), 'standInSite', { roles, hosts, version });
  return bed.controller.services.blobs.put(content);
}

async function run(request: Partial<Input<'runs.start'>>) {
  disturbed = [];
  const id = await bed.controller.apply(await bed.controller.plan(request));
  return { id, outcome: all(await bed.controller.finished(id), 'finished')[0]?.outcome };
}

const rollBack = (id: RunId) => run({ intent: { is: 'undo', run: id } });
const disturbedRoles = () => [...new Set(disturbed.map((id) => id.split('@')[0]))].sort();

beforeAll(() => bed.make(), TIMEOUT_MS);
afterAll(() => bed.dispose());
afterEach(() => bed.end());
beforeEach(async () => {
  await bed.begin({ pace: { ...PACE, patience: { othersMs: 50, lastMs: 50 } } });
  const { services, runs } = bed.controller;
  const bundle = await services.blobs.put(await bundleFile(join(import.meta.dirname, 'real-roles.ts')));
  const real = await runs.planning.evaluatorOf(bundle).ask({ call: 'site' });
  roles = Object.fromEntries(
    real.uses.map(({ use, role }) => [use, real.roles.find(({ name }) => name === role) as RoleDocument]),
  );
  unhealthyHost = undefined;
  for (const { host, behaviour } of bed.agents.values()) {
    behaviour.answer = ({ ask }) =>
      ask === 'file' && host === unhealthyHost
        ? { is: 'absent', reason: 'down' }
        : { is: 'value', value: { content: '' } };
    behaviour.changed = ({ kind, key }) => void (kind === 'service' && disturbed.push(`${key}@${host}`));
  }
}, TIMEOUT_MS);

test('every directory in roles/ has an entry here', () => {
  // wireguard adds a second use.
  const folders = [...readdirSync(join(import.meta.dirname, '../../roles')), 'wireguard-keys'].sort();
  expect([FOLDERS, Object.keys(roles).sort()]).toEqual([folders, folders]);
});

test(
  'a change followed by a rollback ends with the old state',
  async () => {
    await run({ bundle: await site(1) });
    const before = await appliedOf(bed.controller.database, 'stand-ins');
    const { id } = await run({ bundle: await site(2) });

    expect((await rollBack(id)).outcome).toBe('changed');

    expect(disturbedRoles()).toEqual(FOLDERS);
    expect(await appliedOf(bed.controller.database, 'stand-ins')).toEqual(before);
    expect((await run({ bundle: await site(1) })).outcome).toBe('ok');
  },
  TIMEOUT_MS,
);

test(
  'with one member offline or unhealthy, no other member of a cluster is stopped',
  async () => {
    await run({ bundle: await site(1) });
    const bundle = await site(2);
    const stoppedClusters = () => disturbedRoles().filter((role) => CLUSTERS.includes(role ?? ''));

    unhealthyHost = 'c';
    await run({ bundle, limit: 'a,b' });
    expect(disturbedRoles()).toEqual(FOLDERS.filter((folder) => !CLUSTERS.includes(folder)));

    bed.controller.hub.unlink('c' as HostName);
    for (const limit of ['a,b', null]) {
      expect((await run({ bundle, limit })).outcome).not.toBe('changed');
      expect(stoppedClusters()).toEqual([]);
    }
  },
  TIMEOUT_MS,
);

test(
  'the rollback of a new member is refused for exactly the stateful roles',
  async () => {
    await run({ bundle: await site(1) });
    const bundle = await site(1, ['a', 'b', 'c', 'd']);
    const results: Record<string, string> = {};
    for (const folder of CLUSTERS) {
      const { id } = await run({ bundle, tags: [folder as Tag] });
      results[folder] = await rollBack(id).then(
        () => (bed.agent('d').has(`service:${folder}`) ? 'still there' : 'rolling'),
        (error: Error) => (error.message.includes(`it added d to ${folder}`) ? 'stateful' : error.message),
      );
    }
    expect(results).toEqual(Object.fromEntries(CLUSTERS.map((folder) => [folder, EXPECTED[folder]])));
  },
  TIMEOUT_MS,
);
