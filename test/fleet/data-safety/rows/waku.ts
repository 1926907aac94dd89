import { artifact } from '../../../artifacts/artifact.ts';
import { siteText } from '../../faults/subject.ts';
import { addArtifacts } from '../../harness/commands.ts';
import { out } from '../../harness/fleet.ts';
import { install } from '../../harness/install.ts';
import { BLOCKED_NTP_HOSTS } from '../../harness/waku-fleet.ts';
import type { Row, Server } from '../row.ts';

/** A node without peers neither publishes nor answers store queries, so the items go straight into its database. */
async function sql({ host }: Server, statement: string): Promise<string> {
  await out(host, 'curl', '-fsS', '--max-time', '10', 'http://127.0.0.1:8645/debug/v1/info');
  return out(host, 'runuser', '-u', 'waku', '--', 'sqlite3', '/var/lib/waku/messages/store.db', statement);
}

export const row: Row = {
  unit: 'waku.service',
  volume: '/var/lib/waku',
  cachedPackages: ['sqlite3'],
  prepare: async (fleet) => addArtifacts(fleet, (await artifact('waku')).path),
  async prepareHost(fleet, host) {
    await out(fleet.host(host), 'sh', '-c', 'printf %s "$1" >>/etc/hosts', 'sh', BLOCKED_NTP_HOSTS);
    await install(fleet.host(host), ['sqlite3']);
  },
  async site() {
    const params = { release: { version: '0.10.1', sha256: (await artifact('waku')).sha256 }, cluster: 16, store: {} };
    return siteText(['h1'], "import { waku } from '@rolecall/waku';", `waku.on(members, ${JSON.stringify(params)});`);
  },
  write: (server, first, last) =>
    sql(
      server,
      `CREATE TABLE IF NOT EXISTS item (id PRIMARY KEY); REPLACE INTO item SELECT value FROM generate_series(${first}, ${last})`,
    ),
  count: async (server) => Number(await sql(server, 'SELECT count(*) FROM item')),
};
