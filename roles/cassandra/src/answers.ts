import { type DiagnosticText, type RawAnswers, withDefaultCode } from '@rolecall/roles';
import { compressAddress } from './addresses.ts';

/** A ring member, as seen by another member. */
export interface RingMember {
  readonly address: string;
  /** `UN`: up and normal. The first letter is U or D (up, down), the second N, J, L or M (normal, joining, leaving, moving). */
  readonly state: string;
  readonly rack: string;
  /** Data size in bytes. Undefined if it is not known yet. */
  readonly load?: number;
}

const UNITS = ['bytes', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
function readLoad(amount = '', unit = ''): { readonly load?: number } {
  const load = Number(amount) * 1024 ** UNITS.indexOf(unit);
  return UNITS.includes(unit) && load > 0 ? { load: Math.round(load) } : {};
}

/** Parses the output of `nodetool status`. Returns undefined if the node did not respond. */
export function readRing({ exitCode, stdout }: RawAnswers['command']): readonly RingMember[] | undefined {
  if (exitCode !== 0) return undefined;
  const seen = stdout.split('\n').flatMap((line) => {
    const columns = line.trim().split(/\s+/);
    const [state = '', address = '', amount, unit] = columns;
    if (!/^[UD?][NJLM]$/.test(state)) return [];
    return [{ address: compressAddress(address), state, rack: columns.at(-1) ?? '', ...readLoad(amount, unit) }];
  });
  return seen.length === 0 ? undefined : seen;
}

/** Cluster-wide status, as seen by one member. */
export interface ClusterSummary {
  readonly live: number;
  /** Number of members that are joining, leaving or moving. */
  readonly moving: number;
  readonly unreachable: number;
  readonly schemas: number;
  /** Number of Cassandra versions running. While there are several, each has its own schema version. */
  readonly versions: number;
}

/**
 * Parses the output of `nodetool describecluster`. Returns undefined if the command failed.
 *
 * Members that have left are still listed for three days, both as unreachable and under their version. The unreachable
 * count is therefore computed as token owners minus live nodes.
 */
export function parseClusterSummary({ exitCode, stdout }: RawAnswers['command']): ClusterSummary | undefined {
  const part = (begin: string, end: string): string => stdout.split(begin)[1]?.split(end)[0] ?? '';
  const stats = part('Stats for all nodes:', 'Data Centers:');
  const metric = (name: string): number => Number(new RegExp(`^\\s*${name}: (\\d+)`, 'm').exec(stats)?.[1]);
  const schemas = part('Schema versions:', 'Stats for all nodes:').split('\n');
  const unreachableAddresses = addressesIn(schemas.find((line) => line.includes('UNREACHABLE')) ?? '');
  const owners = [...part('Data Centers:', 'Database versions:').matchAll(/#Nodes: (\d+)/g)].map(([, count]) =>
    Number(count),
  );
  const summary = {
    live: metric('Live'),
    moving: metric('Joining') + metric('Moving') + metric('Leaving'),
    unreachable:
      owners.length === 0 ? Number.NaN : Math.max(0, owners.reduce((sum, count) => sum + count) - metric('Live')),
    schemas: schemas.filter((line) => line.includes('[') && !line.includes('UNREACHABLE')).length,
    versions: part('Database versions:', 'Keyspaces:')
      .split('\n')
      .filter((line) => addressesIn(line).some((address) => !unreachableAddresses.includes(address))).length,
  };
  return exitCode !== 0 || Object.values(summary).some(Number.isNaN) ? undefined : summary;
}

/** Returns the addresses between a line's brackets, without ports. */
const addressesIn = (line: string): readonly string[] =>
  (/\[(.*)\]/.exec(line)?.[1] ?? '')
    .split(', ')
    .filter((word) => word !== '')
    .map((word) => word.replace(/:\d+$/, ''));

/** The cluster that a member's data belongs to. */
export interface Origin {
  readonly cluster: string;
  readonly datacenter: string;
  readonly rack: string;
  readonly tokens: string;
  readonly address: string;
  /** Fixed parameters that differ from their defaults. */
  readonly layout?: Readonly<Record<string, string>>;
}

const ORIGIN_KEYS = ['cluster', 'datacenter', 'rack', 'tokens', 'address'];

/** Parses the origin file. Returns undefined if a field is missing. */
export function readOrigin({ content }: RawAnswers['file']): Origin | undefined {
  const fields = new Map(
    content.split('\n').map((line): [string, string] => {
      const at = line.indexOf('=');
      return [line.slice(0, at), line.slice(at + 1)];
    }),
  );
  const [cluster, datacenter, rack, tokens, address] = ORIGIN_KEYS.map((key) => fields.get(key));
  if (
    cluster === undefined ||
    datacenter === undefined ||
    rack === undefined ||
    tokens === undefined ||
    address === undefined
  )
    return undefined;
  const layout = [...fields].filter(([key]) => key !== '' && !ORIGIN_KEYS.includes(key));
  return {
    cluster,
    datacenter,
    rack,
    tokens,
    address,
    ...(layout.length > 0 && { layout: Object.fromEntries(layout) }),
  };
}

/** Returns a member's warnings, or undefined if there are none. The script of an earlier release prints no codes. */
export function readConcerns({ exitCode, stdout }: RawAnswers['command']): readonly DiagnosticText[] | undefined {
  const warnings = stdout.split('\n').flatMap((line) => (line === '' ? [] : withDefaultCode('role_warning', line)));
  return exitCode !== 0 || warnings.length === 0 ? undefined : warnings;
}

/** A Cassandra installation on the host that is not a member of this cluster. */
export interface ForeignInstall {
  /** Directory that holds the data of a decommissioned member. */
  readonly left?: string;
  /** Processes and their users, such as `812 of cassandra`. */
  readonly running: readonly string[];
  /** Directories that contain data or are readable only by their owner. */
  readonly folders: readonly string[];
}

/** Parses the output of `look`. Returns undefined if no other installation was found. */
export function parseForeignInstall({ stdout }: RawAnswers['command']): ForeignInstall | undefined {
  const fields = (word: string): readonly string[] =>
    [...new Set(stdout.split('\n').filter((line) => line.startsWith(`${word} `)))].map((line) =>
      line.slice(word.length + 1),
    );
  const running = fields('runs').map((line) => line.replace(' ', ' of '));
  const folders = fields('keeps');
  const [left] = fields('left');
  if (left !== undefined) return { left, running, folders };
  return running.length + folders.length === 0 ? undefined : { running, folders };
}

/** Losing a range of these costs only traces and the history of repairs. */
const EXPENDABLE = ['system_traces', 'system_distributed'];

/** Returns the keyspaces with one copy of each row, or undefined if the member could not list them. */
export function readSingleCopy({ exitCode, stdout }: RawAnswers['command']): readonly string[] | undefined {
  if (exitCode !== 0 || stdout.trim() === '') return undefined;
  return stdout.split('\n').flatMap((line) => {
    const [keyspace = '', replication = ''] = line.split('\t');
    const copies = [...replication.matchAll(/=(\d+)/g)].reduce((sum, [, count]) => sum + Number(count), 0);
    return copies === 1 && !EXPENDABLE.includes(keyspace) ? [keyspace] : [];
  });
}
