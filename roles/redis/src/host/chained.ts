// A returning member may still follow a previous primary. Sentinel does not discover replicas of replicas, and takes
// minutes to correct a replica that it knows.
import { optional } from './errors.ts';
import type { Member } from './member.ts';
import { collectViews } from './survey.ts';

const respondsAsPrimary = async (member: Member, address: string): Promise<boolean> =>
  (await optional(member.server(address).replication()))?.upstream === null;

/** Returns the members that follow a server which does not respond as a primary. */
export async function chainedReplicas(member: Member): Promise<readonly string[]> {
  const chained = member.settings.peers.map(async (peer) => {
    const upstream = (await optional(member.server(peer).replication()))?.upstream;
    return upstream && !(await respondsAsPrimary(member, upstream.address)) ? [peer] : [];
  });
  return (await Promise.all(chained)).flat();
}

/** Returns the primary if a majority of the sentinels names it, none disagrees, and the server confirms it. */
export async function settledPrimary(member: Member): Promise<string | undefined> {
  const views = await collectViews(member);
  const named = views[0]?.primary;
  if (named === undefined || !member.isMajority(views.length)) return undefined;
  if (!views.every(({ primary, isSettled }) => isSettled && primary === named)) return undefined;
  return (await respondsAsPrimary(member, named)) ? named : undefined;
}

/** Tries only once, because the primary may change. Callers check the result, and ask the sentinels again. */
export async function redirect(member: Member, replica: string, primary: string): Promise<void> {
  const server = member.server(replica);
  await optional(server.follow(primary, member.settings.port));
  // Even without a reply, it may be following now. Nothing would notice later that its file is outdated.
  await optional(member.context.retry(() => server.saveConfiguration(), { timeout: '3s' }));
}

export async function unchainReplicas(member: Member): Promise<void> {
  for (const replica of await chainedReplicas(member)) {
    const primary = await settledPrimary(member);
    if (primary === undefined) return;
    if (replica !== primary) await redirect(member, replica, primary);
  }
}
