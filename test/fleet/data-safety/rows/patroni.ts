import { artifact } from '../../../artifacts/artifact.ts';
import { addSharedDirectory } from '../../../lab/host/shared.ts';
import { siteText } from '../../faults/subject.ts';
import { addArtifacts } from '../../harness/commands.ts';
import { enrol, out, until } from '../../harness/fleet.ts';
import { listBackups, postgresItems, sql } from '../postgres-items.ts';
import type { Row, Server } from '../row.ts';

const OTHER_HOSTS = ['h2', 'h3', 'kv-1'];
const REPOSITORY = '/mnt/shared/repository';
const cachedPackages = ['postgresql', 'patroni', 'python3-etcd', 'pgbackrest'];
const items = postgresItems('patroni');

/** Only the primary takes backups. The cluster is asynchronous, so that any replica can be the candidate. */
async function promote(server: Server): Promise<void> {
  const isPrimary = async () => (await sql(server, 'select pg_is_in_recovery()')) === 'f';
  if (await isPrimary()) return;
  await out(server.host, 'patronictl', '-c', '/etc/patroni/config.yml', 'switchover', '--force', '--candidate', 'h1');
  if (!(await isPrimary())) throw new Error('h1 is not the primary yet');
}

export const row: Row = {
  unit: 'patroni.service',
  volume: '/var/lib/postgresql/patroni',
  cachedPackages,
  async prepare(fleet) {
    addSharedDirectory(fleet.lab.number, '/mnt/shared');
    await fleet.host('h1').stop();
    await fleet.host('h1').start();
    await out(fleet.host('h1'), 'chmod', '755', '/mnt/shared');
    await fleet.lab.addHosts(OTHER_HOSTS, { cachedPackages });
    await Promise.all(OTHER_HOSTS.map((name) => enrol(fleet.controller, fleet.host(name))));
    await until('h1 is connected', async () => (await fleet.cli(['run', 'h1', '--', 'true'])).exitCode === 0);
    await addArtifacts(fleet, (await artifact('etcd')).path);
  },
  site: async () =>
    siteText(
      ['h1', ...OTHER_HOSTS],
      "import { etcd } from '@rolecall/etcd';\nimport { patroni } from '@rolecall/postgresql';",
      `const store = etcd.on('kv-1', { release: { version: '3.6.16', sha256: '${(await artifact('etcd')).sha256}' } });
      const backups = { path: '${REPOSITORY}', keep: 1 };
      patroni.on(members.slice(0, 3), { version: 15, etcd: store.cluster, tune: false, synchronous: false, backups });`,
    ),
  write: (server, first, last) => promote(server).then(() => items.write(server, first, last)),
  count: (server) => promote(server).then(() => items.count(server)),
  restore: items.restore,
  scheduledBackups: {
    unit: 'patroni-backup-full.service',
    // The members share the repository, so h1's disk for backups stays empty.
    directory: '/var/lib/pgbackrest',
    keep: 1,
    list: (server) => listBackups(server, `${REPOSITORY}/backup/patroni`),
  },
};
