import { createReadStream } from 'node:fs';
import { open, rename, rm, stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { BackupManifest } from '@rolecall/controller/backup';
import {
  decryptIfSealed,
  discardPart,
  readBackup,
  type Sealing,
  sealingFor,
  writeAll,
} from '@rolecall/controller/backup';
import { syncDirectory } from '@rolecall/controller/store';
import { sizeText } from '@rolecall/protocol/byte-size';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { progressLine } from '../artifacts/progress.ts';
import type { Context } from '../context.ts';
import type { DatabaseOptions } from '../options/database-options.ts';
import { warn } from '../warn.ts';
import { type SealOptions, sealedFor } from './keys.ts';
import { partialPathFor, removeAbandonedPartials } from './partial-files.ts';
import { backupFrom } from './source.ts';

export interface BackupOptions extends SealOptions, DatabaseOptions {
  readonly without?: string;
  readonly allowIncomplete?: boolean;
}

const UNENCRYPTED = diagnostic(
  'controller_backup_not_encrypted',
  'the backup is not encrypted: anyone who can read it gets every secret and can impersonate this controller',
);

/** Writes a backup of the controller to a file or to standard output. */
export async function backUp(context: Context, file: string, options: BackupOptions): Promise<void> {
  const { without, allowIncomplete = false } = options;
  if (without !== undefined && without !== 'artifacts') {
    throw new ControllerError('usage', `--without must be "artifacts", got "${without}"`);
  }
  if (file === '-' && context.stdout.isTTY) {
    throw new ControllerError(
      'usage',
      'refusing to write a backup to a terminal; redirect standard output to a file or pipe',
    );
  }
  const encryptTo = sealedFor(options);
  const sealing: Sealing =
    encryptTo === undefined ? { seal: async (content) => content, keys: {} } : await sealingFor(encryptTo);
  const scope = { withoutArtifacts: without !== undefined, allowIncomplete };
  const source = backupFrom(context, scope, options);
  const content = await sealing.seal(source.content);
  if (file === '-') {
    await pipeline(Readable.from(content, { objectMode: false }), context.stdout);
    context.stderr.write('backup written; to verify the stored copy, pass it to `controller data check`\n');
  } else {
    const manifest = await writeVerified(context, resolve(file), content, sealing);
    context.stdout.write(`${file}: ${sizeText((await stat(file)).size)}, verified; ${contentsOf(manifest)}\n`);
  }
  await source.confirm();
  if (allowIncomplete)
    context.stderr.write(
      'the backup was not checked for missing keys or files, and omits any unknown files (--allow-incomplete)\n',
    );
  if (encryptTo === undefined) warn(context, 'controller', UNENCRYPTED);
}

/** Writes to a temporary file and verifies it before renaming, so that a failure never replaces an existing backup. */
async function writeVerified(
  context: Context,
  path: string,
  content: AsyncIterable<Uint8Array>,
  { keys }: Sealing,
): Promise<BackupManifest> {
  const tempPath = partialPathFor(path);
  const failToWrite = (cause: Error): never => {
    throw new ControllerError('unwritable', `cannot write ${path}: ${cause.message}`, { cause });
  };
  const writing = progressLine(context, `writing ${path}`);
  try {
    await removeAbandonedPartials(path);
    const file = await open(tempPath, 'wx', 0o600).catch(failToWrite);
    try {
      await writeAll(file, path, withProgress(content, writing.on));
      await file.sync();
    } finally {
      await file.close();
    }
    const manifest = await readBackup(path, decryptIfSealed(path, createReadStream(tempPath), keys), discardPart);
    await rename(tempPath, path).catch(failToWrite);
    syncDirectory(dirname(path));
    return manifest;
  } finally {
    writing.end();
    await rm(tempPath, { force: true });
  }
}

/** Passes a stream through, reporting the running byte count to `on`. */
export async function* withProgress(
  content: AsyncIterable<Uint8Array>,
  on: (bytes: number) => void,
): AsyncGenerator<Uint8Array> {
  let bytes = 0;
  for await (const chunk of content) {
    bytes += chunk.length;
    on(bytes);
    yield chunk;
  }
}

/** Summarizes what takes up space in a backup, to help decide whether to exclude artifacts. */
export function contentsOf({ parts, left }: BackupManifest): string {
  const sum = (prefix: string) =>
    sizeText(parts.filter(({ path }) => path.startsWith(prefix)).reduce((all, { size }) => all + size, 0));
  const without = left === 0 ? '' : `; excludes ${sizeText(left)} of artifacts`;
  return `store ${sum('store.db')}, artifacts and sites ${sum('blobs/')}${without}`;
}
