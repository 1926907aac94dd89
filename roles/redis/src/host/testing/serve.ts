import type { Socket } from 'node:net';
import { ReplyError } from '../errors.ts';

function encode(reply: unknown): string {
  if (Array.isArray(reply)) return `*${reply.length}\r\n${reply.map(encode).join('')}`;
  if (typeof reply === 'bigint') return `:${reply}\r\n`;
  return `$${Buffer.byteLength(String(reply))}\r\n${reply}\r\n`;
}

/**
 * Returns a connection listener that serves a fake over Redis's protocol. If `handle` returns undefined, there is no
 * reply. If it throws anything but a `ReplyError`, the connection is closed.
 */
export const serve = (handle: (command: readonly string[]) => unknown) => (socket: Socket) => {
  let received = '';
  socket.on('error', () => socket.destroy());
  socket.setEncoding('utf8').on('data', (chunk) => {
    received += chunk;
    const [header = '', ...lines] = received.split('\r\n');
    if (lines.length <= 2 * Number(header.slice(1))) return;
    received = '';
    try {
      const reply = handle(lines.filter((_, index) => index % 2 === 1));
      if (reply !== undefined) socket.write(encode(reply));
    } catch (error) {
      if (error instanceof ReplyError) socket.write(`-${error.message}\r\n`);
      else socket.destroy();
    }
  });
};
