import type { RawAnswers } from '@rolecall/roles';
import { shortest } from './addresses.ts';

/** One member as another one sees it. */
export interface Seen {
  readonly address: string;
  /** `UN`: up and normal. The first letter is U or D (up, down), the second N, J, L or M (normal, joining, leaving, moving). */
  readonly state: string;
  readonly rack: string;
  /** How much data it has, in bytes; nothing while that is not known. */
  readonly load?: number;
}

const UNITS = ['bytes', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
function readLoad(amount = '', unit = ''): { readonly load?: number } {
  const load = Number(amount) * 1024 ** UNITS.indexOf(unit);
  return UNITS.includes(unit) && load > 0 ? { load: Math.round(load) } : {};
}

/** What `nodetool status` says; nothing where there was nobody to ask. */
export function readRing({ exitCode, stdout }: RawAnswers['command']): readonly Seen[] | undefined {
  if (exitCode !== 0) return undefined;
  const seen = stdout.split('\n').flatMap((line) => {
    const words = line.trim().split(/\s+/);
    const [state = '', address = '', amount, unit] = words;
    if (!/^[UD?][NJLM]$/.test(state)) return [];
    return [{ address: shortest(address), state, rack: words.at(-1) ?? '', ...readLoad(amount, unit) }];
  });
  return seen.length === 0 ? undefined : seen;
}

/** The cluster as a whole, as one member sees it. */
export interface Whole {
  readonly live: number;
  /** What is on its way in, out or elsewhere, and who is not reached. */
  readonly moving: number;
  readonly unreachable: number;
  readonly schemas: number;
  /** How many versions run: while it is more than one, members keep a schema for each. */
  readonly versions: number;
}

/**
 * What `nodetool describecluster` says; nothing where it could not be asked. Members that have left for good are remembered for three days: among those
 * that are not reached and among the versions. So who is missed is worked out from how many own something, and how many of all are up.
 */
export function readWhole({ exitCode, stdout }: RawAnswers['command']): Whole | undefined {
  const part = (begin: string, end: string): string => stdout.split(begin)[1]?.split(end)[0] ?? '';
  const stats = part('Stats for all nodes:', 'Data Centers:');
  const figure = (name: string): number => Number(new RegExp(`^\\s*${name}: (\\d+)`, 'm').exec(stats)?.[1]);
  const schemas = part('Schema versions:', 'Stats for all nodes:').split('\n');
  const silent = addressesIn(schemas.find((line) => line.includes('UNREACHABLE')) ?? '');
  const owners = [...part('Data Centers:', 'Database versions:').matchAll(/#Nodes: (\d+)/g)].map(([, count]) =>
    Number(count),
  );
  const whole = {
    live: figure('Live'),
    moving: figure('Joining') + figure('Moving') + figure('Leaving'),
    unreachable:
      owners.length === 0 ? Number.NaN : Math.max(0, owners.reduce((sum, count) => sum + count) - figure('Live')),
    schemas: schemas.filter((line) => line.includes('[') && !line.includes('UNREACHABLE')).length,
    versions: part('Database versions:', 'Keyspaces:')
      .split('\n')
      .filter((line) => addressesIn(line).some((address) => !silent.includes(address))).length,
  };
  return exitCode !== 0 || Object.values(whole).some(Number.isNaN) ? undefined : whole;
}

/** Those between the brackets of a line, without their ports. */
const addressesIn = (line: string): readonly string[] =>
  (/\[(.*)\]/.exec(line)?.[1] ?? '')
    .split(', ')
    .filter((word) => word !== '')
    .map((word) => word.replace(/:\d+$/, ''));

/** What a member's data says of its cluster. */
export interface Origin {
  readonly cluster: string;
  readonly datacenter: string;
  readonly rack: string;
  readonly tokens: string;
  readonly address: string;
}

/** Reads it; nothing where it is not said. */
export function readOrigin({ content }: RawAnswers['file']): Origin | undefined {
  const said = new Map(
    content.split('\n').map((line): [string, string] => {
      const at = line.indexOf('=');
      return [line.slice(0, at), line.slice(at + 1)];
    }),
  );
  const [cluster, datacenter, rack, tokens, address] = ['cluster', 'datacenter', 'rack', 'tokens', 'address'].map(
    (key) => said.get(key),
  );
  if (
    cluster === undefined ||
    datacenter === undefined ||
    rack === undefined ||
    tokens === undefined ||
    address === undefined
  )
    return undefined;
  return { cluster, datacenter, rack, tokens, address };
}

/** What people should know of a member, a sentence each; nothing where all is well. */
export function readConcerns({ exitCode, stdout }: RawAnswers['command']): readonly string[] | undefined {
  const sentences = stdout.split('\n').filter((line) => line !== '');
  return exitCode !== 0 || sentences.length === 0 ? undefined : sentences;
}

/** What is on a host of a Cassandra that is no member of this cluster. */
export interface Other {
  /** Where a member that has left its ring has left its data. */
  readonly left?: string;
  /** Processes, with the users that run them: `812 of cassandra`. */
  readonly running: readonly string[];
  /** Folders that hold data, or that only their owner may look into. */
  readonly folders: readonly string[];
}

/** Reads what `look` found; nothing where there is none. */
export function readOther({ stdout }: RawAnswers['command']): Other | undefined {
  const said = (word: string): readonly string[] =>
    [...new Set(stdout.split('\n').filter((line) => line.startsWith(`${word} `)))].map((line) =>
      line.slice(word.length + 1),
    );
  const running = said('runs').map((line) => line.replace(' ', ' of '));
  const folders = said('keeps');
  const [left] = said('left');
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
