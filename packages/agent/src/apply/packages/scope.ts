import type { Change } from '@rolecall/protocol';
import type { PackageRules } from '@rolecall/protocol/package-rules';
import { isPackageKind, type PackageStep, withTransaction } from '@rolecall/protocol/package-transaction';
import type { Host, PackageDeclaration, PackageScope, RecordedStep } from '@rolecall/resources';
import { providers } from '@rolecall/resources/providers';
import type { BoundResource } from '../engine/bound.ts';
import { formatKeepReason } from '../leftovers/removal-action.ts';
import { keptProvider } from '../leftovers/removal-providers.ts';
import { mayChangeSources } from './sources.ts';

/** A catalog whose package resources know about each other, about the host's other roles, and about the plan. */
export interface ScopedCatalog {
  readonly resources: readonly BoundResource[];
  readonly host: Host;
  /** Adds the steps that ran to a resource's change. Call it as soon as each change is settled. */
  withResult(change: Change): Change;
}

/** Options that only an apply provides. */
export interface ScopeOptions {
  readonly isStaging?: boolean;
  /** Shared by the run's catalogs on this host. */
  readonly lists?: { refreshed: boolean } | undefined;
  /** Durably records the steps that are about to run for a resource. */
  readonly saveSteps?: (bound: BoundResource, steps: readonly RecordedStep[]) => Promise<void>;
}

const isPackage = ({ resource }: BoundResource): boolean => isPackageKind(resource.kind);

/** Returns what a resource says about its package. A conditional one says nothing until it is reached. */
function declarationOf({ resource, params, provider, instead }: BoundResource): PackageDeclaration | undefined {
  if (resource.kind !== 'package' || instead?.do === 'keep') return undefined;
  const name = resource.key;
  if (instead?.do === 'remove') return params.absent === true ? undefined : { name, state: 'leaving' };
  if (instead?.do === 'restore') {
    const { version } = provider.want(params);
    return typeof version === 'string' ? { name, state: 'present', version } : { name, state: 'leaving' };
  }
  if (resource.onlyIf !== undefined) return undefined;
  const version = typeof params.version === 'string' ? params.version : undefined;
  return { name, state: params.absent === true ? 'absent' : 'present', version };
}

export const declarationsIn = (rules: PackageRules | undefined): PackageDeclaration[] =>
  rules?.declared.map(({ name, version, absent }) => ({ name, version, state: absent ? 'absent' : 'present' })) ?? [];

/** A package that this role gives up stays installed if another role declares it. */
function keptIfDeclared(bound: BoundResource, others: readonly PackageDeclaration[]): BoundResource {
  const isNeeded =
    declarationOf(bound)?.state === 'leaving' &&
    others.some(({ name, state }) => name === bound.resource.key && state === 'present');
  if (!isNeeded) return bound;
  const reason = formatKeepReason('another role on this host declares it');
  return { ...bound, provider: keptProvider(providers.package), instead: { do: 'keep', reason } };
}

/** The catalog of a staging assignment is not the one that was planned, so its indexes mean nothing to the plan. */
function isPlanned({ resource, index }: BoundResource, rules: PackageRules, isStaging: boolean): boolean {
  const { planned = [], unknownFrom } = rules;
  if (unknownFrom !== undefined && (isStaging || index >= unknownFrom)) return false;
  if (!isStaging && resource.onlyIf === undefined) return true;
  // The plan may have skipped this resource, or never seen it.
  return planned.some((step) => step.split(' ')[1] === resource.key);
}

/** In a rollback, returns the steps of the undone run by resource key. */
function undoneSteps(packages: readonly BoundResource[]): PackageScope['undone'] {
  const restored = packages.flatMap(({ resource, instead }) =>
    instead?.do === 'restore' ? [[resource.key, instead.steps ?? []] as const] : [],
  );
  return restored.length === 0 ? undefined : new Map(restored);
}

/** Gives the package resources of a catalog their scope. Other resources are returned as they are. */
export function withPackageScope(
  work: { readonly resources: readonly BoundResource[]; readonly host: Host },
  rules: PackageRules = { declared: [] },
  { isStaging = false, lists = { refreshed: false }, saveSteps }: ScopeOptions = {},
): ScopedCatalog {
  let planned = rules.planned && new Set(rules.planned);
  // The controller cannot tell that a command uses apt unless the plan has a transaction after it.
  const noticeSources = (change: Change): Change => {
    const bound = work.resources[change.index];
    if (bound === undefined || change.action === 'keep' || !mayChangeSources(bound)) return change;
    planned = undefined;
    lists.refreshed = true;
    return change;
  };
  if (!work.resources.some(isPackage)) return { ...work, withResult: noticeSources };
  const packages = work.resources.filter(({ resource }) => resource.kind === 'package');
  const others = declarationsIn(rules);
  const resources = work.resources.map((bound) => keptIfDeclared(bound, others));
  const results = new Map<string, readonly PackageStep[]>();
  const scope: PackageScope = {
    declared: [...resources.flatMap((bound) => declarationOf(bound) ?? []), ...others],
    undone: undoneSteps(packages),
    async saveForRollback(key, steps) {
      const bound = packages.find(({ resource }) => resource.key === key);
      if (bound !== undefined) await saveSteps?.(bound, steps);
    },
    lists,
    record: (kind, key, steps) => void results.set(`${kind}:${key}`, steps),
  };
  const limited: PackageScope = {
    ...scope,
    lists: rules.exact ? undefined : lists,
    get planned() {
      return planned;
    },
  };
  const scoped = (bound: BoundResource): BoundResource => {
    const packageScope = isPlanned(bound, rules, isStaging) ? limited : scope;
    return { ...bound, host: { ...bound.host, packageScope } };
  };
  return {
    resources: resources.map((bound) => (isPackage(bound) ? scoped(bound) : bound)),
    host: { ...work.host, packageScope: scope },
    withResult: (change) =>
      withTransaction(noticeSources(change), { steps: results.get(`${change.kind}:${change.key}`) ?? [] }),
  };
}
