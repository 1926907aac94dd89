import { type Fleet, out } from '../../harness/fleet.ts';
import type { BackupSubject } from '../subject.ts';

export const sql = async (fleet: Fleet, host: string, query: string, connection = 'shop'): Promise<string> =>
  (await out(fleet.host(host), 'runuser', '-u', 'postgres', '--', 'psql', '-Atqd', connection, '-c', query)).trim();

const FILL = 'create table orders as select generate_series(1, 1000) id';
const CHANGE = 'delete from orders where id <= 10; insert into orders values (5000)';

export const orders = (
  connection: string,
): Pick<BackupSubject, 'fill' | 'change' | 'count' | 'filled' | 'drilled'> => ({
  fill: async (fleet, [host = '']) => void (await sql(fleet, host, FILL, connection)),
  change: async (fleet, [host = '']) => void (await sql(fleet, host, CHANGE, connection)),
  count: async (fleet, [host = '']) =>
    (await sql(fleet, host, 'select count(*), sum(id) from orders', connection)).split('|').map(Number),
  filled: [1000, 500_500],
  drilled: /restore verified: 1000 rows in 1 tables/,
});

export const subject: BackupSubject = {
  use: 'postgresql',
  size: 1,
  packages: ['postgresql', 'pgbackrest'],
  site: async (_, hosts) => ({
    imports: ["import { postgresql } from '@rolecall/postgresql';"],
    use: `postgresql.on(${JSON.stringify(hosts)}, { tune: false, databases: { shop: {} } });`,
  }),
  ...orders('shop'),
};
