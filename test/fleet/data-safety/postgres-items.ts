import { out } from '../harness/fleet.ts';
import type { Row, Server } from './row.ts';

export const sql = async ({ host }: Server, query: string): Promise<string> =>
  (await out(host, 'runuser', '-u', 'postgres', '--', 'psql', '-Atqc', query)).trim();

/** Returns the labels of the backups in a stanza's directory. */
export const listBackups = async ({ host }: Server, directory: string): Promise<readonly string[]> =>
  (await out(host, 'ls', directory)).split('\n').filter((name) => /^\d{8}-/.test(name));

/** The operations that the rows of PostgreSQL and Patroni share. */
export const postgresItems = (use: string): Required<Pick<Row, 'write' | 'count' | 'restore'>> => ({
  write: (server, first, last) =>
    sql(
      server,
      `create table if not exists items (id int primary key);
      insert into items select generate_series(${first}, ${last}) on conflict do nothing`,
    ),
  count: async (server) => Number(await sql(server, 'select count(*) from items')),
  async restore(server) {
    const time = await sql(server, `select to_char(now() at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"')`);
    await sql(server, 'delete from items');
    const output = await server.controller('restore', use, '--site', server.site, '--with', `time=${time}`, '-y');
    expect(output).toContain('restore verified: 100 rows');
  },
});
