import { ask, type Host, type RecipeContext, type Step, step } from '@rolecall/roles';
import { readStatuses } from './answers.ts';
import { AS_CLIENT, etcdctl } from './etcdctl.ts';
import type { Params } from './params.ts';
import { checkEtcdHealth, type Decision } from './topology.ts';

export type Context = RecipeContext<Params, Decision>;

/** Timeout for querying all members. Each member that is down adds its own timeout. */
export const ALL_MEMBERS_TIMEOUT_MS = 25_000;
/** Enough for a snapshot of 8 GiB on a slow disk. */
export const SNAPSHOT_DEADLINE = '1h';

/**
 * Returns the hosts whose member responded, because a step runs on the first connected host even if its member is down.
 */
export function answering({ decided }: Pick<Context, 'decided'>, hosts: readonly Host[]): readonly Host[] {
  const found = hosts.filter(({ name }) => !decided.silent?.includes(name));
  return found.length > 0 ? found : hosts;
}

const healthCheck = (context: Context, members: readonly Host[]) => ({
  on: answering(context, members),
  ask: ask.command(etcdctl(context.params, 'endpoint', 'status', '--cluster', '-w', 'json'), {
    ...AS_CLIENT,
    timeoutMs: ALL_MEMBERS_TIMEOUT_MS,
    until: (answer) => checkEtcdHealth(readStatuses(answer), members.length, members.length),
  }),
});

export const requireHealthy = (context: Context, members: readonly Host[]): Step =>
  step.require('healthy', 'all members are healthy and in sync', healthCheck(context, members));

/** The deadline is short because new members already have their data, and time spent catching up does not count. */
export const waitUntilHealthy = (context: Context, members: readonly Host[]): Step =>
  step.wait('whole', `all ${members.length} members are healthy and in sync`, {
    ...healthCheck(context, members),
    deadline: '2m',
  });
