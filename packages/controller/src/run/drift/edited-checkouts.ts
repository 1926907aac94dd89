import type { Change, Sha256, Warning } from '@rolecall/protocol';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import type { Services } from '../../contract/services.ts';

interface PlanResult {
  readonly changes: readonly Change[];
  readonly warnings?: readonly Warning[] | undefined;
}

/**
 * Returns a plan's changes, plus one for each git checkout with edited files. An apply never discards those edits, so a
 * plan only warns about them, but they are drift.
 */
export async function withEditedCheckouts(
  blobs: Services['blobs'],
  catalog: Sha256,
  { changes, warnings = [] }: PlanResult,
): Promise<readonly Change[]> {
  const edited = warnings.filter(
    ({ kind, key }) => kind === 'git' && !changes.some((change) => change.kind === kind && change.key === key),
  );
  if (edited.length === 0) return changes;
  const kept = (await resourcesIn(blobs, catalog)).flatMap(({ kind, key, source }, index): readonly Change[] => {
    const reason = edited.find((warning) => warning.kind === kind && warning.key === key)?.sentence;
    return reason === undefined ? [] : [{ index, kind, key, action: 'keep', differences: [], reason, source }];
  });
  return [...changes, ...kept];
}
