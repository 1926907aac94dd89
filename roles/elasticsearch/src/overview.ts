import { type Answers, type DiagnosticText, diagnostic, type RawAnswers, valuesByHost } from '@rolecall/roles';

/** A summary of the shards, for a plan. Index lists are truncated at 100 names. */
export interface Overview {
  /** Indexes with a shard that has no copy at all. */
  readonly red: readonly string[];
  /** Indexes without replicas. */
  readonly unreplicated: readonly string[];
  /** Nodes that a recipe removed and that have since returned. They hold no shards and are allocated none. */
  readonly retired: readonly string[];
}

const MAX_NAMED = 10;

/** Returns the rest of each line that starts with `key`. */
export const valuesOf = (text: string, key: string): readonly string[] =>
  text.split('\n').flatMap((line) => (line.startsWith(`${key} `) ? [line.slice(key.length + 1)] : []));

/** Parses the output of `overview` in evidence.sh. Returns undefined if the command failed. */
export const readOverview = ({ exitCode, stdout }: RawAnswers['command']): Overview | undefined =>
  exitCode === 0
    ? {
        red: valuesOf(stdout, 'red'),
        unreplicated: valuesOf(stdout, 'unreplicated'),
        retired: valuesOf(stdout, 'retired'),
      }
    : undefined;

/** Lists the first few names. */
export const someOf = (names: readonly string[]): string =>
  `${names.toSorted().slice(0, MAX_NAMED).join(', ')}${names.length > MAX_NAMED ? ' and others' : ''}`;

interface Reports {
  readonly overview?: Answers<Overview>;
  /** Servers that the role is about to take over. */
  readonly found?: Answers<{ readonly unreplicated?: readonly string[] }>;
}

/** Returns a warning about indexes that a restart makes unavailable, or undefined if every index has a replica. */
export function restartWarning({ overview, found }: Reports): DiagnosticText | undefined {
  const reports = [...valuesByHost(overview), ...valuesByHost(found)];
  if (reports.length === 0)
    return diagnostic(
      'check_skipped',
      'could not check for indexes without replicas, which a restart makes unavailable',
    );
  const indexes = [...new Set(reports.flatMap(([, { unreplicated = [] }]) => unreplicated))];
  if (indexes.length === 0) return undefined;
  return diagnostic(
    'indexes_without_replicas',
    `indexes without replicas are unavailable while a node with one of their shards restarts: ${someOf(indexes)}`,
  );
}
