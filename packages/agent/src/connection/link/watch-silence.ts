import type { WebSocket } from 'ws';

/** Distinguishes these pings from heartbeats, whose pongs confirm output. */
const PAYLOAD = 'leader';

/**
 * Pings a quiet peer, and calls `onSilent` if nothing arrives for another interval. The function that it returns is
 * called if the peer responds after all. Returns a function that stops watching.
 */
export function watchSilence(socket: WebSocket, intervalMs: number, onSilent: () => () => void): () => void {
  let isPinged = false;
  let onRecovered: (() => void) | undefined;
  // The second interval starts with the ping, so a stall of this process does not count as the peer's silence.
  const timer = setTimeout(() => {
    if (isPinged) onRecovered = onSilent();
    else {
      isPinged = true;
      socket.ping(PAYLOAD);
      timer.refresh();
    }
  }, intervalMs);
  const heard = (): void => {
    isPinged = false;
    onRecovered?.();
    onRecovered = undefined;
    timer.refresh();
  };
  socket.on('message', heard).on('pong', heard);
  return () => {
    clearTimeout(timer);
    socket.off('message', heard).off('pong', heard);
  };
}
