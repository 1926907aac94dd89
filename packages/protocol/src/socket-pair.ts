import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import type { Readable, Writable } from 'node:stream';

/** The payload of the HTTP/2 ping that makes a tunnelled host keep its identity. Exactly eight bytes. */
export const KEEP_PING = 'identity';

/**
 * Returns a real socket that reads from and writes to two pipes. Node's HTTP/2 accepts any Duplex too, but then fails an
 * internal assertion when the stream closes. `parent` is a directory for a temporary file.
 */
export async function socketFor(readable: Readable, writable: Writable, parent: string): Promise<Socket> {
  const directory = mkdtempSync(join(parent, 'rolecall-'));
  const server = createServer();
  try {
    const path = join(directory, 'socket');
    await once(server.listen(path), 'listening');
    const near = connect(path);
    const [[far]] = (await Promise.all([once(server, 'connection'), once(near, 'connect')])) as [[Socket], unknown];
    const close = (): void => void far.destroy();
    for (const stream of [readable, writable, far]) stream.on('error', close);
    readable.on('end', close).on('close', close);
    // Keep reading, or the other process could block before it exits.
    far.on('close', () => readable.unpipe(far).resume());
    readable.pipe(far).pipe(writable);
    return near;
  } finally {
    server.close();
    rmSync(directory, { recursive: true, force: true });
  }
}
