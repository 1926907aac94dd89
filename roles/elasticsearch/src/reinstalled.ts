import {
  type Answers,
  type ClusterRecord,
  command,
  type Declared,
  type DiagnosticText,
  diagnostic,
  type Host,
  valuesByHost,
} from '@rolecall/roles';
import type { Origin } from './answers.ts';
import { task } from './config.ts';
import type { Params } from './params.ts';
import { CONFIG, LOGS, LONGEST_MS } from './paths.ts';
import type { Before } from './take-over.ts';
import type { Decision } from './topology.ts';

interface Observed extends Before {
  /** The record of the node's cluster on the system disk. */
  readonly origin: Answers<Origin>;
  /** The copy of that record in the data directory. */
  readonly dataOrigin: Answers<Origin>;
}

type Reinstalled = NonNullable<Decision['reinstalled']>;

/** Finds the hosts that have lost their system disk, and kept their node's data. */
export function findReinstalled(
  peers: readonly Host[],
  record: ClusterRecord | null,
  answers: Observed,
  params: Params,
): Reinstalled {
  const origins = new Map(valuesByHost(answers.dataOrigin));
  const entries = peers.flatMap(({ name }) => {
    const has = (observation: keyof Observed): boolean => answers[observation]?.[name]?.is === 'value';
    if (has('found') || has('origin') || !(has('lock') || has('olderLock'))) return [];
    const origin = origins.get(name);
    const isOwn = record?.formed === true && origin?.node === name && origin.cluster === params.cluster;
    return isOwn || params.reinstalled.includes(name) ? [[name, origin?.id ?? null] as const] : [];
  });
  return Object.fromEntries(entries);
}

/** The start guard's record was on the system disk, so nothing is left to compare the data with. */
export const reinstallWarnings = (reinstalled: Reinstalled): readonly DiagnosticText[] =>
  Object.keys(reinstalled).map((host) =>
    diagnostic(
      'host_reinstalled',
      `${host} was reinstalled, and starts with the data on its disk, which may not be the latest copy`,
    ),
  );

/** A shared repository is left alone, because the other nodes still use the previous ID. */
const localRepositories = ({ repositories }: Params['snapshots']): readonly string[] =>
  Object.values(repositories).flatMap((repository) => (repository.type === 'local' ? [repository.location] : []));

/** A new system may give the server's account another user ID. */
export const ownData = ({ user, data, snapshots }: Params): Declared =>
  command(`make ${user} the owner of the data in ${data}`, {
    argv: task('own-data', CONFIG, LOGS, ...localRepositories(snapshots)),
    unless: task('data-owned'),
    timeoutMs: LONGEST_MS,
    onInterrupted: 'rerun',
  });

/** Lets `findReinstalled` recognise the data later. */
export const labelData = (): Declared =>
  command("record the node's cluster in its data directory", {
    argv: task('label-data'),
    unless: task('data-labelled'),
    onInterrupted: 'rerun',
  });
