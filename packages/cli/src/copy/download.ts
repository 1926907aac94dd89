import { createHash, type Hash } from 'node:crypto';
import { appendFileSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Client } from '../client/client.ts';
import { runCopy, type Transfer } from './run-copy.ts';

/**
 * The checksum goes to stderr. It detects a file that was rewritten during the copy, and output that was altered. A log
 * that only grows is copied up to its initial size. Files in /proc have the size 0, but are not empty.
 */
const SEND = `[ -f "$1" ] || { echo "$1 is missing or not a regular file" >&2; exit 1; }
exec 3<"$1" && size=$(stat -Lc %s /dev/fd/3) && { [ "$size" != 0 ] || size=-0; } &&
  head -c "$size" /dev/fd/3 && head -c "$size" /dev/fd/3 | sha256sum >&2`;

/** Copies a file from each host to `DIRECTORY/HOST/NAME`. Returns the exit code. */
export async function download(client: Client, transfer: Transfer, directory: string): Promise<number> {
  const hashes = new Map<string, Hash>();
  const folderOf = (host: string) => join(directory, basename(host));
  const partOf = (host: string) => join(folderOf(host), `.rolecall-${process.pid}`);
  const hashOf = (host: string): Hash => {
    const known = hashes.get(host);
    if (known !== undefined) return known;
    mkdirSync(folderOf(host), { recursive: true });
    writeFileSync(partOf(host), '', { mode: 0o600 });
    const hash = createHash('sha256');
    hashes.set(host, hash);
    return hash;
  };
  try {
    return await runCopy(
      client,
      transfer,
      { argv: ['sh', '-c', SEND, 'send', transfer.path] },
      {
        write(host, bytes) {
          hashOf(host).update(bytes);
          appendFileSync(partOf(host), bytes);
        },
        finish(host, stderr) {
          if (!stderr.startsWith(hashOf(host).digest('hex'))) throw new Error('the file changed while it was copied');
          renameSync(partOf(host), join(folderOf(host), basename(transfer.path)));
        },
      },
    );
  } finally {
    for (const host of hashes.keys()) rmSync(partOf(host), { force: true });
  }
}
