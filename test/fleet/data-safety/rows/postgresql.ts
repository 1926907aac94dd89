import { siteText } from '../../faults/subject.ts';
import { listBackups, postgresItems } from '../postgres-items.ts';
import type { Row } from '../row.ts';

export const row: Row = {
  ...postgresItems('postgresql'),
  unit: 'postgresql@15-main.service',
  volume: '/var/lib/postgresql',
  cachedPackages: ['postgresql', 'pgbackrest'],
  site: () =>
    siteText(
      ['h1'],
      "import { postgresql } from '@rolecall/postgresql';",
      'postgresql.on(members, { tune: false, backups: { keep: 1 } });',
    ),
  scheduledBackups: {
    unit: 'postgresql-backup-full.service',
    directory: '/var/lib/pgbackrest',
    keep: 1,
    list: (server) => listBackups(server, '/var/lib/pgbackrest/backup/postgresql'),
  },
};
