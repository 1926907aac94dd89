import type { Change, InstanceId, Sha256 } from '@rolecall/protocol';
import { type ExclusiveRules, MAX_EXCLUSIVE_ENTRIES } from '@rolecall/protocol/exclusive-rules';

export const removesUnmanagedFiles = ({ kind, action }: Change): boolean => kind === 'exclusive' && action === 'update';

/** The plan of an `exclusive` resource is a diff that deletes one quoted path per line. */
const pathsIn = ({ differences }: Change): readonly string[] =>
  differences
    .flatMap((difference) => (difference.how === 'text' && difference.diff.match(/(?<=^-)".*"$/gm)) || [])
    .map((quoted) => JSON.parse(quoted));

/** Returns rules that spare the files of the other instances in `onHost`, and allow only the `planned` removals. */
export function exclusiveRulesFor(
  own: InstanceId,
  onHost: readonly { readonly instance: InstanceId; readonly job: unknown; readonly catalog: Sha256 | null }[],
  planned: readonly Change[],
): ExclusiveRules | undefined {
  const catalogs = onHost
    .flatMap(({ instance, job, catalog }) => (instance === own || job !== null ? [] : (catalog ?? [])))
    .slice(0, MAX_EXCLUSIVE_ENTRIES);
  const removable = planned.filter(removesUnmanagedFiles).flatMap(pathsIn).slice(0, MAX_EXCLUSIVE_ENTRIES);
  return catalogs.length + removable.length === 0 ? undefined : { catalogs, removable };
}
