import {
  ask,
  assert,
  command,
  type Declared,
  directory,
  type Host,
  type HostContext,
  programText,
} from '@rolecall/roles';
import { readDeployments } from './answers.ts';
import { isAlone } from './config.ts';
import type { Params } from './params.ts';
import { ACCOUNT } from './places.ts';
import { type Pool, poolOf, poolsOf } from './pools.ts';
import type { Decision } from './topology.ts';

const FORMAT = '.minio.sys/format.json';
const DRIVES = programText(new URL('./drives.sh', import.meta.url));
const look = (...words: readonly string[]): string[] => ['sh', '-c', DRIVES, 'drives', ...words];

const READ_MS = 20_000;
/** There may be very many files on the drives. */
const GIVE_MS = 24 * 3_600_000;

/** What the first drive of a host says of itself and its cluster. */
export const formatOn = ({ params, host, peers }: HostContext<Params>): string =>
  `${poolOf(poolsOf(params, peers), host).drives[0]}/${FORMAT}`;

/** Asks a host which deployment each of its drives belongs to. */
export const askDeployments = ({ params, host, peers }: HostContext<Params>) =>
  ask.command(look('deployments', ...poolOf(poolsOf(params, peers), host).drives), {
    reads: 'everything',
    timeoutMs: READ_MS,
    parse: readDeployments,
  });

const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));

/** Folders for data. A mounted drive has one above it; on the disk of the system that is made too. */
export function drives(host: Host, pools: readonly Pool[], { onSystemDisk }: Params): readonly Declared[] {
  const own = poolOf(pools, host).drives;
  const above = onSystemDisk ? [...new Set(own.map(parentOf))] : [];
  return [
    ...above.filter((path) => path.split('/').length > 2).map((path) => directory(path)),
    ...own.map((path) => directory(path, { owner: ACCOUNT, group: ACCOUNT, mode: 0o700 })),
  ];
}

/**
 * Data that a server of another account wrote: what runs as this one could not read it. A folder above that belonged to that account too goes to root, as
 * nothing is written where somebody else could swap what lies there.
 */
export function given(host: Host, pools: readonly Pool[], { adopts = [] }: Decision): readonly Declared[] {
  if (!adopts.includes(host.name)) return [];
  const own = poolOf(pools, host).drives;
  const above = [...new Map(own.map((drive) => [parentOf(drive), drive]))].filter(([path]) => path !== '');
  return [
    ...above.map(([path, drive]) =>
      command(`give the folder ${path} to root`, {
        argv: ['chown', 'root:root', path],
        unless: look('have-apart', path, drive),
        onInterrupted: 'rerun',
      }),
    ),
    ...own.map((drive) =>
      command(`give the data in ${drive} to ${ACCOUNT}`, {
        argv: look('give-to', ACCOUNT, drive),
        unless: look('are-owned-by', ACCOUNT, drive),
        timeoutMs: GIVE_MS,
        onInterrupted: 'rerun',
      }),
    ),
  ];
}

/** A single drive of a single host is of a kind of its own, which cannot become another. */
const formatOf = (pools: readonly Pool[]): string =>
  isAlone(pools) && pools[0]?.drives.length === 1 ? 'xl-single' : 'xl';

export function guards(host: Host, pools: readonly Pool[], { onSystemDisk }: Params): readonly Declared[] {
  const own = poolOf(pools, host).drives;
  const kind = assert('what lies on the drives is of this kind of MinIO', {
    command: look('are-of', formatOf(pools), ...own),
    hint: 'A folder or a single drive cannot become a cluster: copy its objects (mc mirror) to a new one, and move the old data away.',
  });
  if (onSystemDisk) return [kind];
  return [
    kind,
    assert('each drive of MinIO is a file system of its own', {
      command: look('are-mounted', ...own),
      hint: `Mount a drive at each of ${own.join(', ')}; for a trial, say onSystemDisk: true.`,
    }),
  ];
}
