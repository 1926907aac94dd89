import type { EventEmitter } from 'node:events';
import type { Socket } from '@rolecall/protocol/send-queue';

/** The subset of a `ws` websocket that the hub uses. A channel through a relay has it too. */
export interface AgentSocket extends Socket, EventEmitter {
  ping(payload?: Buffer): void;
  pause(): void;
  resume(): void;
  close(code: number, reason: string): void;
  terminate(): void;
}
