import type { Report, RunEventOf } from '@rolecall/protocol';
import { partsOfAssignment } from '@rolecall/protocol/id-parts';
import type { InstanceState } from './instance-state.ts';
import { withSideEffects } from './side-effects.ts';

/** The attempts in the IDs of preparations. An instance may have either, or both. */
export const EARLY_ATTEMPT = 1;
export const FINAL_ATTEMPT = 2;

export const isPreparing = ({ assignment, preparation }: InstanceState): boolean =>
  preparation !== undefined && assignment !== null && partsOfAssignment(assignment).stage === 'prepare';

export const isPreparingEarly = (node: InstanceState): boolean =>
  node.preparation?.isFinal === false && isPreparing(node);

/** Whether the instance's turn has come, or it has written something ahead of it. */
export const wasAttempted = ({ attempts, wrote, preparation }: InstanceState): boolean =>
  attempts > 0 || wrote || preparation?.isFinal === true;

export function preparationAssigned(
  before: InstanceState,
  { assignment, catalog }: RunEventOf<'assigned'>,
): Partial<InstanceState> {
  const isFinal = partsOfAssignment(assignment).attempt === FINAL_ATTEMPT;
  const preparation = { isFinal, installed: before.preparation?.installed ?? [] };
  return { assignment, accepted: false, phase: 'staging', handed: catalog, preparation };
}

/** Whatever happens, the instance then waits for its turn. */
export function preparationReported(
  before: InstanceState,
  report: Exclude<Report, { report: 'command' }>,
): Partial<InstanceState> {
  const { preparation } = before;
  if (preparation === undefined || report.assignment !== before.assignment) return {};
  if (report.report === 'accepted') return { accepted: true };
  const { outcome, fault = null } = report;
  if (report.report === 'resource') {
    if (outcome !== 'changed') return outcome === 'ok' ? {} : { wrote: true };
    const { kind, key } = report.change;
    const installed = kind === 'package' ? [...preparation.installed, key] : preparation.installed;
    return { wrote: true, result: 'changed', preparation: { ...preparation, installed } };
  }
  return {
    assignment: null,
    phase: 'waiting',
    preparation: outcome === 'cancelled' ? preparation : { ...preparation, fault },
    ...withSideEffects(before, report),
  };
}
