import type { ArtifactRow, Sha256 } from '@rolecall/protocol';
import type { Blobs } from '../blobs/blobs.ts';

const MAX_MANIFEST_BYTES = 4 * 1024 ** 2;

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
    counts: new Map([...text.matchAll(/^count (\S+) (\d+)/gm)].map(([, name = '', count]) => [name, Number(count)])),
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
function findRegression(backup: Backup, next: Backup): string | undefined {
  if ((backup.manifests.length === 0) !== (next.manifests.length === 0))
    return 'cannot be compared with it, because only one of them has a manifest';
  for (const { identity, position = 0n } of backup.manifests) {
    const successors = next.manifests.filter((manifest) => manifest.identity === identity);
    if (successors.length === 0) return 'is from another data set';
    if (successors.every((manifest) => (manifest.position ?? position) < position)) return 'has older data';
  }
  return isMuchSmaller(next, backup) ? 'has less than half as much data' : undefined;
}

function isMuchSmaller(next: Backup, backup: Backup): boolean {
  const sizeOf = ({ files }: Backup): number => sum(files.map(({ size }) => size));
  const countOf = ({ manifests }: Backup, name: string): number =>
    sum(manifests.map(({ counts }) => counts.get(name) ?? 0));
  const names = backup.manifests.flatMap(({ counts }) => [...counts.keys()]);
  if (names.length === 0) return sizeOf(next) * 2 < sizeOf(backup);
  return names.some((name) => countOf(next, name) * 2 < countOf(backup, name));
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
  const held = new Map<Sha256, string>();
  const latestByName = new Map<string, Backup>();
  for (const [version, files] of Map.groupBy(stored, ({ version }) => version)) {
    const next = await readBackup(files, blobs);
    for (const backup of new Set(files.flatMap(({ name }) => latestByName.get(name) ?? []))) {
      const regression = findRegression(backup, next);
      if (regression === undefined) continue;
      for (const { sha256 } of backup.files) held.set(sha256, `the next backup (${version}) ${regression}`);
      for (const { sha256 } of files) held.set(sha256, 'it is needed for comparison with the previous backup');
    }
    for (const { name } of files) latestByName.set(name, next);
  }
  return held;
}
