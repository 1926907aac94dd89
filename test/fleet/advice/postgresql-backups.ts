import { psql } from './databases.ts';
import type { Subject } from './row.ts';

const DATA = '/var/lib/postgresql/17/main';
const UNIT = 'postgresql@17-main';
const SITE = { version: 17, backups: { keep: 1 } };
const backUp = () => ['backup', 'postgresql', '-y'];
const restore = () => ['restore', 'postgresql', '-y'];
const ARCHIVE =
  'runuser -u postgres -- pgbackrest --config=/etc/pgbackrest/rolecall-postgresql.conf --stanza=postgresql check';
const addSales = (source: string, count: number): string =>
  psql('postgres', `insert into sales select ${source} from generate_series(1, ${count})`);
const [BEFORE, RESTORED, PUT_BACK] = ['1', '2', '3'];
const SALES = psql('postgres', 'select count(*) from sales group by source order by source');

export const POSTGRESQL_BACKUPS: Subject = {
  name: 'postgresql',
  role: 'postgresql',
  cached: ['postgresql', 'pgbackrest'],
  rows: [
    {
      advice: 'release a held backup',
      site: SITE,
      command: backUp,
      provoke: async ({ run, controller }) => {
        await run(psql('postgres', 'create table orders as select generate_series(1, 100000) as id', 'analyze'));
        await controller(...backUp());
        await run(psql('postgres', 'delete from orders where id > 1', 'vacuum analyze'));
      },
      says: 'is kept beyond its retention',
      warnsIn: 'apply',
      probe: "ls /var/lib/pgbackrest/backup/postgresql | grep -c 'F$'",
      expected: '1',
    },
    {
      advice: 'move the data from before the last restore away',
      site: SITE,
      command: restore,
      provoke: async ({ run, controller }) => {
        await run(`${psql('postgres', 'create table sales (source int)')}; ${addSales(BEFORE, 100)}`);
        await controller(...restore());
        await run(`${addSales(RESTORED, 20)}; ${ARCHIVE}; systemctl stop ${UNIT}; sleep 1
          mv ${DATA} /srv/restored; mv ${DATA}.before-restore-* ${DATA}; rm -f ${DATA}.restoring ${DATA}.replaced ${DATA}.recovered
          rolecall-guard-postgresql reset; systemctl start ${UNIT}; ${addSales(PUT_BACK, 3)}; ${ARCHIVE}
          test "$(${SALES} | xargs)" = '100 3'`);
      },
      says: `or stop ${UNIT} and move ${DATA} away`,
      follow: async ({ run, controller }) => {
        await run(`systemctl stop ${UNIT}; mv ${DATA} /srv/put-back`);
        expect(await controller(...restore())).toContain('its changes are not restored');
      },
      probe: SALES,
      expected: '100 20',
    },
  ],
};
