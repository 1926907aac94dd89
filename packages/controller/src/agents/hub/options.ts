import type { HostName } from '@rolecall/protocol';
import type { Logger } from 'pino';
import type { Audit } from '../../store/audit-log/audit.ts';
import type { Database } from '../../store/core/database.ts';
import type { SmallCatalog } from './inline-catalog.ts';
import type { Renew } from './link.ts';

export const HELLO_WITHIN_MS = 10_000;
/** Maximum number of connections that have not completed the handshake. Further agents are told to retry. */
export const MAX_HANDSHAKES = 512;

export interface HubOptions {
  readonly database: Database;
  readonly audit: Audit;
  readonly log: Logger;
  /** Returns the URLs of all controllers. Call `announceAddresses` when they change. */
  readonly addresses?: () => readonly string[];
  /** The URLs that belong to this controller. All others are standbys. */
  readonly ownAddresses?: readonly string[];
  /** Looks up catalogs that can be sent inline. If omitted, agents download all catalogs. */
  readonly smallCatalog?: SmallCatalog;
  /** For tests: the minimum heartbeat interval, in milliseconds. */
  readonly beatMs?: number | undefined;
  /** For tests: the timeout for `hello`, in milliseconds. */
  readonly helloMs?: number | undefined;
  /** For tests: how long a connected agent has to answer a ping when another connects under its name, in milliseconds. */
  readonly cloneProbeMs?: number | undefined;
  /** For tests: how long a host gets no work after a clone was last seen, in milliseconds. */
  readonly cloneHoldMs?: number | undefined;
}

/** The authenticated peer of a new WebSocket connection. */
export interface Arrival {
  readonly host: HostName;
  /** Remote address. */
  readonly address: string;
  /** Expiry of its certificate, in milliseconds since the epoch. */
  readonly notAfter: number;
  /** The relay that the agent is connected to, if any. */
  readonly relay?: string;
  /** Issues a renewed certificate. */
  readonly renew?: Renew;
}
