import type { HostName } from '@rolecall/protocol';
import type { Logger } from 'pino';
import type { Audit } from '../audit/audit.ts';
import type { Database } from '../store/database.ts';
import type { SmallCatalog } from './give-catalog.ts';
import type { Renew } from './link.ts';

export interface HubOptions {
  readonly database: Database;
  readonly audit: Audit;
  readonly log: Logger;
  /** The URLs at which agents may look for this controller. */
  readonly addresses?: readonly string[];
  /** Catalogs that travel in a message; where nothing is said all are fetched. */
  readonly smallCatalog?: SmallCatalog;
  /** The shortest time between heartbeats, in milliseconds; for tests of silence. */
  readonly beatMs?: number | undefined;
  /** How long a greeting may take, in milliseconds; for tests of silence too. */
  readonly helloMs?: number | undefined;
  /** For tests: how long a connected agent has to answer a ping when another connects under its name, in milliseconds. */
  readonly cloneProbeMs?: number | undefined;
  /** For tests: how long a host gets no work after a clone was last seen, in milliseconds. */
  readonly cloneHoldMs?: number | undefined;
}

/** A websocket whose certificate was checked. */
export interface Arrival {
  readonly host: HostName;
  /** Where it comes from. */
  readonly address: string;
  /** The end of its certificate, in milliseconds since 1970. */
  readonly notAfter: number;
  /** Issues the certificate that comes after it. */
  readonly renew?: Renew;
}
