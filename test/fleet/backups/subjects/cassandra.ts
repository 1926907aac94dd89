import { randomBytes } from 'node:crypto';
import { artifact } from '../../../artifacts/artifact.ts';
import { CONSISTENCY, type CqlConnection, cqlConnection } from '../../harness/cassandra/cql-connection.ts';
import { SMALL, VERSIONS } from '../../harness/cassandra/fleet.ts';
import { addArtifacts, succeed } from '../../harness/commands.ts';
import { type Fleet, out } from '../../harness/fleet.ts';
import { sentBytes } from '../../harness/sent-bytes.ts';
import type { BackupSubject } from '../subject.ts';

const LOGIN = { user: 'admin', password: 'password-of-the-backup-tests' };
const JAVA = 'openjdk-17-jre-headless';
const ROWS = 200;
/** With one replica, a member that restores another one's part loses rows. */
const TABLES = ['single.records', 'app.records'];

export const connect = (fleet: Fleet, [host = '']: readonly string[]): Promise<CqlConnection> =>
  cqlConnection(fleet.host(host).address, LOGIN, 60_000);

async function insert(connection: CqlConnection, table: string, key: string): Promise<void> {
  const value = randomBytes(20_000).toString('base64');
  await connection.query(`INSERT INTO ${table} (key, value) VALUES (?, ?)`, [key, value], CONSISTENCY.all);
}

export const subject: BackupSubject = {
  use: 'cassandra',
  size: 2,
  packages: [JAVA],
  async prepare(fleet, hosts) {
    await addArtifacts(fleet, (await artifact('cassandra-5.0')).path);
    await succeed(fleet, ['secrets', 'set', 'cassandra/admin'], { input: LOGIN.password });
    // A recipe applies only its own role, so hosts need their Java beforehand.
    const script = `apt-get install -qy --no-install-recommends ${JAVA} && ln -sfn /usr/lib/jvm/java-17-openjdk-* /opt/java-17`;
    for (const host of hosts) await out(fleet.host(host), 'sh', '-c', script);
  },
  site: async (_, hosts) => ({
    imports: ["import { cassandra } from '@rolecall/cassandra';"],
    use: `cassandra.on(${JSON.stringify(hosts)}, {
      release: { version: '${VERSIONS['5.0']}', sha256: '${(await artifact('cassandra-5.0')).sha256}' },
      java: { home: '/opt/java-17', version: 17 },
      password: secret('cassandra/admin'),
      keyspaces: { single: { replication: 1 }, app: { replication: ${Math.min(2, hosts.length)} } },
      ${SMALL}
    });`,
  }),
  async fill(fleet, hosts) {
    using connection = await connect(fleet, hosts);
    for (const table of TABLES) {
      await connection.query(`CREATE TABLE ${table} (key text PRIMARY KEY, value text)`, [], CONSISTENCY.all);
      for (let key = 0; key < ROWS; key++) await insert(connection, table, `${key}`);
    }
    await connection.query('CREATE ROLE reader', [], CONSISTENCY.all);
  },
  async change(fleet, hosts) {
    using connection = await connect(fleet, hosts);
    for (const table of TABLES) {
      await connection.query(`DELETE FROM ${table} WHERE key IN ('1', '2')`, [], CONSISTENCY.all);
      await insert(connection, table, 'new');
    }
  },
  async count(fleet, hosts) {
    using connection = await connect(fleet, hosts);
    const count = async (query: string) => (await connection.query(query, [], CONSISTENCY.one)).length;
    return {
      single: await count('SELECT key FROM single.records'),
      app: await count('SELECT key FROM app.records'),
      roles: await count("SELECT role FROM system_auth.roles WHERE role = 'reader'"),
    };
  },
  // restic compresses the data to three quarters. If both members downloaded both parts, the share would be 1.5.
  async watchRestore(fleet, bytes) {
    const before = await sentBytes(fleet.host('store'));
    return async () => {
      const share = ((await sentBytes(fleet.host('store'))) - before) / bytes;
      if (!(share > 0.7 && share < 1.2)) throw new Error(`the restore downloaded ${share} times the backup's size`);
    };
  },
  filled: { single: ROWS, app: ROWS, roles: 1 },
  // Users and permissions add twelve partitions.
  drilled: /restore verified: 412 partitions with 418 rows/,
};
