import type { View } from './client/sentinel.ts';
import { optional } from './errors.ts';
import type { Member } from './member.ts';

export interface Report extends View {
  readonly sentinel: string;
}

/** The combined reports of the sentinels. A single one may be stalled or cut off. */
export interface Survey {
  /** One for each sentinel that responded. */
  readonly reports: readonly Report[];
  readonly responding: readonly string[];
  /** The primary of the latest failover, if a majority names it and no sentinel is about to replace it. */
  readonly confirmedPrimary: string | undefined;
  /** Whether another member has been promoted, or may be at any moment. */
  readonly mayBeReplaced: boolean;
}

/** Returns the views of the members' sentinels that respond. */
export async function collectViews(member: Member): Promise<readonly View[]> {
  const views = await Promise.all(member.settings.peers.map((peer) => optional(member.sentinel(peer).view())));
  return views.filter((view) => view !== undefined);
}

async function reportOf(member: Member, address: string): Promise<Report> {
  const sentinel = member.with({ timeoutMs: 2_000 }).sentinel(address);
  // In the opposite order, a promotion between the two requests would show in neither reply.
  const view = await sentinel.view();
  return { ...view, primary: await sentinel.primary(), sentinel: address };
}

export async function surveySentinels(member: Member): Promise<Survey> {
  const { address } = member.settings;
  const replies = await Promise.all([address, ...member.others].map((peer) => optional(reportOf(member, peer))));
  const reports = replies.filter((report) => report !== undefined);
  const newest = reports.filter(({ epoch }) => reports.every((other) => other.epoch <= epoch));
  // Sentinels with the same epoch may disagree.
  const candidates = [...new Set(newest.map(({ primary }) => primary))];
  const votes = reports.filter(({ primary }) => primary === candidates[0]).length;
  const isPending = reports.some(({ hasPendingFailover }) => hasPendingFailover);
  return {
    reports,
    responding: reports.map(({ sentinel }) => sentinel),
    confirmedPrimary: candidates.length === 1 && !isPending && member.isMajority(votes) ? candidates[0] : undefined,
    mayBeReplaced: isPending || candidates.some((candidate) => candidate !== address),
  };
}
