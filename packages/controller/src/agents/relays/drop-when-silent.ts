import type { WebSocket } from 'ws';
import { RELAY_BEAT_MS, RELAY_MISSED_BEATS } from './messages.ts';

/** Terminates a relay's connection if the peer stays silent. It counts ticks, so a stall of this process is one tick. */
export function dropWhenSilent(socket: WebSocket): void {
  let missed = 0;
  const timer = setInterval(() => ++missed > RELAY_MISSED_BEATS && socket.terminate(), RELAY_BEAT_MS);
  socket.on('message', () => {
    missed = 0;
  });
  socket.once('close', () => clearInterval(timer));
}
