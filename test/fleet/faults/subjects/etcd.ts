import { artifact } from '../../../artifacts/artifact.ts';
import { addArtifacts } from '../../harness/commands.ts';
import { etcdClient } from '../../harness/etcd/client.ts';
import { etcdctlOn } from '../../harness/etcd/fleet.ts';
import { out } from '../../harness/fleet.ts';
import { runChoosingVersion } from '../operator.ts';
import { type Cluster, type Subject, siteText } from '../subject.ts';

const GUARD_ADVICE = /controller replace (etcd@\S+) \(or, during an unfinished recipe, on (\S+): (\S+) rejoin\)/g;

/** Does what `doctor` says about each member that stays down. */
async function followDoctor(cluster: Cluster): Promise<void> {
  const { fleet, shape } = cluster;
  const { stdout } = await fleet.cli(['doctor']);
  for (const [, member = '', host = '', program = ''] of stdout.matchAll(GUARD_ADVICE)) {
    const { exitCode, stderr } = await runChoosingVersion(cluster, ['replace', member, '-y'], { timeoutMs: 600_000 });
    if (stderr.includes('is unfinished')) await fleet.host(host).exec([program, 'rejoin'], { timeoutMs: 600_000 });
    else if (exitCode !== 0 && shape.members.includes(host)) throw new Error(`replace ${member} failed:\n${stderr}`);
  }
}

export const subject: Subject = {
  use: 'etcd',
  procedures: ['grow', 'shrink', 'replace', 'move', 'upgrade', 'setting', 'rollback', 'restore'],
  trials: 12,
  sizes: [3, 5],
  unit: 'etcd.service',
  dataDisk: '/var/lib/etcd',
  prepare: async (fleet) => addArtifacts(fleet, (await artifact('etcd')).path),
  async site({ members, isChanged, isUpgraded }) {
    // Tests have one build of etcd 3.6, so the upgrade installs it again under the next version number.
    const release = { version: isUpgraded ? '3.6.17' : '3.6.16', sha256: (await artifact('etcd')).sha256 };
    const params = JSON.stringify({ release, quota: isChanged ? '1GiB' : '2GiB' });
    return siteText(members, "import { etcd } from '@rolecall/etcd';", `etcd.on(members, ${params});`);
  },
  commands: { restore: ({ site }) => ['restore', 'etcd', '--from', 'etcd.db', '--site', site] },
  connect: (cluster) => etcdClient(cluster.fleet, () => cluster.hosts.map(({ name }) => name)),
  async health({ fleet, shape: { members } }) {
    const host = fleet.host(members[0] ?? '');
    await out(host, ...etcdctlOn('endpoint', 'health', '--cluster'));
    const list = await out(host, ...etcdctlOn('member', 'list'));
    const names = list
      .trim()
      .split('\n')
      .map((line) => /^\w+, started, (\S+), .*, false$/.exec(line)?.[1]);
    return names.sort().join() === members.toSorted().join() || list;
  },
  advice: [{ when: /controller doctor|etcd-member rejoin/, follow: followDoctor }],
};
