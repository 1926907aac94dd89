import { mariadb, psql } from './databases.ts';
import { rollback, type Subject } from './row.ts';

const RESTART = 'systemctl restart postgresql@17-main';
const STOP = 'systemctl stop postgresql@17-main';
const generate = (language: string): string => `localedef -i ${language} -f UTF-8 ${language}.UTF-8; ${RESTART}`;
const collation = (name: string): string =>
  psql('postgres', `select datcollate from pg_database where datname = '${name}'`);

const POSTGRES_KINDS: Subject = {
  name: 'postgres-kinds',
  packages: ['postgresql', 'locales'],
  prepare: `systemctl start postgresql@17-main; ${psql('postgres', 'create role clerk')}`,
  rows: [
    {
      advice: 'generate a locale',
      site: "sdk.postgresDatabase('books', { owner: 'postgres', encoding: 'UTF8', locale: 'nl_NL.UTF-8' })",
      says: 'generate that locale on its host, and then restart PostgreSQL',
      follow: generate('nl_NL'),
      probe: collation('books'),
      expected: 'nl_NL.UTF-8',
    },
    {
      advice: 'restore a dropped database before a rollback',
      applied: "sdk.postgresDatabase('notes', { owner: 'postgres' })",
      site: "sdk.postgresDatabase('notes', { owner: 'clerk' })",
      command: rollback,
      provoke: `runuser -u postgres -- pg_dump --create notes >/srv/notes.sql; ${psql('postgres', 'drop database notes')}`,
      says: 'was dropped. Restore it from a backup',
      follow: `${psql('postgres')} </srv/notes.sql`,
      probe: psql('postgres', "select datdba::regrole from pg_database where datname = 'notes'"),
      expected: 'postgres',
    },
  ],
};

const DATA = '/var/lib/postgresql/17/main';
const ADDRESS = '10.79.0.1';

const POSTGRESQL: Subject = {
  name: 'postgresql',
  role: 'postgresql',
  rows: [
    {
      advice: 'promote a standby',
      provoke: `install -o postgres /dev/null ${DATA}/standby.signal; ${RESTART}`,
      site: {},
      says: 'or promote this one',
      follow: psql('postgres', 'select pg_promote()'),
      probe: psql('books', 'select pg_is_in_recovery()'),
      expected: 'f',
    },
    {
      advice: 'generate the locale of a database',
      site: { databases: { shop: { locale: 'fi_FI.UTF-8' } } },
      says: 'Then restart PostgreSQL if it is running',
      follow: generate('fi_FI'),
      probe: collation('shop'),
      expected: 'fi_FI.UTF-8',
    },
    {
      advice: 'give the host the address to listen on',
      site: { settings: { listen_addresses: `127.0.0.1,${ADDRESS}` } },
      says: 'give the host that address and restart',
      follow: `ip address add ${ADDRESS}/32 dev lo; ${RESTART}`,
      probe: `pg_isready -h ${ADDRESS}`,
      expected: `${ADDRESS}:5432 - accepting connections`,
    },
    {
      advice: 'put the previous data back after an unfinished restore',
      // A restore that fails during its recovery has already had the start guard record the new data.
      provoke: `${STOP}; cp -a ${DATA} /srv/previous; touch ${DATA}.restoring
        rolecall-guard-postgresql reset; ${RESTART}; rolecall-guard-postgresql record`,
      site: {},
      says: 'or stop the server, put the previous data back',
      follow: `${STOP}; mv ${DATA} /srv/unfinished; mv /srv/previous ${DATA}; rm ${DATA}.restoring; ADVISED`,
      probe: collation('shop'),
      expected: 'fi_FI.UTF-8',
    },
  ],
};

const MYSQL_KINDS: Subject = {
  name: 'mysql-kinds',
  packages: ['mariadb-server'],
  prepare: 'systemctl start mariadb',
  rows: [
    {
      advice: "remove verbose from the client's options",
      provoke: "printf '[mysql]\\nverbose\\n' >/etc/mysql/conf.d/verbose.cnf",
      site: "sdk.mysqlDatabase('books')",
      says: 'Remove `verbose` from its option file',
      follow: 'rm /etc/mysql/conf.d/verbose.cnf',
      probe: mariadb('create table books.orders as select 7 as id; select id from books.orders'),
      expected: '7',
    },
  ],
};

const MARIADB: Subject = {
  name: 'mariadb',
  role: 'mariadb',
  cached: ['mariadb-backup', 'zstd'],
  rows: [
    {
      advice: 'move the redo log into the data directory',
      provoke: `ln -s $(${mariadb('select @@datadir')}) /srv/datadir; systemctl stop mariadb
        install -d -o mysql /srv/redo; mv /srv/datadir/ib_logfile0 /srv/redo
        printf '[mysqld]\\ninnodb_log_group_home_dir = /srv/redo\\n' >/etc/mysql/conf.d/redo.cnf; systemctl start mariadb`,
      site: { backups: {} },
      says: 'stop the server, move the files there, and remove the options',
      follow: 'systemctl stop mariadb; mv /srv/redo/* /srv/datadir/; rm /etc/mysql/conf.d/redo.cnf',
      probe: mariadb('select @@innodb_log_group_home_dir, id from books.orders'),
      expected: './ 7',
    },
  ],
};

const REDIS: Subject = {
  name: 'redis',
  role: 'redis',
  packages: ['redis-server'],
  cached: ['redis-sentinel'],
  rows: [
    {
      advice: 'make a replica the primary',
      provoke: `systemctl start redis-server; redis-cli set order 7; systemctl stop redis-server
        echo 'replicaof 127.0.0.2 6390' >>/etc/redis/redis.conf; systemctl start redis-server`,
      site: "{ password: secret('redis', { generate: 32 }), metrics: false }",
      says: '(redis-cli replicaof no one)',
      follow: 'redis-cli replicaof no one',
      probe: `systemctl restart redis-server; ask='/usr/local/lib/rolecall/redis-member ask server'
        $ask role | head -n 1; $ask get order`,
      expected: 'master 7',
    },
  ],
};

/** Each role takes over the server that the kinds before it have used. */
export const SERVERS: readonly Subject[] = [POSTGRES_KINDS, POSTGRESQL, MYSQL_KINDS, MARIADB, REDIS];
