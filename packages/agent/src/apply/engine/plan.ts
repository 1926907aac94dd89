import type { Change, Fault, Warning } from '@rolecall/protocol';
import { diagnostic, warningAbout } from '@rolecall/protocol/diagnostic';
import { isNote, limitWarnings, MAX_WARNINGS } from '@rolecall/protocol/limit-warnings';
import { onlyMarksManual } from '@rolecall/protocol/package-transaction';
import type { DeclaredFolder, Host, Observed, PendingRestart } from '@rolecall/resources';
import { redact } from '../../fault.ts';
import { advance, isRoutine, isVerifiable, type Phase, readOne } from './advance.ts';
import { affectedBy } from './affected.ts';
import { BatchReader } from './batch-reader.ts';
import { type BoundResource, changeTo, findingsOf, idOf } from './bound.ts';
import { stopWarnings } from './expected-stops.ts';
import { PathChecks } from './path-checks.ts';
import { predictWriteFailures } from './predict-failures.ts';
import { readOnlyHost } from './read-only-host.ts';
import { listenersOf } from './restart-on-change.ts';
import { planWarnings } from './warnings.ts';

/** Receives each change as soon as it is known. Planning continues when it resolves, and stops if it rejects. */
export type OnPlannedChange = (change: Change) => Promise<void>;

/** The summary of a plan. */
export interface Planned {
  readonly okCount: number;
  /** Predicted failures, who is affected by the changes, and warnings that apply even to unchanged resources. */
  readonly warnings: readonly Warning[];
  /** The error of the first resource that couldn't be read. An apply would stop there. */
  readonly fault?: Fault | undefined;
}

/**
 * Computes what an apply would do, without writing anything. Changes are streamed and not retained, because they may
 * contain whole files. Pending restarts are simulated, so the plan shows the same restarts as the apply.
 */
export async function planCatalog(
  resources: readonly BoundResource[],
  host: Host,
  onChange: OnPlannedChange,
): Promise<Planned> {
  const plannedRestarts = new Map<string, PendingRestart[]>();
  const planHost = readOnlyHost(host, (service) => plannedRestarts.get(service) ?? []);
  const bounds = resources.map((bound) => ({ ...bound, host: planHost }));
  const listeners = listenersOf(bounds);
  const reader = new BatchReader(
    bounds.filter((bound) => !listens(bound)),
    planHost,
  );
  const warnings: Warning[] = [];
  const affected: Warning[] = [];
  const directories = new Map<string, DeclaredFolder>();
  const pathChecks = new PathChecks(planHost);
  let okCount = 0;
  let fault: Fault | undefined;
  let hasWrites = false;
  let mayResolveFindings = false;
  for (const bound of bounds) {
    const phase = await planOne(bound, reader, (found) =>
      warnings.push(...warningsOf(bound, found, mayResolveFindings)),
    );
    const change = phase.at === 'writing' && isRoutine(bound) ? undefined : changeIn(phase, bound);
    if (change !== undefined) await onChange(change);
    else if (phase.at === 'done' || phase.at === 'writing') okCount++;
    else if (phase.at === 'failed') fault ??= phase.fault;
    if (hasWrites && phase.at === 'done') affected.push(...warningsAfterChanges(bound));
    hasWrites ||= phase.at === 'writing' && change !== undefined;
    const directory = bound.provider.folder?.(bound.params);
    if (directory !== undefined) directories.set(directory.path, directory);
    if (phase.at === 'writing') await pathChecks.add(bound);
    if (phase.at !== 'writing' || change === undefined || onlyMarksManual(change)) continue;
    // A command without a guard is in every plan.
    mayResolveFindings ||= isVerifiable(bound);
    if (affected.filter((warning) => !isNote(warning)).length <= MAX_WARNINGS) {
      affected.push(
        ...(await predictWriteFailures(bound, phase.found, directories)),
        ...(await affectedBy(bound, phase.found)),
        ...stopWarnings(bound, bounds),
      );
    }
    for (const { service, action, because } of listeners.get(idOf(bound)) ?? []) {
      plannedRestarts.set(service, [...(plannedRestarts.get(service) ?? []), { action, because, isPlanned: true }]);
    }
  }
  return { okCount, warnings: limitWarnings([...(await pathChecks.warnings()), ...affected, ...warnings]), fault };
}

/** Returns the change to report, if any. */
function changeIn(phase: Phase, bound: BoundResource): Change | undefined {
  if (phase.at !== 'writing' && phase.at !== 'done') return undefined;
  // A plan shows findings as warnings.
  if (phase.at === 'done' && bound.provider.findings !== undefined) return undefined;
  return phase.change ?? (bound.fate && changeTo(bound, 'update', [bound.fate]));
}

/**
 * Plans one resource. Listening services aren't read ahead, because their pending restarts depend on earlier resources.
 */
async function planOne(
  bound: BoundResource,
  reader: BatchReader,
  found: (found: Observed<object>) => void,
): Promise<Phase> {
  return advance({ at: 'reading' }, bound, async (target) => {
    const observed = await (listens(target) ? readOne(target) : reader.read(target));
    found(observed);
    return observed;
  });
}

function warningsOf(bound: BoundResource, found: Observed<object>, followsWrites: boolean): readonly Warning[] {
  const { provider, params, resource, instead, before, hide, omitted = [] } = bound;
  if (instead?.do === 'restore' && instead.unsaved !== undefined)
    return [
      warningAbout(resource, diagnostic('rollback_incomplete', `the rollback cannot restore ${instead.unsaved}`)),
    ];
  if (instead?.do === 'remove' && found.is === 'present' && 'assumedBecause' in found.state) {
    const message = `it is not deleted, because ${found.state.assumedBecause}`;
    return [warningAbout(resource, diagnostic('removal_skipped', message))];
  }
  if (instead !== undefined) return [];
  const state = found.is === 'present' ? found.state : undefined;
  return planWarnings(resource, [
    ...omitted.map((name) =>
      diagnostic('setting_not_reset', `\`${name}\` is no longer declared, which does not reset it`),
    ),
    // Both sets of parameters have markers in place of secrets.
    ...((before && provider.warningsAboutEdit?.(before, resource.params, state)) ?? []),
    ...(provider.warnings?.(params, state) ?? []),
    ...(followsWrites ? [] : findingsOf(bound, found).map((text) => redact(text, hide))),
  ]);
}

function warningsAfterChanges({ provider, params, resource, instead }: BoundResource): readonly Warning[] {
  const text = instead === undefined ? provider.warningAfterChanges?.(params) : undefined;
  return planWarnings(resource, text === undefined ? [] : [text]);
}

const listens = (bound: BoundResource): boolean => (bound.provider.listensTo?.(bound.params) ?? []).length > 0;
