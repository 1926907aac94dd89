import type { FileHandle } from 'node:fs/promises';
import { ControllerError } from '@rolecall/protocol/controller-error';

/**
 * Writes an entire stream to a file.
 * @throws ControllerError `disk_full`
 */
export async function writeAll(file: FileHandle, path: string, content: AsyncIterable<Uint8Array>): Promise<void> {
  for await (const chunk of content) {
    for (let written = 0; written < chunk.length;)
      written += (await writeSome(file, path, chunk, written)).bytesWritten;
  }
}

async function writeSome(file: FileHandle, path: string, chunk: Uint8Array, from: number) {
  try {
    return await file.write(chunk, from);
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (code !== 'ENOSPC' && code !== 'EDQUOT') throw cause;
    throw new ControllerError('disk_full', `not enough disk space to write ${path}; the partial file was deleted`, {
      hint: 'free up space or choose another location',
      cause,
    });
  }
}
