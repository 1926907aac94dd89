import type { ProgramContext } from '@rolecall/roles/program';
import { connect } from './cql/connect.ts';
import { ping } from './cql/ping.ts';
import type { Session } from './cql/session.ts';
import type { Settings } from './settings.ts';
import { type Streams, systemStreams } from './streams.ts';

/** The context of a task on a member. A fault sweep replaces all of it. */
export interface Context extends ProgramContext<Settings> {
  readonly streams: Streams;
  /** Logs in as the superuser, by default to this member. */
  connect(options?: { readonly host?: string; readonly login?: string }): Promise<Session>;
  /** Fails unless a member accepts clients. */
  ping(host?: string): Promise<void>;
}

export const memberContext = (context: ProgramContext<Settings>): Context => ({
  ...context,
  streams: systemStreams,
  connect: (options) => connect(context, options),
  ping: (host) => ping(context.settings.client, host),
});
