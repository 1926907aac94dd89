import { type Fleet, out } from '../../harness/fleet.ts';
import type { BackupSubject } from '../subject.ts';

const sql = (fleet: Fleet, [first = '']: readonly string[], query: string): Promise<string> =>
  out(fleet.host(first), 'mariadb', '-BN', '-e', query, 'shop');

export const subject: BackupSubject = {
  use: 'mariadb',
  size: 1,
  packages: ['mariadb-server', 'mariadb-backup', 'zstd'],
  site: async (_, hosts) => ({
    imports: ["import { mariadb } from '@rolecall/mariadb';"],
    use: `mariadb.on(${JSON.stringify(hosts)}, { databases: { shop: {} }, tune: false, backups: { keep: 2 } });`,
  }),
  async fill(fleet, hosts) {
    await sql(fleet, hosts, 'CREATE TABLE items (id int PRIMARY KEY); INSERT INTO items SELECT seq FROM seq_1_to_1000');
  },
  async change(fleet, hosts) {
    await sql(fleet, hosts, 'DELETE FROM items WHERE id < 3; INSERT INTO items VALUES (2000)');
  },
  async count(fleet, hosts) {
    const [rows, sum] = (await sql(fleet, hosts, 'SELECT COUNT(*), SUM(id) FROM items')).split('\t').map(Number);
    return { rows, sum };
  },
  filled: { rows: 1000, sum: 500_500 },
  drilled: /restore verified: 1000 rows in 1 tables(?!,)/,
};
