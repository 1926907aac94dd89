import type { CatalogResource, Warning } from '@rolecall/protocol';
import { ANY_COMPOSE_PROJECT, commandsIn, stopsInCommand } from '@rolecall/protocol/command-stops';
import { diagnostic, warningAbout } from '@rolecall/protocol/diagnostic';
import { unitName } from '@rolecall/resources/unit-name';
import type { BoundResource } from './bound.ts';

function declaredStops({ kind, params }: CatalogResource): readonly string[] {
  if (kind === 'service' || kind === 'command') return (params.mayStop ?? []) as readonly string[];
  if (!kind.startsWith('ansible.')) return [];
  // Only the module knows which containers it replaces, and only the host can render a template.
  const task = JSON.stringify(params.task ?? params);
  return [
    ...(/(docker|podman)_(container|compose(_v2)?|pod)\b/.test(task) ? ['container/*'] : []),
    ...(/(service|systemd)"/.test(task) && task.includes('"state":"{{') ? ['*.service'] : []),
  ];
}

/** Returns the units and containers that a command stops by name. */
const spelledStops = ({ kind, params }: CatalogResource): readonly string[] =>
  commandsIn(kind, params)
    .flatMap((command) => stopsInCommand(command, 'lasting'))
    .flatMap((stop) => (stop.of === 'unit' && /^[\w@.:\\* -]+$/.test(stop.name) ? stop.name : []));

/** Returns patterns for what writing a resource is expected to stop, apart from the resource itself. */
export const expectedStops = (resource: CatalogResource): readonly string[] => [
  ...declaredStops(resource),
  ...spelledStops(resource).flatMap((name) =>
    name === ANY_COMPOSE_PROJECT ? ['container/*'] : [unitName(name), `container/${name}`],
  ),
];

/** Announces them in a plan. The role's own services have their own lines there. */
export function stopWarnings({ resource }: BoundResource, all: readonly BoundResource[]): readonly Warning[] {
  const isOwn = (name: string): boolean =>
    all.some(({ resource: other }) => other.kind === 'service' && unitName(other.key) === unitName(name));
  const names = [...new Set([...declaredStops(resource), ...spelledStops(resource).filter((name) => !isOwn(name))])];
  if (names.length === 0) return [];
  return [warningAbout(resource, diagnostic('may_stop_services', `it may stop ${names.join(', ')}`))];
}
