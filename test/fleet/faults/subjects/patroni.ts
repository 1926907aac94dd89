import { artifact } from '../../../artifacts/artifact.ts';
import { addArtifacts } from '../../harness/commands.ts';
import { postgresStore, queryPrimary } from '../postgres-store.ts';
import { type Subject, siteText } from '../subject.ts';

const REPLICAS = `select count(*), count(*) filter (where sync_state = 'sync') from pg_stat_replication
  where state = 'streaming'`;

export const subject: Subject = {
  use: 'patroni',
  // Members leave and are replaced without recipes, and a restore cannot recreate a destroyed cluster.
  procedures: ['setting', 'rollback', 'grow'],
  trials: 6,
  sizes: [3, 4],
  unit: 'patroni.service',
  dataDisk: '/var/lib/postgresql',
  cachedPackages: ['postgresql', 'patroni', 'python3-etcd'],
  prepare: async (fleet) => addArtifacts(fleet, (await artifact('etcd')).path),
  // etcd shares the first three hosts, so a power cut or a partition also takes one of its members.
  site: async ({ members, isChanged }) =>
    siteText(
      members,
      "import { etcd } from '@rolecall/etcd';\nimport { patroni } from '@rolecall/postgresql';",
      `const store = etcd.on(members.slice(0, 3), { release: { version: '3.6.16', sha256: '${(await artifact('etcd')).sha256}' } });
      patroni.on(members, { version: 15, etcd: store.cluster, tune: false, settings: { shared_buffers: '${isChanged ? 48 : 32}MB' } });`,
    ),
  connect: postgresStore,
  async health({ fleet, shape: { members } }) {
    const answers = await Promise.allSettled(members.map((name) => queryPrimary(fleet.host(name), REPLICAS)));
    const primaries = answers.flatMap((answer) => (answer.status === 'fulfilled' ? [answer.value] : []));
    return (
      primaries.join() === `${members.length - 1}|1` || `streaming|synchronous replicas of each primary: [${primaries}]`
    );
  },
};
