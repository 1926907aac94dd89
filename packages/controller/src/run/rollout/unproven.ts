import type { HostName, Rollout, RunId, UseName } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { foldNames } from '@rolecall/protocol/fold-names';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { flatMapAsync } from '../../async-arrays.ts';
import type { Database } from '../../store/core/database.ts';
import { lastWriters } from '../../store/instances/partial-writes.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { stateOf } from '../state/plan-run.ts';

/** A host that still has a change from a rollout that failed or was cancelled before the host was found healthy. */
export interface UnprovenChange {
  readonly use: UseName;
  readonly host: HostName;
  readonly run: RunId;
}

export async function unprovenChanges(database: Database, site: string): Promise<readonly UnprovenChange[]> {
  const changes = [...(await lastWriters(database, site))].map(([instance, run]) => ({
    ...partsOfInstance(instance),
    run,
  }));
  return flatMapAsync([...Map.groupBy(changes, ({ run }) => run)], async ([run, ofRun]) => {
    const { created, rollouts } = await stateOf(database, run);
    return ofRun.filter(({ use }) => created?.intent.is === 'converge' && (rollouts.get(use)?.batches.length ?? 0) > 0);
  });
}

/** Returns the runs whose unproven changes a plan leaves as they are, newest first. */
export function runsKept(changes: readonly UnprovenChange[], members: readonly InstanceState[]): RunId[] {
  const unchanged = new Set(members.flatMap(({ host, planned }) => (planned?.outcome === 'ok' ? host : [])));
  return [...new Set(changes.flatMap(({ host, run }) => (unchanged.has(host) ? run : [])))].sort().reverse();
}

/** Warns about the unproven changes of one use, unless the plan simply replaces them. Pure. */
export function unprovenWarnings(
  changes: readonly UnprovenChange[],
  members: readonly InstanceState[],
  rollout: Rollout | undefined,
): readonly string[] {
  const byHost = new Map(members.map((member) => [member.host, member]));
  const textOf = ({ host, run }: UnprovenChange): string | undefined => {
    const consequence = consequenceFor(byHost.get(host), rollout);
    return consequence && `got a change in run ${run} and did not pass the checks after it. ${consequence}`;
  };
  return [...Map.groupBy(changes, textOf)].flatMap(([text, alike]) =>
    text === undefined ? [] : diagnostic('unproven_change', `${foldNames(alike.map(({ host }) => host))} ${text}`),
  );
}

function consequenceFor(member: InstanceState | undefined, rollout: Rollout | undefined): string | undefined {
  if (member?.gone === true) return undefined;
  if (member === undefined || member.planned?.outcome === 'unreachable')
    return 'This run does not judge it again before it changes other hosts';
  const isKept = member.planned?.outcome === 'ok';
  if (isKept && (rollout?.soakMs ?? 0) === 0)
    return member.parts.includes('probe') && rollout?.unproven.includes(member.host) === true
      ? 'This run has no soak, so it accepts that change if the probe passes. For the other checks, use --soak'
      : 'This run has no soak, so it accepts that change. To judge it again first, use --soak';
  if (rollout?.onFailure !== 'rollback' || rollout.irreversible !== null) return undefined;
  return isKept
    ? 'It is judged again first, but an automatic rollback will not undo that change'
    : 'An automatic rollback would return it to that change';
}
