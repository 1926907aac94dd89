import type { Catalog, CatalogResource, Change, JsonObject, Warning } from '@rolecall/protocol';
import { diagnostic, warningAbout } from '@rolecall/protocol/diagnostic';
import { shellLine } from '@rolecall/protocol/shell-quote';
import type { AnyProvider, Guard, Observed } from '@rolecall/resources';
import { validateKindParams } from '../../connection/wire/decode.ts';
import type { Binding } from '../catalog/bind.ts';
import type { BoundResource } from '../engine/bound.ts';
import { guardKey, guardsOf, packKey } from './programs.ts';

/** A catalog stripped of every program that has not been applied on this host. */
export interface UnapprovedCatalog {
  readonly catalog: Catalog;
  readonly binding: Binding;
  /** Prevents a resource from running its new guard. */
  restrict(bound: BoundResource): BoundResource;
  /** Marks the change of a resource that could not be checked. */
  mark(change: Change, bound: BoundResource | undefined): Change;
  /** Returns warnings for unchanged resources that have new programs, because the apply still runs them. */
  unreported(changed: ReadonlySet<CatalogResource | undefined>): readonly Warning[];
}

/** Display limits for a parameter and a command line in the plan, in characters. */
const MAX_SHOWN = 2_000;
const MAX_COMMAND = 300;

const refuse = (): Promise<never> => Promise.reject(new Error('the plan is not approved yet'));

/** A placeholder for a pack, which is not even loaded. The approver sees the resource's parameters. */
const UNREAD_PACK: AnyProvider = {
  want: (params: JsonObject) =>
    Object.fromEntries(
      Object.entries(params).map(([name, value]) => {
        const { length } = JSON.stringify(value);
        return [name, length > MAX_SHOWN ? `(${length} characters)` : value];
      }),
    ),
  read: async (_, desired) => desired.map(() => ({ is: 'present', state: {} })),
  write: refuse,
  remove: refuse,
};

/**
 * Prepares a catalog for an unapproved plan. If a result depends on a new program, the plan assumes that there is work
 * to do, so the apply never does more than the plan shows.
 */
export function withoutNewPrograms(
  catalog: Catalog,
  binding: Binding,
  applied: ReadonlySet<string>,
): UnapprovedCatalog {
  const reasons = new Map<CatalogResource, string>();
  const unreadKinds = new Set<string>();
  const resources = catalog.resources.map((resource) => {
    const isNewPack = resource.pack !== undefined && !applied.has(packKey(resource));
    const newGuard = guardsOf(resource, binding).find((guard) => !applied.has(guardKey(guard, resource)));
    if (!isNewPack && newGuard === undefined) return resource;
    // Write access is keyed by a guard's arguments, so it must not leak to an applied guard with the same arguments.
    const { onlyIf: _, guardWrites: __, pack, ...plain } = resource;
    const stripped = pack === undefined || isNewPack ? plain : { ...plain, pack };
    if (isNewPack) unreadKinds.add(resource.kind);
    reasons.set(stripped, reasonFor(newGuard));
    return stripped;
  });
  const { checkParams = validateKindParams, providers } = binding;
  return {
    catalog: { ...catalog, resources },
    binding: {
      ...binding,
      providers: { ...providers, ...Object.fromEntries([...unreadKinds].map((kind) => [kind, UNREAD_PACK])) },
      checkParams: (kind, params) => (unreadKinds.has(kind) ? undefined : checkParams(kind, params)),
    },
    restrict: (bound) => (reasons.has(bound.resource) ? { ...bound, provider: withoutGuard(bound.provider) } : bound),
    mark(change, bound) {
      const reason = bound && reasons.get(bound.resource);
      return reason === undefined ? change : { ...change, unknown: true, reason };
    },
    unreported: (changed) =>
      [...reasons].flatMap(([resource, reason]) =>
        changed.has(resource) ? [] : [warningAbout(resource, diagnostic('unknown_until_approval', reason))],
      ),
  };
}

function reasonFor(guard: Guard | undefined): string {
  const what =
    guard === undefined
      ? 'its pack with these parameters'
      : `the guard \`${shellLine(guard.argv).slice(0, MAX_COMMAND)}\``;
  return `unknown until approval: ${what} has not been applied on this host yet`;
}

/**
 * Reads without running guards. An unreadable resource is reported as a change and not an error, because its `onlyIf`
 * may exclude it.
 */
function withoutGuard(provider: AnyProvider): AnyProvider {
  const ABSENT: Observed<object> = { is: 'absent' };
  return {
    ...provider,
    async read(host, desired) {
      const found = await provider.read({ ...host, guard: refuse }, desired).catch(() => desired.map(() => ABSENT));
      return found.map((observed) => (observed.is === 'unknown' ? ABSENT : observed));
    },
  };
}
