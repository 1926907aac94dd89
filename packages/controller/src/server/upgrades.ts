import type { IncomingMessage, RequestListener } from 'node:http';
import type { Duplex } from 'node:stream';
import type { AllHandlers, Parts } from '../api/parts.ts';
import { acceptAgents } from './agents.ts';
import { acceptRelays } from './relays.ts';
import { acceptTabs } from './web/tabs.ts';

export type UpgradeListener = (request: IncomingMessage, socket: Duplex, head: Buffer) => void;

/** Routes websocket upgrades by path. `listener` serves the HTTP requests that relays forward. */
export function acceptUpgrades(parts: Parts, handlers: AllHandlers, listener: RequestListener): UpgradeListener {
  const agents = acceptAgents(parts);
  const tabs = acceptTabs(parts, handlers);
  const relays = acceptRelays(parts, listener);
  return (request, socket, head) => {
    if (request.url === '/tab') {
      // The browser may hang up while a new leader waits for its hosts.
      socket.on('error', () => {});
      void Promise.resolve(parts.reconnected).then(() => tabs(request, socket, head));
    } else if (request.url === '/relay') void relays(request, socket, head);
    else agents(request, socket, head);
  };
}
