import { addArtifacts } from '../harness/commands.ts';
import { psql } from './databases.ts';
import { ETCD_PARAMS, ETCD_RELEASE, ETCDCTL, installByHand } from './etcd.ts';
import { commandIn, on, type Row, type Subject } from './row.ts';

export const MEMBERS = ['h1', 'h2', 'h3'];
export const LOST = 'h4';
export const SPARE = 'h5';

const ETCD: Subject = {
  name: 'etcd',
  role: 'etcd',
  prepare: (_, fleet) => addArtifacts(fleet, ETCD_RELEASE.path),
  rows: [
    {
      advice: 'disable another etcd on a joining host',
      host: 'h2',
      applied: ETCD_PARAMS,
      provoke: ({ fleet }) => installByHand(fleet.host('h2')),
      site: on(['h1', 'h2', LOST], ETCD_PARAMS),
      says: 'not a member of this cluster: stop it with systemctl disable --now etcd',
      follow: 'systemctl disable --now etcd',
      probe: `${ETCDCTL} member list | cut -d , -f 3 | sort`,
      expected: 'h1 h2 h4',
    },
    {
      advice: 'take out the member of a lost host',
      provoke: ({ run, fleet }) => run(`${ETCDCTL} put order 7`).then(() => fleet.host(LOST).kill()),
      site: on(MEMBERS, ETCD_PARAMS),
      says: `If its host is lost, run "controller hosts revoke ${LOST}"`,
      follow: async ({ controller, run, message }) => {
        await controller('hosts', 'revoke', LOST);
        await run(commandIn(message.replace(/run ".*", and then/, 'run')));
      },
      probe: `${ETCDCTL} member list | cut -d , -f 2,3,6 | sort; ${ETCDCTL} get order`,
      expected: 'started, h1, false started, h2, false started, h3, false order 7',
    },
  ],
};

export const patroni = (more = '', members = MEMBERS) =>
  on(
    members,
    `{ ...{ version: 15, tune: false, etcd: { endpoints: [\`https://\${host('h1').address}:2379\`] } }, ${more} }`,
  );
const PATRONICTL = 'patronictl -c /etc/patroni/config.yml';
const DIRECTORY = '/var/lib/postgresql/patroni';
const DATA = `${DIRECTORY}/data`;
const STOP = 'systemctl stop patroni';
const START = `systemctl start patroni; timeout 300 sh -c 'until pg_isready -q; do sleep 1; done'`;
const STREAMS = {
  probe: psql('postgres', 'select status from pg_stat_wal_receiver', 'table orders'),
  expected: 'streaming 7',
};

const elsewhere = (row: Pick<Row, 'advice' | 'provoke' | 'says' | 'probe' | 'expected'>): Row => ({
  ...{ host: SPARE, site: patroni('', [...MEMBERS, SPARE]), follow: ':', corrected: patroni() },
  ...row,
});

const PATRONI: Subject = {
  name: 'patroni',
  role: 'patroni',
  module: '@rolecall/postgresql',
  packages: ['postgresql'],
  cached: ['patroni', 'python3-etcd'],
  rows: [
    {
      advice: "dump and drop Debian's cluster",
      provoke: `systemctl start postgresql@15-main; ${psql('postgres', 'create table orders as select 7 as id')}`,
      site: patroni(),
      says: 'Move its data with pg_dump, and remove it with pg_dropcluster',
      follow: 'runuser -u postgres -- pg_dump postgres >/srv/dump.sql; pg_dropcluster --stop 15 main',
      probe: `${psql('postgres')} </srv/dump.sql >/dev/null; ${psql('postgres', 'table orders')}`,
      expected: '7',
    },
    elsewhere({
      advice: 'omit a host with a hand-made Patroni',
      provoke: 'cp /bin/sleep /root/patroni; systemd-run --unit=by-hand /root/patroni infinity',
      says: 'Create the cluster on other hosts',
      probe: 'systemctl is-active by-hand',
      expected: 'active',
    }),
    elsewhere({
      advice: 'omit a member of another cluster',
      provoke: "mkdir /etc/patroni; echo 'scope: other' >/etc/patroni/config.yml",
      says: 'it has another Patroni cluster. Choose another host',
      probe: 'cat /etc/patroni/config.yml',
      expected: 'scope: other',
    }),
    {
      advice: 'set the version of the data',
      host: 'h3',
      site: patroni('version: 16'),
      says: 'its data is from PostgreSQL 15. Set `version` to that',
      follow: ':',
      corrected: patroni(),
      ...STREAMS,
    },
    {
      advice: 'resume a paused cluster',
      provoke: `${PATRONICTL} pause --wait`,
      site: patroni('patroni: { ttl: 40 }'),
      says: 'Patroni is paused',
      probe: `${PATRONICTL} show-config | grep -E '^(ttl|pause):'`,
      expected: 'ttl: 40',
    },
    {
      advice: 'move an old copy of the data away, and reset the guard',
      host: 'h3',
      provoke: `${STOP}; cp -a ${DIRECTORY} /srv/old; ${START}; rolecall-guard-patroni record
        ${STOP}; rm -r ${DIRECTORY}; mv /srv/old ${DIRECTORY}`,
      site: patroni('patroni: { ttl: 40 }'),
      says: `Or stop patroni, move ${DATA} away and reset the guard`,
      follow: `${STOP}; mv ${DATA} /srv/old; ADVISED`,
      ...STREAMS,
    },
    {
      advice: 'delete the list of volumes after the WAL has moved',
      host: 'h3',
      provoke: `${STOP}; mkdir /srv/wal; mount -t tmpfs wal /srv/wal; mv ${DATA}/pg_wal /srv/wal/; ln -s /srv/wal/pg_wal ${DATA}/
        ${START}; ${STOP}; cp -a /srv/wal/pg_wal /srv/; umount /srv/wal; mv /srv/pg_wal /srv/wal/`,
      site: patroni('patroni: { ttl: 40 }'),
      says: `or delete ${DIRECTORY}/volumes if the data has moved`,
      follow: `rm ${DIRECTORY}/volumes`,
      ...STREAMS,
    },
    {
      advice: 'delete the last checkpoint to accept an older copy',
      host: 'h2',
      provoke: `${STOP}; mv ${DATA} /srv/data; ln -s /srv/data ${DATA}; cp -a /srv/data /srv/old; sleep 1; ${START}
        rolecall-guard-patroni check; test -s ${DIRECTORY}/last-checkpoint; ${STOP}; rm -r /srv/data; mv /srv/old /srv/data`,
      site: patroni('patroni: { ttl: 40 }'),
      says: `or delete ${DIRECTORY}/last-checkpoint to accept it`,
      follow: `rm ${DIRECTORY}/last-checkpoint`,
      ...STREAMS,
    },
  ],
};

/** Patroni uses the etcd of the subject before it. */
export const CLUSTERS: readonly Subject[] = [ETCD, PATRONI];
