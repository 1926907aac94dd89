import { ResourceError } from '../contract/error.ts';
import type { Observed } from '../contract/provider.ts';

/** The state of an object on a database server. `connection` is `ok`, or the reason that the query could not run. */
export type OnServer<State> = Partial<State> & { readonly connection: string };

/** An unreachable server is a difference instead of an error, because the same apply may be about to start it. */
export const unreachable = <State>(reason: string): Observed<OnServer<State>> => ({
  is: 'present',
  state: { connection: reason } as OnServer<State>,
});

/** Returns the state, or undefined if the resource is absent. Throws if the server could not be reached. */
export function stateIfReached<State>(
  found: Observed<OnServer<State>>,
  product: string,
  client: string,
): Partial<State> | undefined {
  if (found.is === 'absent') return undefined;
  const reason = found.is === 'unknown' ? found.reason : found.state.connection;
  if (found.is === 'present' && reason === 'ok') return found.state;
  throw new ResourceError('unreachable', `cannot connect to ${product}: ${reason}`, {
    hint: `Check that the server runs, that ${client} is installed, and the \`server\` parameter. A resource that is being removed has the previous port, so apply with that port first.`,
  });
}
