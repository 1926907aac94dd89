import type { RawData } from 'ws';
import type { AgentSocket } from './agent-socket.ts';
import { Budget } from './budget.ts';

/** Returns a function to call for each incoming message. It pauses the socket while the host is over its rate limit. */
export function createThrottle(socket: AgentSocket): (data: RawData) => void {
  const budget = new Budget();
  let resumeTimer: NodeJS.Timeout | undefined;
  socket.on('close', () => clearTimeout(resumeTimer));
  return (data) => {
    const waitMs = budget.take(sizeOf(data));
    if (waitMs === 0) return;
    socket.pause();
    clearTimeout(resumeTimer);
    resumeTimer = setTimeout(() => socket.resume(), waitMs);
  };
}

const sizeOf = (data: RawData): number =>
  Array.isArray(data) ? data.reduce((sum, chunk) => sum + chunk.length, 0) : data.byteLength;
