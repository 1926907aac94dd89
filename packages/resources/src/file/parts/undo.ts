import type { Json } from '@rolecall/protocol';
import { ResourceError } from '../../contract/error.ts';
import type { Host } from '../../contract/host.ts';
import type { PathPrior, Prior } from '../../contract/prior.ts';
import type { Observed } from '../../contract/provider.ts';
import { decodeLossless, encodeLossless } from '../../host/lossless-text.ts';
import { capturePaths, restorePaths } from '../../host/path-prior.ts';
import type { FileParams } from '../resource.ts';
import { type OwnedPart, ownedParts } from './owned.ts';
import { type FileSpec, isInParts, setParts } from './parts.ts';
import { readPart } from './put-back.ts';
import { isWritten, type LetGo } from './release.ts';

/**
 * Captures a file before a write. If the write changes only some parts, the snapshot says so, and lists those that the
 * parameters no longer declare. A file that is about to be replaced by its seed is restored whole.
 */
export async function captureFile(
  host: Host,
  params: FileSpec,
  found?: Observed<{ readonly seeded?: boolean }>,
): Promise<Prior> {
  const paths = await capturePaths(host, [params.path]);
  const isReseeded = found?.is === 'present' && found.state.seeded === false;
  if (!isInParts(params) || isReseeded || paths[params.path] === null) return { paths };
  return { paths, released: (params.letGo ?? []).map(({ part }) => part as unknown as Json) };
}

/** Undoing some parts is validated like removing them, because the rest of the file, or the service's data, may need them now. */
export const restoreFile = (host: Host, { validate }: FileParams, { paths = {}, released }: Prior): Promise<void> =>
  restorePaths(host, paths, released === undefined ? undefined : validate);

/** Returns the snapshot's text, an empty one if the file did not exist, or undefined if it was not kept. */
function formerText(was: PathPrior | null): string | undefined {
  if (was === null) return '';
  return was.type === 'file' && was.content.kept
    ? decodeLossless(Buffer.from(was.content.base64, 'base64'))
    : undefined;
}

/** Returns `target` with these parts as they are in `source`. */
async function copyParts(path: string, parts: readonly OwnedPart[], source: string, target: string): Promise<string> {
  const letGo: LetGo[] = [];
  for (const part of parts) letGo.push({ part, value: await readPart(source, path, part, null) });
  return setParts(target, { path, encoding: 'utf8', letGo });
}

/**
 * Undoes only the run's own parts. Redis, for example, records its primary in its file, and an old value would break
 * the cluster.
 */
async function withOwnPartsUndone(params: FileParams, released: readonly OwnedPart[], then: string, now: string) {
  const own = [...released, ...ownedParts(params)];
  try {
    // If nobody else has written since, the snapshot is exact: it also has the old order and spelling.
    const replayed = [await copyParts(params.path, own, now, then), await setParts(then, params)];
    return replayed.includes(now) ? then : await copyParts(params.path, own, then, now);
  } catch (error) {
    // If the file has since become unparsable, its parts can't be separated. The plan shows that it is replaced
    // entirely.
    if (error instanceof ResourceError && error.code === 'unparsable') return then;
    throw error;
  }
}

/** Returns the snapshot to restore, adjusted so that it keeps what other roles, people and programs have written since. */
export async function priorBeside(
  host: Host,
  params: FileParams,
  prior: Prior,
  others: readonly FileParams[],
): Promise<Prior> {
  const { path } = params;
  const was = prior.paths?.[path] ?? null;
  const entry = await host.stat(path);
  const theirs = others.flatMap(ownedParts).filter(isWritten);
  const then = formerText(was);
  const released = prior.released as readonly OwnedPart[] | undefined;
  if (entry?.type !== 'file' || then === undefined || (theirs.length === 0 && released === undefined)) return prior;
  const { owner, group, mode } = entry;
  const now = decodeLossless(await host.readFile(path, { owner, mode }));
  const undone = released === undefined ? then : await withOwnPartsUndone(params, released, then, now);
  const text = await copyParts(path, theirs, now, undone);
  if (text === then) return prior;
  const content = { kept: true, base64: Buffer.from(encodeLossless(text)).toString('base64') } as const;
  const file: PathPrior = { ...(was?.type === 'file' ? was : { type: 'file', owner, group, mode }), content };
  return { ...prior, paths: { ...prior.paths, [path]: file } };
}
