import type { Subject } from './row.ts';

const AS_POSTGRES = 'runuser -u postgres --';
export const psql = (database: string, ...statements: readonly string[]): string =>
  `${AS_POSTGRES} psql -Atq -v ON_ERROR_STOP=1 ${database} ${statements.map((sql) => `-c "${sql}"`).join(' ')}`;
const PG_HBA = '/etc/postgresql/17/main/pg_hba.conf';
const SHOP = "databases: { shop: { password: secret('shop', { generate: 32 }), clients: ['127.0.0.1'] } }";

const POSTGRES_KINDS: Subject = {
  name: 'postgres-kinds',
  packages: ['postgresql'],
  prepare: `systemctl start postgresql@17-main
    ${psql('postgres', 'create role clerk', "create database books encoding 'UTF8' locale 'C' template template0")}
    ${psql('books', 'create table orders as select 7 as id')}`,
  rows: [
    {
      advice: 'hand over a database and its tables',
      site: "sdk.postgresDatabase('books', { owner: 'clerk', changeOwner: false })",
      says: 'hand over the database and its tables with psql',
      follow: psql('books', 'alter database books owner to clerk', 'alter table orders owner to clerk'),
      probe: psql('books', 'set role clerk', 'table orders'),
      expected: '7',
    },
    {
      advice: 'move the data into a database with the new encoding',
      site: "sdk.postgresDatabase('books', { encoding: 'LATIN1' })",
      says: 'move the data into a new database with pg_dump',
      follow: `${psql('postgres', 'alter database books rename to old', "create database books encoding 'LATIN1' locale 'C' template template0")}
        ${AS_POSTGRES} pg_dump old | ${psql('books')}`,
      probe: psql('books', 'show server_encoding', 'table orders'),
      expected: 'LATIN1 7',
    },
  ],
};

const POSTGRESQL: Subject = {
  name: 'postgresql',
  role: 'postgresql',
  cached: ['pgbackrest'],
  rows: [
    {
      advice: 'move a line that rejects the clients below their rules',
      provoke: `sed -i '1i host all all 127.0.0.0/8 reject' ${PG_HBA}`,
      site: `{ ${SHOP} }`,
      says: 'move that line below the block of Rolecall',
      follow: `sed -i '1{h;d};$G' ${PG_HBA}; ADVISED`,
      probe: "psql -w -h 127.0.0.1 -U shop shop 2>&1 | grep -oE 'no password supplied|rejects connection' | uniq",
      expected: 'no password supplied',
    },
    {
      advice: 'remove an archive command that was set by hand',
      provoke: psql('postgres', "alter system set archive_command = 'cp %p /srv'"),
      site: `{ ${SHOP}, backups: {} }`,
      says: 'Remove its archive_command',
      follow: psql('postgres', 'alter system reset archive_command'),
      probe: psql('books', 'table orders', 'select archived_count > 0 from pg_stat_archiver'),
      expected: '7 t',
    },
  ],
};

export const mariadb = (sql: string): string => `mariadb -N -e "${sql}"`;
const account = (from: string): string => `sdk.mysqlUser('clerk', { from: '${from}', socket: true, remove: 'always' })`;

const MYSQL_KINDS: Subject = {
  name: 'mysql-kinds',
  packages: ['mariadb-server'],
  prepare: `systemctl start mariadb
    ${mariadb('create database books; create table books.orders as select 7 as id; create user reader@localhost')}`,
  rows: [
    {
      advice: 'revoke the privileges on single columns',
      provoke: mariadb('grant select (id) on books.orders to reader@localhost'),
      site: "sdk.mysqlGrant('reader', { database: 'books', table: 'orders', privileges: ['SELECT'] })",
      says: 'Revoke them',
      follow: mariadb('revoke select (id) on books.orders from reader@localhost'),
      probe: "mariadb -N -u reader -e 'select * from books.orders'",
      expected: '7',
    },
    {
      advice: 'give the objects of a removed account another definer',
      applied: `${account('127.0.0.1')}, ${account('127.0.0.%')}`,
      provoke: mariadb("create definer = clerk@'127.0.0.1' view books.latest as select id from books.orders"),
      site: account('127.0.0.%'),
      says: 'recreate its objects with another DEFINER',
      follow: mariadb('create or replace view books.latest as select id from books.orders'),
      probe: mariadb("select * from books.latest; select host from mysql.user where user = 'clerk' order by 1"),
      expected: '7 127.0.0.% removed:127.0.0.1',
    },
  ],
};

const OVERRIDE = '/etc/systemd/system/mariadb.service.d/port.conf';
const moveRedoLog = (to: string): string =>
  `from=$(find /var/lib/m* /srv/redo* -name ib_logfile0 2>/dev/null || :); systemctl stop mariadb
  install -d -o mysql -g mysql ${to}; mv $from ${to}`;

const MARIADB: Subject = {
  name: 'mariadb',
  role: 'mariadb',
  cached: ['mariadb-backup', 'zstd'],
  rows: [
    {
      advice: 'move an option from the unit to /etc/mysql',
      provoke: `mkdir -p $(dirname ${OVERRIDE}); printf '[Service]\\nEnvironment=MYSQLD_OPTS=--port=3307\\n' >${OVERRIDE}
        systemctl daemon-reload; systemctl restart mariadb`,
      site: {},
      says: 'Move that to /etc/mysql',
      follow: `rm ${OVERRIDE}; printf '[mysqld]\\nport = 3307\\n' >/etc/mysql/conf.d/port.cnf`,
      probe: mariadb('select @@port, id from books.orders'),
      expected: '3307 7',
    },
    {
      advice: 'give the tables lowercase names',
      provoke: mariadb('create table books.Legacy as select 8 as id'),
      site: { settings: { lower_case_table_names: 1 } },
      says: 'Give all databases and tables lowercase names first',
      follow: mariadb('rename table books.Legacy to books.legacy'),
      probe: mariadb('select id from books.Legacy'),
      expected: '8',
    },
    ...['/srv/redo-1', '/srv/redo-2'].map((path) => ({
      advice: `move the redo log to ${path}`,
      site: { settings: { lower_case_table_names: 1, innodb_log_group_home_dir: path } },
      says: `stop the server and move them to ${path} first`,
      follow: moveRedoLog(path),
      probe: mariadb('select @@innodb_log_group_home_dir, id from books.orders'),
      expected: `${path} 7`,
    })),
  ],
};

const REDIS: Subject = {
  name: 'redis',
  role: 'redis',
  packages: ['redis-server'],
  cached: ['redis-sentinel', 'prometheus-redis-exporter'],
  rows: [
    {
      advice: 'stop a server that is to be taken over with TLS',
      provoke: 'systemctl start redis-server; redis-cli set order 7',
      site: "{ password: secret('redis', { generate: 32 }), tls: true, metrics: false }",
      says: 'run systemctl stop redis-server there and apply',
      follow: 'systemctl stop redis-server',
      probe: '/usr/local/lib/rolecall/redis-member ask server get order',
      expected: '7',
    },
  ],
};

/** Each role takes over the server that the kinds before it have used. */
export const DATABASES: readonly Subject[] = [POSTGRES_KINDS, POSTGRESQL, MYSQL_KINDS, MARIADB, REDIS];
