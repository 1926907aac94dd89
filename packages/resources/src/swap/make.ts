import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { runChecked } from '../host/checked.ts';
import { requireRootOwnedPath } from '../host/own-path.ts';
import { signatureOf } from '../host/signature.ts';
import { dropFile } from '../host/system-file.ts';
import { mountContaining, systemMounts } from '../mount/mounted.ts';
import { swapOff } from './active.ts';
import type { SwapParams } from './resource.ts';

type SwapSpace = Pick<SwapParams, 'path' | 'sizeMiB'>;

const TIMEOUT_MS = 600_000;
const MIB = 1024 * 1024;

const run = (host: Host, path: string, argv: readonly string[]): Promise<unknown> =>
  runChecked(host, `failed to prepare ${path} for swap`, { argv, timeoutMs: TIMEOUT_MS });

/** Returns the size of the file at `path`, or null if there is none. */
export async function fileSizeMiB(host: Host, path: string): Promise<number | null> {
  const entry = await host.stat(path);
  return entry?.type === 'file' ? Math.round(entry.size / MIB) : null;
}

/** Returns the step that turns `path` into the declared swap space. Throws if that could destroy data. */
export async function preparationOf(host: Host, { path, sizeMiB }: SwapSpace): Promise<'none' | 'format' | 'create'> {
  const entry = await host.stat(path);
  if (entry === undefined) {
    if (sizeMiB !== undefined) return 'create';
    throw new ResourceError('no_device', `the swap device or file ${path} does not exist.`, {
      hint: 'Correct the path, or set `sizeMiB` to create a file.',
    });
  }
  if (sizeMiB !== undefined && entry.type !== 'file')
    throw new ResourceError('not_blank', `${path} is not a regular file, so \`sizeMiB\` cannot apply to it.`);
  if (sizeMiB !== undefined && entry.size === 0) return 'create';
  const found = await signatureOf(host, path);
  if (found.is === 'unknown') throw new ResourceError('unknown_device', found.reason);
  if (found.is === 'held' && found.type === 'swap')
    return sizeMiB === undefined || sizeMiB === (await fileSizeMiB(host, path)) ? 'none' : 'create';
  // Most files have no signature, so only a device counts as blank.
  if (found.is === 'blank' && path.startsWith('/dev/') && entry.type !== 'file') return 'format';
  const contents = found.is === 'held' ? found.what : 'data that is not swap';
  throw new ResourceError('not_blank', `refusing to use ${path} for swap: it holds ${contents}.`, {
    hint: 'Correct the path. If you do not need the contents, delete the file or wipe the device yourself.',
  });
}

/** Builds the file under another name, so that a full disk or a power cut leaves the existing swap file usable. */
async function createFile(host: Host, { path, sizeMiB }: SwapSpace): Promise<void> {
  const draft = `${path}.rolecall-new`;
  await host.writeFile(draft, { content: new Uint8Array(), owner: 'root', group: 'root', mode: 0o600 });
  try {
    // btrfs swaps only to files without copy-on-write, which can be turned off only while a file is empty.
    if (mountContaining(await systemMounts(host), path)?.type === 'btrfs')
      await run(host, path, ['chattr', '+C', draft]);
    await run(host, path, ['fallocate', '--length', `${sizeMiB}MiB`, '--', draft]);
    await run(host, path, ['mkswap', '--', draft]);
    await swapOff(host, path);
    await run(host, path, ['mv', '--no-target-directory', '--', draft, path]);
  } finally {
    await dropFile(host, draft);
  }
}

/** Ensures that `path` is formatted as swap and has the declared size. Resizing a swap file turns it off. */
export async function makeSwap(host: Host, space: SwapSpace): Promise<void> {
  await requireRootOwnedPath(host, space.path);
  const preparation = await preparationOf(host, space);
  if (preparation === 'create') await createFile(host, space);
  if (preparation === 'format') await run(host, space.path, ['mkswap', '--', space.path]);
}

/** Deletes a swap file. Any other file at that path is kept. */
export async function deleteSwapFile(host: Host, path: string): Promise<void> {
  if ((await host.stat(path))?.type !== 'file') return;
  const found = await signatureOf(host, path);
  if (found.is === 'unknown') throw new ResourceError('unknown_device', found.reason);
  if (found.is === 'held' && found.type === 'swap') await host.removeEntry(path);
}
