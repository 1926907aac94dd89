import { spawn } from 'node:child_process';
import type { FileHandle } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { createGunzip, createZstdDecompress } from 'node:zlib';
import type { Unpacking } from '@rolecall/resources';
import { PLAIN_ENVIRONMENT } from '../host/commands/environment.ts';
import { isRhel, systemPython } from '../host/family.ts';
import { archiveError } from './archive-error.ts';
import { decompressChunks, fileChunks } from './chunks.ts';
import type { ArchiveEntry, Entries } from './entry.ts';
import { readTar } from './tar.ts';
import { readZip } from './zip.ts';

type Archive = Pick<Unpacking, 'format' | 'as' | 'maxBytes' | 'maxEntries'>;
type Chunks = AsyncIterable<Uint8Array>;

/**
 * Returns the entries of a downloaded and verified file. It reads from the descriptor, so it doesn't matter if the path
 * has since been replaced.
 */
export async function openArchive(file: FileHandle, archive: Archive): Promise<Entries> {
  const { size } = await file.stat();
  const whole = (): Chunks => fileChunks(file, 0, size);
  switch (archive.format) {
    case 'file':
      return single({ type: 'file', name: archive.as.name, mode: archive.as.mode, content: whole() });
    case 'zip':
      return readZip(file);
    case 'tar':
      return readTar(whole());
    case 'tar.gz':
      return readTar(bounded(decompressChunks(whole(), createGunzip()), archive));
    case 'tar.zst':
      return readTar(bounded(decompressChunks(whole(), createZstdDecompress()), archive));
    case 'tar.xz':
      return readTar(bounded(decompressXz(whole(), size), archive));
    case 'deb':
      if (isRhel()) throw archiveError('the format deb needs dpkg, which the RHEL family does not have');
      return readTar(bounded(pipeThrough(DPKG_DEB, whole()), archive));
  }
}

async function* single(entry: ArchiveEntry): AsyncGenerator<ArchiveEntry> {
  yield entry;
}

/** Upper bound on the header and padding bytes per entry. */
const OVERHEAD = 4096;

/** Limits the decompressed size before parsing, which also stops endless headers. */
async function* bounded(chunks: Chunks, { maxBytes, maxEntries }: Archive): Chunks & AsyncGenerator<Uint8Array> {
  let remaining = maxBytes + maxEntries * OVERHEAD;
  for await (const chunk of chunks) {
    remaining -= chunk.length;
    if (remaining < 0) throw archiveError(`it unpacks to more than ${maxBytes} bytes`);
    yield chunk;
  }
}

const DPKG_DEB = ['dpkg-deb', '--fsys-tarfile', '-'];
const PYTHON_UNXZ = 'import lzma, shutil, sys; shutil.copyfileobj(lzma.open(sys.stdin.buffer), sys.stdout.buffer)';

/** Uses dpkg or Python, because `xz` may be missing. They only decompress: we validate the names ourselves. */
const decompressXz = (chunks: Chunks, size: number): Chunks =>
  isRhel()
    ? pipeThrough([systemPython(), '-I', '-c', PYTHON_UNXZ], chunks)
    : pipeThrough(DPKG_DEB, asDeb(chunks, size));

async function* pipeThrough([program = '', ...args]: readonly string[], chunks: Chunks): AsyncGenerator<Uint8Array> {
  const child = spawn(program, args, { stdio: ['pipe', 'pipe', 'pipe'], env: PLAIN_ENVIRONMENT });
  const ended = new Promise<number | null>((resolve) => {
    child.once('error', () => resolve(127));
    child.once('close', resolve);
  });
  let stderr = '';
  child.stderr.on('data', (text: Buffer) => {
    stderr = (stderr + text.toString()).slice(-1000);
  });
  // The program may exit before it has read all of its input.
  child.stdin.on('error', () => {});
  Readable.from(chunks, { objectMode: false })
    .on('error', () => child.kill('SIGKILL'))
    .pipe(child.stdin);
  try {
    for await (const chunk of child.stdout) yield chunk as Buffer;
    const exitCode = await ended;
    if (exitCode !== 0) throw archiveError(`${program} cannot read it: ${stderr.trim()}`);
  } finally {
    child.kill('SIGKILL');
  }
}

/** Builds the header of an `ar` archive member. See deb(5). */
const arHeader = (name: string, size: number): string =>
  `${name.padEnd(16)}${'0'.padEnd(12)}${'0'.padEnd(6)}${'0'.padEnd(6)}${'100644'.padEnd(8)}${String(size).padEnd(10)}\`\n`;

async function* asDeb(chunks: Chunks, size: number): AsyncGenerator<Uint8Array> {
  const head = `!<arch>\n${arHeader('debian-binary', 4)}2.0\n${arHeader('control.tar', 0)}${arHeader('data.tar.xz', size)}`;
  yield Buffer.from(head);
  yield* chunks;
  if (size % 2 === 1) yield Buffer.from('\n');
}
