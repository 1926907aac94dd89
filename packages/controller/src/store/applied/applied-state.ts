import type { HostName, InstanceId, RunId, Sha256 } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { sql } from 'kysely';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { hostOfInstance, isIn, orZero } from '../core/sql.ts';
import { numberFrom, pluck } from '../core/statements.ts';
import { defineBulkWrite } from '../core/write.ts';
import { matchInstances } from '../instances/instance-rows.ts';

/** The last applied state of one role on one host. */
export interface AppliedState {
  readonly site: string;
  readonly instance: InstanceId;
  readonly catalog: Sha256;
  /** The last run that applied it, and that run's start time in milliseconds since the epoch. */
  readonly run: RunId;
  readonly at: number;
  /** See `InstanceVersion`. These are null if an upgrade could not tell the version. */
  readonly version: number | null;
  readonly deployment: RunId | null;
  readonly term: number | null;
  readonly sourceRun: RunId | null;
  readonly bundle: Sha256 | null;
  /** 1 if a change that may take it down has started, and has not succeeded. */
  readonly unproven: 0 | 1;
  /**
   * 1 if the agent has since reconnected with different records, for example after either side was restored from a
   * backup.
   */
  readonly mismatch: 0 | 1;
}

const selectStates = ({ query }: Reader, site: string) =>
  query
    .selectFrom('applied')
    .leftJoin('run', 'run.id', 'applied.run')
    .leftJoin('instance_version as current', (join) =>
      join.onRef('current.site', '=', 'applied.site').onRef('current.instance', '=', 'applied.instance'),
    )
    .leftJoin('deployment', 'deployment.run', 'current.deployment')
    .select(['current.version', 'current.deployment', 'term', 'unproven'])
    .select([
      'applied.site',
      'applied.instance',
      'catalog',
      'applied.run',
      orZero('started').as('at'),
      'source_run as sourceRun',
      'bundle',
      'mismatch',
    ])
    .where('applied.site', '=', site)
    .orderBy('applied.instance');

const statesByHost = defineLookup(
  (reader, hosts, site) =>
    selectStates(reader, site).where(isIn(reader, hostOfInstance(reader, 'applied.instance'), hosts)),
  ({ instance }) => partsOfInstance(instance).host,
);

const statesByInstance = defineLookup(
  (reader, instances, site) => selectStates(reader, site).where(isIn(reader, 'applied.instance', instances)),
  ({ instance }) => instance,
);

/** Returns the applied state of a site, or of one of its hosts, ordered by instance. */
export const appliedStates = (reader: Reader, site: string, host?: HostName): Promise<readonly AppliedState[]> =>
  host === undefined ? selectStates(reader, site).execute() : statesByHost(reader, host, site);

export const appliedState = async (
  reader: Reader,
  site: string,
  instance: InstanceId,
): Promise<AppliedState | undefined> => (await statesByInstance(reader, instance, site))[0];

/** Returns the sites that have anything on a host, even if only from a failed run. */
export const sitesOnHosts = ({ query }: Reader): Promise<readonly string[]> =>
  pluck(
    'site',
    query.selectFrom('applied').select('site').union(query.selectFrom('partial_write').select('site')).orderBy('site'),
  );

/** Sorts instances by when their version was deployed. Terms give that order even if a clock was set back. */
export const newestFirst = (states: readonly AppliedState[]): readonly AppliedState[] =>
  states.toSorted((a, b) => (b.term ?? 0) - (a.term ?? 0));

/** Marks the instances applied to a host since a time as unknown to its agent. A successful apply clears the mark. */
export const markMismatch = defineBulkWrite(
  { key: (host: HostName, _since: number) => `host ${host}`, scope: (_host: HostName, _since: number) => 'applied' },
  async (transaction, calls) => {
    const sinceOf = new Map<string, number>(calls);
    const rows = await transaction.query
      .selectFrom('applied')
      .leftJoin('run', 'run.id', 'applied.run')
      .select(['applied.site', 'instance', 'started'])
      .where(isIn(transaction, hostOfInstance(transaction), [...sinceOf.keys()]))
      .execute();
    const affected = rows.filter(
      ({ instance, started }) => (started ?? 0) >= (sinceOf.get(partsOfInstance(instance).host) ?? 0),
    );
    for (const matches of matchInstances(transaction, affected))
      await transaction.query.updateTable('applied').set({ mismatch: 1 }).where(matches).execute();
  },
);

export const countMismatches = ({ query }: Reader, site: string): Promise<number> =>
  numberFrom(
    query
      .selectFrom('applied')
      .select(query.fn.countAll<number>().as('value'))
      .where('site', '=', site)
      .where('mismatch', '=', sql.lit(1)),
  );
