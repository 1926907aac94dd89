import { out } from '../../harness/fleet.ts';
import { postgresStore, queryPrimary } from '../postgres-store.ts';
import { type Subject, siteText } from '../subject.ts';

const connections = (isChanged: boolean): number => (isChanged ? 90 : 80);

export const subject: Subject = {
  use: 'postgresql',
  procedures: ['setting', 'rollback', 'restore'],
  trials: 6,
  sizes: [1, 1],
  unit: 'postgresql@15-main.service',
  dataDisk: '/var/lib/postgresql',
  cachedPackages: ['postgresql', 'pgbackrest'],
  site: ({ members, isChanged }) =>
    siteText(
      members,
      "import { postgresql } from '@rolecall/postgresql';",
      `postgresql.on(members, { tune: false, backups: {}, settings: { max_connections: ${connections(isChanged)} } });`,
    ),
  commands: { restore: ({ site }) => ['restore', 'postgresql', '--from', 'postgresql.tar', '--site', site] },
  advice: [
    {
      when: /move (\/var\/lib\/pgbackrest) away/,
      follow: ({ fleet }, [, path = '']) => out(fleet.host('h1'), 'mv', '-T', '--backup=numbered', path, `${path}.old`),
    },
  ],
  connect: postgresStore,
  async health({ fleet, shape }) {
    const limit = await queryPrimary(fleet.host('h1'), 'show max_connections');
    return Number(limit) === connections(shape.isChanged) || `max_connections is ${limit}`;
  },
};
