import type { CatalogResource, JsonObject } from '@rolecall/protocol';
import type { AnyProvider } from '@rolecall/resources';

/** The removal action for a resource that is no longer declared. */
export type RemovalAction =
  | { readonly is: 'removed' }
  | { readonly is: 'kept'; readonly reason: string }
  /** It left nothing on the host. */
  | { readonly is: 'forgotten' };

/**
 * Decides the removal action from the resource's last declaration, kind and history. `provider` is undefined if this
 * agent doesn't know the kind.
 */
export function removalActionOf(
  { remove, kind, pack, params }: CatalogResource,
  made: boolean,
  provider: AnyProvider | undefined,
): RemovalAction {
  if (provider?.leavesNothing === true || provider?.changesNothing?.(params)) return { is: 'forgotten' };
  if (remove === 'keep') return kept("it was declared with `remove: 'keep'`");
  if (provider === undefined)
    return kept(
      pack === undefined ? `this agent does not support the kind ${kind}` : `its pack ${pack} is no longer trusted`,
    );
  if (provider.action === 'run') return kept('its effects cannot be undone');
  if (provider.alwaysExists) return kept('the host keeps its current value');
  if (remove === 'always') return { is: 'removed' };
  if (remove !== 'made' && holdsData(provider, params)) return kept('it may contain data');
  return made ? { is: 'removed' } : kept('it already existed');
}

const holdsData = ({ holdsData: holds }: AnyProvider, params: JsonObject): boolean =>
  typeof holds === 'function' ? holds(params) : holds === true;

const kept = (reason: string): RemovalAction => ({ is: 'kept', reason: formatKeepReason(reason) });

/** Formats the reason for keeping a resource, for display in a plan. */
export const formatKeepReason = (reason: string): string => `${reason}; Rolecall no longer manages it`;
