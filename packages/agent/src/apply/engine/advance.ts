import type { Change, Difference, Fault } from '@rolecall/protocol';
import type { Observed } from '@rolecall/resources';
import { ResourceError } from '@rolecall/resources/error';
import { faultOf } from '../../fault.ts';
import { type BoundResource, changeOf, changeTo, findingsOf, idOf, type KnownState } from './bound.ts';
import { withWarnings } from './warnings.ts';

/** A resource's progress. Phases only move forward. */
export type Phase =
  | { readonly at: 'accepted'; readonly interrupted?: Change | undefined }
  /** `interrupted` is the change that a previous agent had started to write. */
  | { readonly at: 'reading'; readonly interrupted?: Change | undefined }
  | { readonly at: 'writing'; readonly change: Change; readonly found: KnownState }
  | { readonly at: 'verifying'; readonly change: Change }
  /** `change` is reported even though nothing changed. */
  | { readonly at: 'done'; readonly outcome: 'ok'; readonly change?: Change | undefined }
  | { readonly at: 'done'; readonly outcome: 'changed'; readonly change: Change }
  | { readonly at: 'failed'; readonly change: Change; readonly fault: Fault };

/** A terminal phase. */
export type FinalPhase = Extract<Phase, { at: 'done' | 'failed' }>;

/** Performs the first read of a resource, usually batched with others. */
export type Read = (bound: BoundResource) => Promise<Observed<object>>;

/** Advances a resource by exactly one phase. The caller journals the result before calling again. */
export async function advance(phase: Phase, bound: BoundResource, read: Read): Promise<Phase> {
  switch (phase.at) {
    case 'accepted':
      return { ...phase, at: 'reading' };
    case 'reading':
      return attempt(bound, phase.interrupted, async () => afterReading(bound, await read(bound), phase.interrupted));
    case 'writing':
      return attempt(bound, phase.change, () => write(bound, phase));
    case 'verifying':
      return verify(bound, () => readOne(bound), phase.change);
    case 'done':
    case 'failed':
      return phase;
  }
}

async function write(
  bound: BoundResource,
  { change: planned, found }: Extract<Phase, { at: 'writing' }>,
): Promise<Phase> {
  const { provider, host, params, instead } = bound;
  const reason = instead?.do === 'restore' ? await instead.whyKeep?.(host) : undefined;
  if (reason !== undefined)
    return { at: 'done', outcome: 'ok', change: { ...planned, action: 'keep', differences: [], reason } };
  const result = await provider.write(host, [{ params, found }]);
  const warning = isUnchanged(result) ? result.warning : result;
  const change = withWarnings(planned, typeof warning === 'string' ? [warning] : [], bound.hide);
  if (isRoutine(bound) || (!isVerifiable(bound) && isUnchanged(result))) return { at: 'done', outcome: 'ok', change };
  return isVerifiable(bound) ? { at: 'verifying', change } : changed(change);
}

const isUnchanged = (result: unknown): result is { readonly warning?: unknown } =>
  typeof result === 'object' && result !== null && 'changed' in result && result.changed === false;

/** Reads a resource back after a write to determine its outcome. */
export const verify = (
  bound: BoundResource,
  read: () => Promise<Observed<object>>,
  change: Change,
): Promise<FinalPhase> => attempt(bound, change, async () => afterVerifying(bound, await read(), change));

/** Reads a single resource without batching. */
export async function readOne(bound: BoundResource): Promise<Observed<object>> {
  const [observed] = await bound.provider.read(bound.host, [bound.params]);
  if (observed === undefined) throw new Error(`the provider for ${idOf(bound)} returned no state`);
  return observed;
}

/** Returns true if a write can be verified by reading. An unguarded command can't be. */
export const isVerifiable = (bound: BoundResource): boolean => bound.provider.provable?.(bound.params) ?? true;

/** Returns true if the resource runs every time without counting as a change. */
export const isRoutine = (bound: BoundResource): boolean => bound.provider.changesNothing?.(bound.params) ?? false;

export const changed = (change: Change): FinalPhase => ({ at: 'done', outcome: 'changed', change });

async function afterReading(
  bound: BoundResource,
  observed: Observed<object>,
  interrupted: Change | undefined,
): Promise<Phase> {
  const found = requireKnown(bound, observed);
  const change = changeOf(bound, found);
  if (change?.action === 'keep') return { at: 'done', outcome: 'ok', change };
  if (change !== undefined) return { at: 'writing', change, found };
  if (interrupted === undefined) return unchanged(bound, findingsOf(bound, found));
  if (found.is === 'present') await bound.provider.checkInterrupted?.(bound.host, bound.params, found.state);
  return changed(interrupted);
}

function unchanged(bound: BoundResource, findings: readonly string[]): FinalPhase {
  if (findings.length === 0) return { at: 'done', outcome: 'ok' };
  return { at: 'done', outcome: 'ok', change: withWarnings(changeTo(bound, 'update', []), findings, bound.hide) };
}

function afterVerifying(bound: BoundResource, observed: Observed<object>, change: Change): FinalPhase {
  const remaining = changeOf(bound, requireKnown(bound, observed));
  if (remaining === undefined) return changed(change);
  const first = remaining.differences[0];
  const message =
    bound.instead?.do === 'remove'
      ? `${idOf(bound)} still exists after removal`
      : `${idOf(bound)} did not reach the desired state${first === undefined ? '' : `: ${describe(first)}`}`;
  return {
    at: 'failed',
    change: remaining,
    fault: faultOf(
      new ResourceError('not_as_wanted', message, {
        hint: 'either something else on the host reverts the change, or the host reports the value in a different format',
      }),
      bound.hide,
    ),
  };
}

function describe(difference: Difference): string {
  switch (difference.how) {
    case 'value':
      return `${difference.property} is ${JSON.stringify(difference.from)}, expected ${JSON.stringify(difference.to)}`;
    case 'text':
      return `${difference.property} differs`;
    case 'secret':
      return `${difference.property} differs (contains a secret)`;
  }
}

function requireKnown(bound: BoundResource, observed: Observed<object>): KnownState {
  if (observed.is !== 'unknown') return observed;
  throw new ResourceError('unknown_state', `cannot read the state of ${idOf(bound)}: ${observed.reason}`);
}

async function attempt<To extends Phase>(
  bound: BoundResource,
  change: Change | undefined,
  move: () => Promise<To>,
): Promise<To | Extract<Phase, { at: 'failed' }>> {
  try {
    return await move();
  } catch (thrown) {
    return { at: 'failed', change: change ?? changeTo(bound, 'update', []), fault: faultOf(thrown, bound.hide) };
  }
}
