import type { CatalogResource, Change, JsonObject, KindName, Sha256 } from '@rolecall/protocol';
import type { PackageRules } from '@rolecall/protocol/package-rules';
import { stepId, transactionsOf } from '@rolecall/protocol/package-transaction';
import { type AnyProvider, type Host, type InputOf, type Kinds, kinds } from '@rolecall/resources';
import { providers } from '@rolecall/resources/providers';
import { applyCatalog } from '../apply/engine/apply.ts';
import type { BoundResource } from '../apply/engine/bound.ts';
import { planWithTransactions } from '../apply/packages/plan.ts';
import { type ScopeOptions, withPackageScope } from '../apply/packages/scope.ts';
import { mergeSteps } from '../apply/snapshots/merge-steps.ts';
import type { SnapshotRecord } from '../apply/snapshots/record.ts';
import { restoreProvider, type Undoable } from '../apply/snapshots/restore-provider.ts';

/** A resource before it is bound to a host and a position. */
export type Unbound = Pick<BoundResource, 'resource' | 'provider' | 'instead'>;

export function unbound(kind: string, key: string, params: object, provider: AnyProvider): Unbound {
  const source = { file: 'site.ts', line: 1, column: 1 };
  const resource: CatalogResource = { kind: kind as KindName, key, params: params as JsonObject, source };
  return { resource, provider };
}

export const pkg = (name: string, options: Omit<InputOf<Kinds['package']>, 'name'> = {}): Unbound =>
  unbound('package', name, kinds.package.params.parse({ name, ...options }), providers.package);

export const updates = (only: 'all' | 'security', except: string[] = []): Unbound =>
  unbound('packageUpdates', only, { only, except }, providers.packageUpdates);

function scoped(host: Host, all: readonly Unbound[], rules?: PackageRules, options?: ScopeOptions) {
  const resources = all.map((item, index) => ({
    ...item,
    index,
    params: item.resource.params,
    marked: false,
    host,
    hide: [],
  }));
  return withPackageScope({ resources, host }, rules, options);
}

const stepsOf = (changes: readonly Change[]): string[] =>
  changes
    .flatMap(transactionsOf)
    .flatMap(({ steps }) => steps.map(stepId))
    .sort();

/** Plans resources as the agent does. `steps` has the sorted ids of all steps. */
export async function planPackages(host: Host, resources: readonly Unbound[], rules?: PackageRules) {
  const changes: Change[] = [];
  const { warnings, fault } = await planWithTransactions(scoped(host, resources, rules), async (change) => {
    changes.push(change);
  });
  const unknown = changes.flatMap(transactionsOf).flatMap((transaction) => transaction.unknown ?? []);
  return {
    changes,
    steps: stepsOf(changes),
    unknown,
    fault,
    warnings: warnings.map(({ key, sentence }) => `${key}: ${sentence}`),
  };
}

/** Applies resources as the agent does. `steps` has the sorted ids of the steps that it reports. */
export async function applyPackages(
  host: Host,
  resources: readonly Unbound[],
  rules?: PackageRules,
  options?: ScopeOptions,
) {
  const records: SnapshotRecord[] = [];
  const save = ({ resource, index }: BoundResource, fields: Pick<SnapshotRecord, 'prior' | 'steps'>): void =>
    void records.push({ resource, place: { catalog: '' as Sha256, index }, there: true, made: false, ...fields });
  const saveSteps: ScopeOptions['saveSteps'] = async (bound, steps) => save(bound, { prior: null, steps });
  const catalog = scoped(host, resources, rules, { ...options, saveSteps });
  const changes: Change[] = [];
  const restarts: string[] = [];
  const restartLedger = {
    expect: async (service: string) => void restarts.push(service),
    confirm: async () => {},
    withdraw: async () => {},
  };
  const { outcome, fault } = await applyCatalog(
    { ...catalog, restartLedger, next: 0, changed: 0, begun: new Map() },
    {
      async beforeWrite(intended) {
        for (const { bound } of intended)
          save(bound, { prior: (await bound.provider.capture?.(host, bound.params)) ?? null });
        return undefined;
      },
      settled: (change) => void changes.push(catalog.withResult(change)),
      isCancelled: () => false,
    },
  );
  return { outcome, fault, steps: stepsOf(changes), records, restarts };
}

/** Returns the resources that roll back the package changes of an apply. */
export const rollbackOf = ({ records }: { readonly records: readonly SnapshotRecord[] }): readonly Unbound[] =>
  mergeSteps(records)
    .toReversed()
    .map(({ resource, prior, there, made, steps = [] }) => ({
      resource,
      provider: restoreProvider(providers.package as Undoable, prior ?? {}, resource.key),
      instead: { do: 'restore', there, made, steps },
    }));
