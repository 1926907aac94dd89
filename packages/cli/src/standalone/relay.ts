import { performServerHandshake, type ServerHttp2Stream } from 'node:http2';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import type { Readable, Writable } from 'node:stream';
import { KEEP_PING, socketFor } from '@rolecall/protocol/socket-pair';

const PING_MS = 15_000;

export interface Relay {
  /** Makes the host keep its identity. Resolves once it has confirmed that, or the tunnel has closed. */
  keepIdentity(): Promise<void>;
}

/**
 * Serves the other end of `agent tunnel`: connects each of its streams to the controller's port, once `admit` has
 * resolved to true.
 */
export async function relay(
  pipes: { readonly readable: Readable; readonly writable: Writable },
  port: number,
  admit: () => Promise<boolean>,
): Promise<Relay> {
  const session = performServerHandshake(await socketFor(pipes.readable, pipes.writable, tmpdir()));
  const timer = setInterval(() => session.destroyed || session.closed || session.ping(() => {}), PING_MS).unref();
  // The exit of the process behind the pipes reports any failure.
  session.on('error', () => {}).on('close', () => clearInterval(timer));
  session.on('stream', async (stream: ServerHttp2Stream) => {
    stream.on('error', () => {});
    if (!(await admit()) || stream.destroyed || stream.closed) return stream.close();
    stream.respond({ ':status': 200 });
    const socket = connect(port, '127.0.0.1').on('error', () => stream.close());
    stream.on('close', () => socket.destroy());
    socket.pipe(stream).pipe(socket);
  });
  return {
    keepIdentity: () =>
      new Promise((resolve) => {
        if (session.destroyed || session.closed) resolve();
        else session.ping(Buffer.from(KEEP_PING), () => resolve());
      }),
  };
}
