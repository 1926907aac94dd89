import type { Change } from '@rolecall/protocol';
import { type Disturbance, kinds } from '@rolecall/resources';

/** Returns how a change disrupts running services, according to its kind. */
export const disturbanceOf = (change: Change): Disturbance | undefined =>
  (kinds as Readonly<Record<string, { readonly disturbs?: (change: Change) => Disturbance | undefined } | undefined>>)[
    change.kind
  ]?.disturbs?.(change);

/** Returns a service's pending actions, from both planned and earlier changes, as `restart: KIND:KEY`. */
const pendingActionsIn = ({ differences }: Change): readonly unknown[] =>
  differences.flatMap((difference) =>
    difference.how === 'value' && difference.property === 'owed' && Array.isArray(difference.from)
      ? (difference.from as readonly unknown[])
      : [],
  );

export const hasPendingRestart = (change: Change): boolean =>
  pendingActionsIn(change).some((pending) => String(pending).startsWith('restart: '));

/**
 * Returns the resources in `togetherOn` that trigger a restart in these changes. `togetherOn` lists the resources, as
 * `KIND:KEY`, for which a rolling restart is not possible.
 */
export const sharedReasons = (changes: readonly Change[], togetherOn: readonly string[] = []): readonly string[] =>
  togetherOn.filter((id) => changes.some((change) => pendingActionsIn(change).includes(`restart: ${id}`)));
