import { type Cluster, type Subject, siteText } from '../subject.ts';

const QUERY_MS = 30_000;

async function sql({ fleet }: Cluster, query: string): Promise<string> {
  const { exitCode, stdout, stderr } = await fleet
    .host('h1')
    .exec(['mariadb', '-BN', '-e', query, 'faults'], { timeoutMs: QUERY_MS });
  if (exitCode !== 0) throw new Error(`mariadb exited with ${exitCode}: ${stderr}`);
  return stdout.trim();
}

export const subject: Subject = {
  use: 'mariadb',
  procedures: ['setting', 'rollback', 'restore'],
  trials: 6,
  sizes: [1, 1],
  unit: 'mariadb.service',
  dataDisk: '/var/lib/mysql',
  cachedPackages: ['mariadb-server', 'mariadb-backup', 'zstd'],
  site: ({ members, isChanged }) =>
    siteText(
      members,
      "import { mariadb } from '@rolecall/mariadb';",
      `mariadb.on(members, { databases: { faults: {} }, tune: false, backups: {}, settings: { max_connections: ${isChanged ? 90 : 80} } });`,
    ),
  commands: { restore: ({ site }) => ['restore', 'mariadb', '--from', 'mariadb.xb.zst', '--site', site] },
  async connect(cluster) {
    await sql(cluster, 'CREATE TABLE IF NOT EXISTS pairs (name varchar(40) PRIMARY KEY, value text)');
    return {
      put: async (key, value) => void (await sql(cluster, `INSERT INTO pairs VALUES ('${key}', '${value}')`)),
      delete: async (key) => void (await sql(cluster, `DELETE FROM pairs WHERE name = '${key}'`)),
      get: async (key) => (await sql(cluster, `SELECT value FROM pairs WHERE name = '${key}'`)) || undefined,
    };
  },
  async health(cluster) {
    const result = await sql(cluster, 'CHECK TABLE pairs');
    return result.endsWith('status\tOK') || result;
  },
};
