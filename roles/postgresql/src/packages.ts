import { type Declared, directory, file, pkg } from '@rolecall/roles';

const DEFAULTS = '/etc/postgresql-common/createcluster';
/** The package would create a cluster in the default directory, with the system's locale. */
const NO_CLUSTER = 'create_main_cluster = false';

/** Installs the server without a cluster. It stays when the role is removed, so that the data can still be read. */
export function packageResources(version: number, hasBackups: boolean, hasDefaults = true): readonly Declared[] {
  const common = pkg('postgresql-common', { remove: 'keep' });
  const defaults = file(`${DEFAULTS}.conf`, { lines: [{ line: NO_CLUSTER, match: '^#?\\s*create_main_cluster\\b' }] });
  const server = [pkg(`postgresql-${version}`, { remove: 'keep' }), ...(hasBackups ? [pkg('pgbackrest')] : [])];
  // The package's own defaults include this directory, which saves a run of apt. An existing file may not include it.
  return [
    directory(`${DEFAULTS}.d`, { parents: true, remove: 'keep' }),
    file(`${DEFAULTS}.d/rolecall.conf`, { content: `${NO_CLUSTER}\n` }),
    ...(hasDefaults ? [common, defaults, ...server] : [common, ...server, defaults]),
  ];
}
