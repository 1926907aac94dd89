import type { RunWarning } from './change.ts';
import { parseDiagnostic, splitDiagnostics } from './diagnostic.ts';
import { foldNames } from './fold-names.ts';
import { partsOfInstance } from './id-parts.ts';
import { isOkOrChanged } from './ok-or-changed.ts';
import type { Done, InstanceView, RunView } from './run-view.ts';

/** Whether a run or an instance completed its work. */
export const succeeded = (outcome: string | null | undefined): boolean =>
  isOkOrChanged(outcome) || outcome === 'removed';

/** Whether a run or an instance needs attention. A cancellation is neither a success nor a failure. */
export const hasFailed = (outcome: string | null | undefined): outcome is 'failed' | 'unknown' | 'unreachable' =>
  outcome === 'failed' || outcome === 'unknown' || outcome === 'unreachable';

/** Returns the result that made an instance fail. A playbook may have rescued its earlier failures. */
export const failedResultOf = ({ created }: RunView, done: readonly Done[]): Done | undefined =>
  done.filter(({ outcome }) => outcome === 'failed').at(created?.intent.is === 'ansible' ? -1 : 0);

/** Returns the warnings from an instance's plan, its probes and its writes. */
export function warningsOfInstance({ instance, planned, warnedOf, done }: InstanceView): Omit<RunWarning, 'hosts'>[] {
  return [
    ...(planned?.warnings ?? []),
    ...warningsIn({ kind: 'use', key: partsOfInstance(instance).use }, warnedOf),
    ...done.flatMap(({ change }) => (change.action === 'keep' ? [] : warningsIn(change, change.reason))),
  ];
}

const warningsIn = ({ kind, key }: Pick<RunWarning, 'kind' | 'key'>, text: string | undefined) =>
  (text === undefined ? [] : splitDiagnostics(text))
    .map(parseDiagnostic)
    .map(({ message, ...coded }) => ({ kind, key, sentence: message, ...coded }));

/** Returns the warnings that were stored with a run's result. If there are none, collects them from its events. */
export const warningsOf = ({ finished, instances, warnings = [] }: RunView): RunWarning[] =>
  finished?.warnings ??
  mergeWarnings([
    ...[...instances.values()].map((view) => ({
      host: view.host ?? partsOfInstance(view.instance).host,
      warnings: warningsOfInstance(view),
    })),
    ...warnings.flatMap((warning) => warning.hosts.map((host) => ({ host, warnings: [warning] }))),
  ]);

/** Lists each warning once, with the hosts that reported it. */
export function mergeWarnings(
  reports: readonly { readonly host: string; readonly warnings: readonly Omit<RunWarning, 'hosts'>[] }[],
): RunWarning[] {
  const merged = new Map<string, Omit<RunWarning, 'hosts'> & { readonly hosts: Set<string> }>();
  for (const { host, warnings } of reports) {
    for (const warning of warnings) {
      const id = JSON.stringify([warning.kind, warning.key, warning.sentence, warning.code, warning.hint]);
      merged.set(id, { ...warning, hosts: (merged.get(id)?.hosts ?? new Set<string>()).add(host) });
    }
  }
  return [...merged.values()].map((warning) => ({ ...warning, hosts: [...warning.hosts] }));
}

export const warningText = ({ kind, key, sentence, hosts }: RunWarning): string =>
  `${kind} ${key}: ${sentence} (${foldNames(hosts)})`;

/** The overall result of a run, a drift check or a query. */
export interface Verdict {
  readonly changed?: boolean;
  readonly failed?: boolean;
  readonly unreachable?: boolean;
}
