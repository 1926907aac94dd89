import { siteText } from '../../faults/subject.ts';
import { out } from '../../harness/fleet.ts';
import type { Row, Server } from '../row.ts';

const sql = ({ host }: Server, query: string): Promise<string> => out(host, 'mariadb', '-BN', '-e', query, 'shop');
const CREATE = 'CREATE TABLE IF NOT EXISTS items (id int PRIMARY KEY)';

export const row: Row = {
  unit: 'mariadb.service',
  volume: '/var/lib/mysql',
  cachedPackages: ['mariadb-server', 'mariadb-backup', 'zstd'],
  site: () =>
    siteText(
      ['h1'],
      "import { mariadb } from '@rolecall/mariadb';",
      'mariadb.on(members, { databases: { shop: {} }, tune: false, backups: { keep: 2 } });',
    ),
  write: (server, first, last) =>
    sql(server, `${CREATE}; INSERT IGNORE INTO items SELECT seq FROM seq_${first}_to_${last}`),
  count: async (server) => Number(await sql(server, `${CREATE}; SELECT COUNT(*) FROM items`)),
  scheduledBackups: { unit: 'mariadb-backup.service', directory: '/var/backups/mariadb', keep: 2 },
  backup: ({ controller }) => controller('backup', 'mariadb', '-y'),
  async restore(server) {
    await sql(server, 'DELETE FROM items');
    const output = await server.controller('restore', 'mariadb', '--from', 'mariadb.xb.zst', '-y');
    expect(output).toMatch(/restore verified: 100 rows in 1 tables(?!,)/);
  },
};
