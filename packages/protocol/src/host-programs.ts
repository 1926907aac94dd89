/** The name of a host program's source file. Published packages contain it as JavaScript. */
export const PROGRAM_SOURCE = /\.program\.[jt]s$/;

/** The directory on a host that contains each program's versions, settings and secrets. */
export const PROGRAMS_DIRECTORY = '/usr/local/lib/rolecall/programs';

/** The directory on a host that contains the programs' Node. */
export const RUNTIME_DIRECTORY = '/usr/local/lib/rolecall/node';

/** The key of the command that installs the programs' runtime. */
export const INSTALL_NODE_COMMAND = 'install Node for host programs';

/** Returns the name of a bundled program in a site's archive. */
export const programEntry = (sha256: string): string => `programs/${sha256}/main.cjs`;

/** Returns the checksum in a path that ends with such a name. */
export const programChecksum = (path: string): string | undefined =>
  /(?:^|\/)programs\/([0-9a-f]{64})\/main\.cjs$/.exec(path)?.[1];

type Named = { readonly kind: string; readonly key: string };

/** Whether a resource installs the programs' runtime. Every agent upgrade to a newer Node leaves it pending. */
export const isProgramRuntime = ({ kind, key }: Named): boolean => kind === 'command' && key === INSTALL_NODE_COMMAND;

/** Whether a resource is a host program's code, settings, secret or runtime. */
export const isHostProgram = (resource: Named): boolean =>
  resource.key.startsWith(`${PROGRAMS_DIRECTORY}/`) || isProgramRuntime(resource);

/** Whether a resource is one of the directories that all roles with host programs share. */
export const isProgramDirectory = ({ kind, key }: Named): boolean =>
  kind === 'directory' && (key === PROGRAMS_DIRECTORY || key === RUNTIME_DIRECTORY);
