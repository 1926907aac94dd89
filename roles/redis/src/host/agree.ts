import { diagnostic, ProgramError } from '@rolecall/roles/program';
import { MASTER } from '../paths.ts';
import { chainedReplicas, settledPrimary, unchainReplicas } from './chained.ts';
import type { View } from './client/sentinel.ts';
import { NotYet, optional } from './errors.ts';
import type { Member } from './member.ts';
import { collectViews } from './survey.ts';
import { throttle } from './throttle.ts';

const MAX_ROUNDS = 5;

const countsOf = ({ quorum, otherSentinels, replicas }: View): string => `${quorum} ${otherSentinels} ${replicas}`;
const expectedCounts = ({ settings: { quorum, peers } }: Member): string =>
  `${quorum} ${peers.length - 1} ${peers.length - 1}`;

/** Whether the sentinels know exactly the current members. An offline sentinel is updated by a later apply. */
export const knowMembers = (member: Member, views: readonly View[]): boolean =>
  views.every((view) => countsOf(view) === expectedCounts(member));

/** Throws `NotYet` if no sentinel gives its view, for example because they all reject the password. */
export async function isAgreed(member: Member): Promise<boolean> {
  const views = await collectViews(member);
  if (views.length === 0) throw new NotYet(`no sentinel could be queried: see ${member.settings.engine}-member state`);
  if (!knowMembers(member, views)) return false;
  return (await chainedReplicas(member)).length === 0 || (await settledPrimary(member)) === undefined;
}

/** Returns every host on which any member's sentinel knows a sentinel or a replica. */
async function knownHosts(member: Member): Promise<ReadonlySet<string>> {
  const { peers, port, sentinelPort } = member.settings;
  const hosts = new Set<string>();
  for (const sentinel of peers.map((peer) => member.sentinel(peer))) {
    for (const known of (await optional(sentinel.otherSentinels())) ?? [])
      if (known.port === sentinelPort) hosts.add(known.address);
    for (const known of (await optional(sentinel.replicas())) ?? []) if (known.port === port) hosts.add(known.address);
  }
  return hosts;
}

/**
 * Departed members may keep running until their dependents are updated. Without the password a sentinel does not
 * announce itself, and a server that follows no primary is not discovered as a replica.
 */
async function hideDepartedMembers(member: Member): Promise<void> {
  const { peers, port, quorum } = member.settings;
  const primary = await optional(member.sentinel().primary());
  if (primary === undefined) return;
  for (const host of await knownHosts(member)) {
    if (host === primary || peers.includes(host)) continue;
    await optional(member.sentinel(host).monitorWithoutPassword({ address: primary, port }, quorum));
    await optional(member.server(host).stopFollowing());
  }
}

async function correctSentinel(member: Member, address: string): Promise<void> {
  const { quorum, peers } = member.settings;
  const { clock, retry, warn } = member.context;
  const sentinel = member.sentinel(address);
  const expected = expectedCounts(member);
  const whenUnchainIsDue = throttle(clock, { everyMs: 5_000 });
  const whenResetIsDue = throttle(clock, { everyMs: 20_000, firstAfterMs: 0 });
  let wasReset = false;
  const reset = async (): Promise<void> => {
    await hideDepartedMembers(member);
    wasReset = true;
    await optional(sentinel.reset());
  };
  const correct = async (): Promise<void> => {
    // After a reset, one missed reply must not count as "offline", or the next sentinel would be reset too early.
    const view = await optional(retry(() => sentinel.view(), { timeout: wasReset ? '30s' : 0 }));
    if (view === undefined)
      return warn(diagnostic('redis_sentinel_down', `the sentinel on ${address} could not be queried`));
    if (countsOf(view) === expected) return;
    await whenUnchainIsDue(() => unchainReplicas(member));
    if (view.quorum !== quorum) await optional(sentinel.set('quorum', quorum));
    if (Math.max(view.otherSentinels, view.replicas) >= peers.length) await whenResetIsDue(reset);
    throw new NotYet(
      `the sentinel on ${address} reports quorum, sentinels and replicas as '${countsOf(view)}', expected '${expected}'`,
    );
  };
  await member.waitFor(correct, { timeout: '3m', interval: 500 });
}

export async function correctMembership(member: Member): Promise<void> {
  await unchainReplicas(member);
  // One at a time, because a sentinel that was just reset cannot take part in a failover.
  for (const peer of member.settings.peers) await correctSentinel(member, peer);
}

export async function agree(member: Member): Promise<void> {
  const { engine, sentinelPort } = member.settings;
  for (let round = 1; !(await member.waitFor(() => isAgreed(member), { timeout: '1m' })); round++) {
    if (round > MAX_ROUNDS)
      throw new ProgramError(
        `the sentinels did not reach agreement: see ${engine}-cli -p ${sentinelPort} sentinel master ${MASTER}`,
      );
    await correctMembership(member);
  }
}
