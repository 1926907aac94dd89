import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { join } from 'node:path';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { paddingOf, TAR_END, tarHeader } from '../tar/header.ts';
import { MANIFEST } from './manifest.ts';
import { removeSnapshot, type SnapshotOptions, takeSnapshot } from './snapshot.ts';

/**
 * Streams a backup of a data directory as a tar archive whose first entry is the manifest.
 * @throws ControllerError `damaged` if a file on disk does not match its checksum
 */
export async function* streamBackup(data: string, options: SnapshotOptions): AsyncGenerator<Uint8Array> {
  try {
    const { folder, manifest } = await takeSnapshot(data, options);
    const text = Buffer.from(`${JSON.stringify(manifest)}\n`);
    yield tarHeader({ name: MANIFEST, size: text.length });
    yield text;
    yield Buffer.alloc(paddingOf(text.length));
    for (const { path, size, sha256 } of manifest.parts) {
      yield tarHeader({ name: path, size });
      const hash = createHash('sha256');
      for await (const chunk of createReadStream(join(folder, path), { highWaterMark: 256 * 1024 })) {
        hash.update(chunk as Buffer);
        yield chunk as Buffer;
      }
      if (hash.digest('hex') !== sha256) throw damaged(join(data, path));
      yield Buffer.alloc(paddingOf(size));
    }
    yield TAR_END;
  } finally {
    await removeSnapshot(data, options.directory);
  }
}

const damaged = (path: string): ControllerError =>
  new ControllerError('damaged', `${path} is damaged: its content does not match its checksum`, {
    hint: 'check the disk; if the file is an artifact, add it again',
  });
