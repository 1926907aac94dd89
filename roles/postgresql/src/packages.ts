import { type Declared, file, pkg } from '@rolecall/roles';

/** Installs the server without a cluster. It stays when the role is removed, so that the data can still be read. */
export const packageResources = (version: number, hasBackups: boolean): readonly Declared[] => [
  pkg('postgresql-common', { remove: 'keep' }),
  // The package would create a cluster in the default directory, with the system's locale.
  file('/etc/postgresql-common/createcluster.conf', {
    lines: [{ line: 'create_main_cluster = false', match: '^#?\\s*create_main_cluster\\b' }],
  }),
  pkg(`postgresql-${version}`, { remove: 'keep' }),
  ...(hasBackups ? [pkg('pgbackrest')] : []),
];
