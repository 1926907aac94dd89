/** The name of a host program's source file. Published packages contain it as JavaScript. */
export const PROGRAM_SOURCE = /\.program\.[jt]s$/;

/** The directory on a host that contains each program's versions, settings and secrets. */
export const PROGRAMS_DIRECTORY = '/usr/local/lib/rolecall/programs';

/** The key of the command that installs the programs' runtime. */
export const INSTALL_NODE_COMMAND = 'install Node for host programs';

/** Returns the name of a bundled program in a site's archive. */
export const programEntry = (sha256: string): string => `programs/${sha256}/main.cjs`;

/** Returns the checksum in a path that ends with such a name. */
export const programChecksum = (path: string): string | undefined =>
  /(?:^|\/)programs\/([0-9a-f]{64})\/main\.cjs$/.exec(path)?.[1];

/** Whether a resource installs a host program or its runtime, as opposed to a service's own software. */
export const isHostProgram = ({ kind, key }: { readonly kind: string; readonly key: string }): boolean =>
  kind === 'artifact' ? key.startsWith(`${PROGRAMS_DIRECTORY}/`) : kind === 'command' && key === INSTALL_NODE_COMMAND;
