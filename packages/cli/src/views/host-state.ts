import type { HostRow } from '@rolecall/protocol';

const DAY_MS = 86_400_000;
/** Agents renew their certificates well before this point, so one that expires sooner has missed its renewal. */
const EXPIRY_WARNING_MS = 14 * DAY_MS;

/** Returns a short status for a host, with a warning if its certificate has expired or is about to. */
export function hostState({
  revoked,
  linked,
  health = 'ok',
  certificateEnd,
  clones,
  diskFull,
}: Pick<HostRow, 'revoked' | 'linked' | 'health' | 'certificateEnd' | 'clones' | 'diskFull'>): string {
  if (revoked) return 'revoked';
  if (clones !== undefined) return `cloned (${clones.join(', ')})`;
  const remainingMs = certificateEnd - Date.now();
  const problem = ['failed', 'drifted', 'unknown'].includes(health) ? `, ${health}` : '';
  const state = `${linked ? 'connected' : 'offline'}${problem}${diskFull ? ', disk full' : ''}`;
  if (remainingMs < 0) return `${state}, certificate expired (re-enroll the host)`;
  return remainingMs > EXPIRY_WARNING_MS
    ? state
    : `${state}, certificate expires in ${Math.floor(remainingMs / DAY_MS)} days`;
}
