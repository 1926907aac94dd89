import type { Change } from './change.ts';

type Differing = Pick<Change, 'differences'>;

/** Returns a service's pending actions, from both planned and earlier changes, as `restart: KIND:KEY`. */
export const pendingActionsIn = ({ differences }: Differing): readonly string[] =>
  differences.flatMap((difference) =>
    difference.how === 'value' && difference.property === 'owed' && Array.isArray(difference.from)
      ? difference.from.map(String)
      : [],
  );

/** The list is withheld if it contains a secret, and cut if it is long. It may then hold a restart. */
const hidesPendingActions = ({ differences }: Differing): boolean =>
  differences.some((it) => it.property === 'owed' && (it.how !== 'value' || typeof it.from === 'string'));

export const hasPendingRestart = (change: Differing): boolean =>
  hidesPendingActions(change) || pendingActionsIn(change).some((pending) => pending.startsWith('restart: '));

/**
 * Returns the resources in `togetherOn` that trigger a restart in these changes. `togetherOn` lists the resources, as
 * `KIND:KEY`, for which a rolling restart is not possible.
 */
export const sharedReasons = (changes: readonly Differing[], togetherOn: readonly string[] = []): readonly string[] =>
  togetherOn.filter((id) => changes.some((change) => pendingActionsIn(change).includes(`restart: ${id}`)));

/** Whether this member forces all members to change together, because the cluster has not formed or must agree on the change. */
export const changesAllTogether = (
  {
    formed,
    togetherOn,
  }: { readonly formed?: boolean | undefined; readonly togetherOn?: readonly string[] | undefined },
  changes: readonly Differing[],
): boolean => togetherOn !== undefined && (!formed || sharedReasons(changes, togetherOn).length > 0);

/** Returns what a change to a service does to its process. Enabling or masking it does nothing. */
export function serviceActionOf(change: Change): 'start' | 'stop' | 'restart' | 'reload' | undefined {
  if (change.action === 'keep') return undefined;
  if (change.action === 'remove') return 'stop';
  const running = change.differences.find(({ property }) => property === 'running');
  if (running?.how === 'value') {
    if (running.to === true) return 'start';
    return running.from === true ? 'stop' : undefined;
  }
  if (change.action === 'create') return undefined;
  if (hasPendingRestart(change)) return 'restart';
  return pendingActionsIn(change).length > 0 ? 'reload' : undefined;
}
