import type { Warning } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { messageOf } from '../../error.ts';
import type { BoundResource, KnownState } from './bound.ts';
import { planWarnings } from './warnings.ts';

/**
 * Returns plan warnings about who would be disrupted by a change. A failed check becomes a warning too, and doesn't
 * block the plan.
 */
export async function affectedBy(
  { provider, params, host, resource, instead }: BoundResource,
  found: KnownState,
): Promise<readonly Warning[]> {
  if (provider.affects === undefined) return [];
  const state = found.is === 'present' ? found.state : undefined;
  const upcoming = { params, state, going: instead?.do === 'remove' };
  const texts = await provider
    .affects(host, upcoming)
    .catch((error: unknown) => [
      diagnostic('check_skipped', `cannot determine the impact of this change: ${messageOf(error)}`),
    ]);
  return planWarnings(resource, texts);
}
