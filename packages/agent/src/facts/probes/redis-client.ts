import { connect } from 'node:net';
import { decodeReply, encodeCommand, type Reply } from './resp.ts';

/** Limit on the combined size of the replies. An answer couldn't hold more. */
const MAX_REPLY_BYTES = 128 * 1024;

/**
 * Sends commands over a new connection and returns their replies in order. Rejects on a socket error or after
 * `timeoutMs`.
 */
export function sendRedisCommands(
  endpoint: { readonly host: string; readonly port: number },
  commands: readonly (readonly string[])[],
  timeoutMs: number,
): Promise<readonly Reply[]> {
  const { promise, resolve, reject } = Promise.withResolvers<readonly Reply[]>();
  const socket = connect(endpoint);
  const timer = setTimeout(() => reject(new Error(`timed out after ${timeoutMs} ms`)), timeoutMs);
  let received = Buffer.alloc(0);
  socket.on('connect', () => socket.write(commands.map(encodeCommand).join('')));
  socket.on('error', reject);
  socket.on('close', () => reject(new Error('the server closed the connection without responding')));
  socket.on('data', (chunk: Buffer) => {
    received = Buffer.concat([received, chunk]);
    try {
      const replies = decodeReplies(received, commands.length);
      if (replies !== undefined) resolve(replies);
    } catch (error) {
      reject(error);
    }
  });
  return promise.finally(() => {
    clearTimeout(timer);
    socket.destroy();
  });
}

/** Decodes `count` replies, or returns undefined if they haven't all arrived yet. */
function decodeReplies(received: Buffer, count: number): readonly Reply[] | undefined {
  const replies: Reply[] = [];
  for (let end = 0; replies.length < count;) {
    const next = decodeReply(received, end);
    if (next === undefined && received.length > MAX_REPLY_BYTES)
      throw new Error(`the reply exceeds ${MAX_REPLY_BYTES / 1024} KiB`);
    if (next === undefined) return undefined;
    replies.push(next.reply);
    end = next.end;
  }
  return replies;
}
