import type { Fault, InstanceId, Outcome, Source } from '@rolecall/protocol';
import { foldNames } from '@rolecall/protocol/fold-names';
import { partsOfInstance, titleOf } from '@rolecall/protocol/id-parts';
import { withoutOwnNames } from '@rolecall/protocol/own-names';
import { failedResultOf } from '@rolecall/protocol/run-result';
import type { RunView } from '@rolecall/protocol/run-view';

/** A distinct failure and all instances that it affected. */
export interface Failure {
  readonly outcome: Outcome | 'failed';
  readonly names: string;
  readonly instances: readonly InstanceId[];
  readonly fault: Fault | undefined;
  /** The resource that failed to apply. */
  readonly resource: { readonly kind: string; readonly key: string; readonly source: Source } | undefined;
}

const FAILED_OUTCOMES: ReadonlySet<string> = new Set(['failed', 'unknown', 'unreachable']);

/** Returns the distinct failures of a run. Errors that differ only in their own host's name are merged. */
export function failuresIn(run: RunView): readonly Failure[] {
  const isPlan = run.created?.mode === 'plan';
  const found = [...run.instances.values()].flatMap(({ instance, host, outcome, done, fault, planned }) => {
    const word = isPlan ? planned?.outcome : outcome;
    if (word === undefined || !FAILED_OUTCOMES.has(word)) return [];
    const failed = failedResultOf(run, done);
    const why = failed?.fault ?? fault ?? planned?.fault ?? undefined;
    return [
      { instance, host: host ?? partsOfInstance(instance).host, outcome: word as Outcome, why, change: failed?.change },
    ];
  });
  const texts = withoutOwnNames(found.map(({ host, why }) => ({ host, text: JSON.stringify(why ?? null) })));
  const groups = Map.groupBy(found.keys(), (i) => {
    const { outcome, change } = found[i] ?? {};
    return `${outcome} ${change?.kind} ${change?.key} ${texts[i]}`;
  });
  return [...groups.values()].flatMap((indexes) => {
    const group = indexes.flatMap((i) => found[i] ?? []);
    const [first] = group;
    if (first === undefined) return [];
    const instances = group.map(({ instance }) => instance);
    return {
      outcome: first.outcome,
      names: foldNames(instances.map(titleOf)),
      instances,
      fault: first.why,
      resource: first.change,
    };
  });
}
