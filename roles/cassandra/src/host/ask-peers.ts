import { diagnostic, messageOf, ProgramError } from '@rolecall/roles/program';
import { expandAddress } from '../addresses.ts';
import type { Context } from './context.ts';
import { UNTRUSTED } from './cql/endpoint.ts';
import { execute } from './cql/queries.ts';
import { INVALID_QUERY, ServerError, type Session } from './cql/session.ts';

interface Reply {
  readonly opinion: 'member' | 'removed' | 'replacing' | 'untrusted';
  /** The error, if the check for a running replacement failed. */
  readonly doubt?: string;
}

const withTimeout = <T>({ clock }: Context, work: Promise<T>): Promise<T> =>
  Promise.race([work, clock.sleep('8s').then(() => Promise.reject(new ProgramError('timed out after 8s')))]);

/** A row without tokens is stale. */
async function isListed(session: Session, address: string): Promise<boolean> {
  const rows = await execute(session, 'SELECT peer, tokens FROM system.peers', 'ONE');
  return rows.some(([peer = '', tokens]) => expandAddress(peer) === address && tokens);
}

async function isBeingReplaced(session: Session, address: string): Promise<boolean> {
  const prefixes = [`BOOT_REPLACE,${address}:`, `BOOT_REPLACE,[${address}]:`];
  const rows = await execute(session, 'SELECT status_with_port FROM system_views.gossip_info', 'ONE');
  return rows.some(([status = '']) => prefixes.some((prefix) => status.startsWith(prefix)));
}

async function askPeer(context: Context, host: string): Promise<Reply> {
  const address = expandAddress(context.settings.client.address);
  const connecting = context.connect({ host });
  const listing = connecting.then((session) => isListed(session, address));
  const opinion = (await withTimeout(context, listing)) ? 'member' : 'removed';
  using session = await connecting;
  try {
    return { opinion: (await withTimeout(context, isBeingReplaced(session, address))) ? 'replacing' : opinion };
  } catch (error) {
    // The table resolves host names, so it can time out while the peer is healthy.
    const lacksTable = error instanceof ServerError && error.code === INVALID_QUERY;
    return { opinion, doubt: `${host}: ${lacksTable ? 'its release does not report that' : messageOf(error)}` };
  }
}

const replyFromError = (error: unknown): Reply | undefined =>
  error instanceof ProgramError && error.exitCode === UNTRUSTED ? { opinion: 'untrusted' } : undefined;

/** Prints the distinct opinions that the given peers have of this member, sorted. A peer that is down has none. */
export async function askPeers(context: Context): Promise<void> {
  const results = await Promise.all(context.args.map((host) => askPeer(context, host).catch(replyFromError)));
  const replies = results.filter((reply) => reply !== undefined);
  const doubts = replies.filter(({ opinion }) => opinion === 'member').map(({ doubt }) => doubt);
  if (doubts.length > 0 && !doubts.includes(undefined))
    context.warn(
      diagnostic('check_skipped', `could not check whether another host is replacing this member (${doubts[0]})`),
    );
  context.print([...new Set(replies.map(({ opinion }) => opinion))].sort().join(' '));
}
