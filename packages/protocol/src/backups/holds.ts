/** As in retention.sh, a backup is held if the next one has less than this share of a count, until the newest has recovered. */
const MUCH_SMALLER = 0.5;
const RECOVERED = 0.9;
const SMALLER = 'has less than half as much data';
const OLDER = 'has older data';

/** The fields of a backup's manifest that retention compares. */
export interface Manifest {
  readonly identity: string | undefined;
  readonly position: bigint | undefined;
  readonly counts: ReadonlyMap<string, number>;
}

/** The size and manifests of a complete backup. */
export interface Measured {
  readonly bytes: number;
  readonly manifests: readonly Manifest[];
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

export function parseManifest(text: string): Manifest {
  const position = /^position (\d+)$/m.exec(text)?.[1];
  return {
    identity: /^identity (.+)$/m.exec(text)?.[1],
    position: position === undefined ? undefined : BigInt(position),
    counts: new Map(
      [...text.matchAll(/^count (\S+) (\d+)(?: (\d+))?/gm)].map(([, name = '', before, after = before]) => [
        name,
        Math.min(Number(before), Number(after)),
      ]),
    ),
  };
}

/** Returns why the next backup is no substitute for this one, or undefined if it is. */
function findRegression(backup: Measured, next: Measured, share: number): string | undefined {
  if ((backup.manifests.length === 0) !== (next.manifests.length === 0))
    return 'cannot be compared with it, because only one of them has a manifest';
  for (const { identity, position = 0n } of backup.manifests) {
    const successors = next.manifests.filter((manifest) => manifest.identity === identity);
    if (successors.length === 0) return 'is from another data set';
    if (successors.every((manifest) => (manifest.position ?? position) < position)) return OLDER;
    // A data set that is only one of several would be lost in the total.
    const own = backup.manifests.filter((manifest) => manifest.identity === identity);
    if (isSmaller({ ...next, manifests: successors }, { ...backup, manifests: own }, share)) return SMALLER;
  }
  return isSmaller(next, backup, share) ? SMALLER : undefined;
}

function isSmaller(next: Measured, backup: Measured, share: number): boolean {
  const countOf = ({ manifests }: Measured, name: string): number =>
    sum(manifests.map(({ counts }) => counts.get(name) ?? 0));
  const names = backup.manifests.flatMap(({ counts }) => [...counts.keys()]);
  if (names.length === 0) return next.bytes < backup.bytes * share;
  const total = sum(backup.manifests.flatMap(({ counts }) => [...counts.values()]));
  // Otherwise, a scratch database that is dropped every day would hold every backup.
  const matters = (name: string): boolean =>
    next.manifests.some(({ counts }) => counts.has(name)) || countOf(backup, name) * 10 >= total;
  return names.filter(matters).some((name) => countOf(next, name) < countOf(backup, name) * share);
}

export const KEPT_FOR_COMPARISON = 'it is needed for comparison with the previous backup';

/**
 * Returns why a backup must outlive its retention, given the later ones, oldest first. `reason` completes "the next
 * backup …". The backups in `evidence` must stay too, so that the next comparison comes to the same result.
 */
export function findHold<Backup extends Measured>(
  backup: Backup,
  later: readonly Backup[],
): { readonly reason: string; readonly evidence: readonly Backup[] } | undefined {
  const [next] = later;
  const reason = next && findRegression(backup, next, MUCH_SMALLER);
  if (next === undefined || reason === undefined) return undefined;
  // An older copy catches up in position and size, but never gets the writes that it missed.
  const older = later.find((other) => findRegression(backup, other, MUCH_SMALLER) === OLDER);
  if (older !== undefined) return { reason, evidence: [next, older] };
  return findRegression(backup, later.at(-1) ?? next, RECOVERED) === undefined
    ? undefined
    : { reason, evidence: [next] };
}
