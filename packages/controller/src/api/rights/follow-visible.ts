import type { FollowedHosts, Input } from '@rolecall/protocol';
import { reachOf } from '../../auth/operators/reach.ts';
import type { Limited } from '../../auth/operators/visibility.ts';

/** How long a stream caches host labels. */
const LABEL_CACHE_MS = 60_000;

/** Omits hosts outside the caller's scope, even if they leave it while the stream is open. */
export async function* followVisible(
  input: Input<'hosts.follow'>,
  next: (input: Input<'hosts.follow'>) => AsyncIterable<FollowedHosts>,
  { database, operator, reach: { where } }: Limited,
): AsyncIterable<FollowedHosts> {
  const grants = where.map((expression) => ({ access: 'view' as const, where: expression }));
  let [reach, since] = [reachOf(database, operator, 'hosts.follow', grants), performance.now()];
  for await (const chunk of next(input)) {
    if (performance.now() - since > LABEL_CACHE_MS)
      [reach, since] = [reachOf(database, operator, 'hosts.follow', grants), performance.now()];
    const isWithin = (host: string): boolean => reach?.has(host) ?? false;
    if (chunk.is === 'fit') yield { ...chunk, hosts: chunk.hosts.filter(({ name }) => isWithin(name)) };
    else if (chunk.is === 'left' || chunk.is === 'unknown') yield { ...chunk, hosts: chunk.hosts.filter(isWithin) };
    else yield chunk;
  }
}
