import { join } from 'node:path';
import { LEDGER } from '../backups/ledger.ts';
import type { Subject } from './row.ts';

const KEY = '/usr/local/lib/rolecall/programs/backups-ledger.key.secret';
const SNAPSHOTS = `restic --no-cache -p ${KEY} -r /mnt/backups/space/ledger/restic-h1 list snapshots | wc -l`;
const backUp = () => ['backup', 'ledger', '-y'];

export const BACKUP_SPACE: Subject = {
  name: 'space',
  role: 'ledger',
  module: join(import.meta.dirname, '../backups/ledger.ts'),
  siteOptions: "backups: { repository: { type: 'directory', path: '/mnt/backups' }, schedule: false, keep: 1 },",
  cached: ['restic'],
  prepare: `mkdir /mnt/backups ${LEDGER}; mount -t tmpfs -o size=2m disk /mnt/backups; mount -t tmpfs -o size=6m,mode=755 disk ${LEDGER}`,
  rows: [
    {
      advice: 'delete a held backup',
      site: {},
      command: backUp,
      provoke: async ({ run, controller }) => {
        await run(`cd ${LEDGER}; touch $(seq -f entry-%g 100)`);
        await controller(...backUp());
        await run(`rm ${LEDGER}/entry-??`);
      },
      says: 'will not expire',
      warnsIn: 'apply',
      probe: SNAPSHOTS,
      expected: '1',
    },
    {
      advice: 'add space to a full repository',
      site: {},
      command: backUp,
      provoke: `head -c 4M /dev/urandom >${LEDGER}/large`,
      says: 'is full: add space there',
      follow: 'mount -o remount,size=64m /mnt/backups',
      probe: SNAPSHOTS,
      expected: '1',
    },
    {
      advice: 'move the present files elsewhere before a restore',
      site: {},
      command: () => ['restore', 'ledger', '--from', 'latest', '-y'],
      says: 'add space, or move the present files elsewhere',
      follow: `mkdir /srv/ledger; mv ${LEDGER}/* /srv/ledger`,
      probe: `cmp /srv/ledger/large ${LEDGER}/large; systemctl is-active ledger`,
      expected: 'active',
    },
  ],
};
