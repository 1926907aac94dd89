import { siteText } from '../../faults/subject.ts';
import { out } from '../../harness/fleet.ts';
import type { Row } from '../row.ts';

const JOURNAL = '/var/lib/ledger/journal';

export const row: Row = {
  unit: 'ledger.service',
  volume: '/var/lib/ledger',
  site: () =>
    siteText(['h1'], "import { ledger } from '../../../test/fleet/data-safety/ledger/role.ts';", 'ledger.on(members);'),
  write: ({ host }, first, last) => out(host, 'sh', '-c', `seq ${first} ${last} >>${JOURNAL}`),
  count: async ({ host }) => Number(await out(host, 'sh', '-c', `systemctl is-active -q ledger && wc -l <${JOURNAL}`)),
  scheduledBackups: { unit: 'ledger-backup.service', directory: '/var/backups/ledger', keep: 2 },
  async restore({ host, controller }) {
    await out(host, 'truncate', '--size=0', JOURNAL);
    expect(await controller('run', 'h1', '--', 'ledger', 'restore')).toContain('restore verified: 100 entries');
  },
};
