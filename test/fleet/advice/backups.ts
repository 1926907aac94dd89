import { join } from 'node:path';
import { LEDGER } from '../backups/ledger.ts';
import type { Subject } from './row.ts';

const PROGRAM = '/usr/local/lib/rolecall/backups-ledger';
const KEY = '/usr/local/lib/rolecall/programs/backups-ledger.key.secret';
const OWN = '/mnt/backups/backups/ledger';
const backUp = () => ['backup', 'ledger', '-y'];
const restore = () => ['restore', 'ledger', '--from', 'latest', '-y'];
const SNAPSHOTS = `restic --no-cache -p ${KEY} -r ${OWN}/restic-h1 list snapshots | wc -l`;

export const BACKUPS: Subject = {
  name: 'backups',
  role: 'ledger',
  module: join(import.meta.dirname, '../backups/ledger.ts'),
  siteOptions: "backups: { repository: { type: 'directory', path: '/mnt/backups' }, schedule: false },",
  cached: ['restic'],
  rows: [
    {
      advice: 'mount the repository',
      site: {},
      says: 'the repository /mnt/backups does not exist',
      follow: 'mkdir /mnt/backups; mount -t tmpfs tmpfs /mnt/backups',
      probe: `ls ${OWN}`,
      expected: 'cluster.json',
    },
    {
      advice: 'adopt a repository that has become empty',
      site: {},
      command: backUp,
      provoke: `echo orders >${LEDGER}/entry-1; rm -r ${OWN}`,
      says: 'has become empty',
      follow: `${PROGRAM} adopt`,
      probe: SNAPSHOTS,
      expected: '1',
    },
    {
      advice: "delete a damaged owner's file",
      site: {},
      command: backUp,
      provoke: `echo damaged >${OWN}/cluster.json`,
      says: 'is damaged or from a newer release',
      follow: `rm ${OWN}/cluster.json; ADVISED`,
      probe: SNAPSHOTS,
      expected: '2',
    },
    {
      advice: 'delete the marker of an unfinished restore',
      site: {},
      command: backUp,
      provoke: `${PROGRAM} pause`,
      says: 'delete /var/lib/rolecall-backups/ledger/restoring if the data is whole',
      follow: 'rm /var/lib/rolecall-backups/ledger/restoring',
      probe: SNAPSHOTS,
      expected: '3',
    },
    {
      advice: 'unmount a volume inside the data before a restore',
      site: {},
      command: restore,
      provoke: `echo changed >${LEDGER}/entry-1; mkdir ${LEDGER}/inner; mount -t tmpfs tmpfs ${LEDGER}/inner`,
      says: 'unmount it, restore',
      follow: `umount ${LEDGER}/inner`,
      probe: `cat ${LEDGER}/entry-1; systemctl is-active ledger`,
      expected: 'orders active',
    },
  ],
};
