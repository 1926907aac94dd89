import type { Declared, UseName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Graph } from '../graph/graph.ts';

/** Makes a service with deferred restarts perform its pending restart now. Other resources are returned unchanged. */
export const withImmediateRestart = (resource: Declared): Declared =>
  resource.kind === 'service' && resource.params.restart === 'later'
    ? { ...resource, params: { ...resource.params, restart: 'now' } }
    : resource;

/** @throws ControllerError if `restarts` names a use that the site does not have */
export function refuseUnknownUses({ uses }: Pick<Graph, 'uses'>, restarts: readonly UseName[]): void {
  const unknown = restarts.find((use) => !uses.includes(use));
  if (unknown === undefined) return;
  throw new ControllerError('unknown_use', `cannot restart ${unknown}: the site has no use with that name`, {
    hint: `available: ${uses.join(', ')}`,
  });
}
