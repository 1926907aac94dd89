import type { ArtifactRow, Sha256 } from '@rolecall/protocol';
import type { Blobs } from '../blobs/blobs.ts';

const MAX_MANIFEST_BYTES = 4 * 1024 ** 2;
/** As on hosts, a backup is held if the next one has less than this share of a count, until the newest has recovered. */
const MUCH_SMALLER = 0.5;
const RECOVERED = 0.9;
const OLDER = 'has older data';

/** The fields of a backup's manifest that retention compares. */
interface Manifest {
  readonly identity: string | undefined;
  readonly position: bigint | undefined;
  readonly counts: ReadonlyMap<string, number>;
}

/** The files that one run of a recipe has stored. */
interface Backup {
  readonly files: readonly ArtifactRow[];
  readonly manifests: readonly Manifest[];
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

function parseManifest(text: string): Manifest {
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

async function readBackup(files: readonly ArtifactRow[], blobs: Pick<Blobs, 'get'>): Promise<Backup> {
  const manifests: Manifest[] = [];
  for (const { name, size, sha256 } of files) {
    if (name.endsWith('.manifest') && size <= MAX_MANIFEST_BYTES)
      manifests.push(parseManifest(new TextDecoder().decode(await blobs.get(sha256))));
  }
  return { files, manifests: manifests.filter(({ identity }) => identity !== undefined) };
}

/** Returns why the next backup is no substitute for this one, or undefined if it is. */
function findRegression(backup: Backup, next: Backup, share: number): string | undefined {
  if ((backup.manifests.length === 0) !== (next.manifests.length === 0))
    return 'cannot be compared with it, because only one of them has a manifest';
  for (const { identity, position = 0n } of backup.manifests) {
    const successors = next.manifests.filter((manifest) => manifest.identity === identity);
    if (successors.length === 0) return 'is from another data set';
    if (successors.every((manifest) => (manifest.position ?? position) < position)) return OLDER;
  }
  return isSmaller(next, backup, share) ? 'has less than half as much data' : undefined;
}

function isSmaller(next: Backup, backup: Backup, share: number): boolean {
  const sizeOf = ({ files }: Backup): number => sum(files.map(({ size }) => size));
  const countOf = ({ manifests }: Backup, name: string): number =>
    sum(manifests.map(({ counts }) => counts.get(name) ?? 0));
  const names = backup.manifests.flatMap(({ counts }) => [...counts.keys()]);
  if (names.length === 0) return sizeOf(next) < sizeOf(backup) * share;
  const total = sum(backup.manifests.flatMap(({ counts }) => [...counts.values()]));
  // Otherwise, a scratch database that is dropped every day would hold every backup.
  const matters = (name: string): boolean =>
    next.manifests.some(({ counts }) => counts.has(name)) || countOf(backup, name) * 10 >= total;
  return names.filter(matters).some((name) => countOf(next, name) < countOf(backup, name) * share);
}

/**
 * Returns the files that pruning must keep, with the reason: the last backup before one from another, older or much
 * smaller data set. That next backup stays too, so that a later pruning comes to the same result.
 */
export async function heldBackups(
  artifacts: readonly ArtifactRow[],
  blobs: Pick<Blobs, 'get'>,
): Promise<ReadonlyMap<Sha256, string>> {
  const stored = artifacts
    .filter(({ operator, incomplete }) => /^host /i.test(operator) && incomplete !== true)
    .toSorted((a, b) => a.added - b.added);
  const backups: Backup[] = [];
  for (const files of Map.groupBy(stored, ({ version }) => version).values())
    backups.push(await readBackup(files, blobs));
  const held = new Map<Sha256, string>();
  for (const [index, backup] of backups.entries()) {
    const names = new Set(backup.files.map(({ name }) => name));
    const isSuccessor = ({ files }: Backup, at: number): boolean =>
      at > index && files.some(({ name }) => names.has(name));
    const next = backups.find(isSuccessor);
    const regression = next && findRegression(backup, next, MUCH_SMALLER);
    if (next === undefined || regression === undefined) continue;
    // An older copy catches up in position and size, but never gets the writes that it missed.
    const later = backups.filter(isSuccessor);
    const older = later.find((other) => findRegression(backup, other, MUCH_SMALLER) === OLDER);
    if (older === undefined && findRegression(backup, later.at(-1) ?? next, RECOVERED) === undefined) continue;
    for (const { sha256 } of backup.files)
      held.set(sha256, `the next backup (${next.files[0]?.version}) ${regression}`);
    for (const { sha256 } of [...next.files, ...(older?.files ?? [])])
      held.set(sha256, 'it is needed for comparison with the previous backup');
  }
  return held;
}
