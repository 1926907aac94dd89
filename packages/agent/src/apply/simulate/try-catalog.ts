import type { AnyProvider, Host } from '@rolecall/resources';
import { providers } from '@rolecall/resources/providers';
import { faultOf } from '../../fault.ts';
import { Accounts } from '../../host/accounts.ts';
import type { PendingRestartLedger } from '../../host/contract.ts';
import { applyCatalog } from '../engine/apply.ts';
import type { BoundResource } from '../engine/bound.ts';
import { withPackageScope } from '../packages/scope.ts';
import { loadPack, storedPack } from '../packs/load-pack.ts';
import { directHost } from './direct-host.ts';
import type { SimulationRequest, Tried } from './request.ts';

type RequestedResource = SimulationRequest['resources'][number];

/** Applies a catalog inside the copy that this process runs in, skipping resources that can't be simulated. */
export async function tryCatalog({ resources, removed, hide, packs }: SimulationRequest): Promise<Tried> {
  const invalid: string[] = [];
  const host = directHost(new Accounts(), (error) => {
    const { message, lastLines = [] } = faultOf(error, hide);
    invalid.push([message, ...lastLines.slice(-2)].filter(Boolean).join(': '));
  });
  const providerOf = await providersOf([...resources, ...removed], packs);
  const canBeTried = ({ resource }: Pick<RequestedResource, 'resource'>): boolean =>
    providerOf(resource)?.simulates === true;
  const tried = resources.flatMap((entry, index): BoundResource[] => {
    const provider = providerOf(entry.resource);
    return provider?.simulates === true ? [{ index, ...entry, host, provider, hide }] : [];
  });
  const untried = [...resources, ...removed]
    .filter((entry) => !canBeTried(entry))
    .map(({ resource }) => idOf(resource));
  const hooks = { beforeWrite: async () => undefined, settled: () => {}, isCancelled: () => false };
  const scoped = withPackageScope({ resources: tried, host });
  const work = {
    resources: scoped.resources,
    host: scoped.host,
    restartLedger: NO_PENDING_RESTARTS,
    next: 0,
    changed: 0,
    begun: new Map(),
  };
  const { fault } = await applyCatalog(work, hooks);
  if (fault !== undefined) return { untried, invalid, fault };
  return { untried, invalid, fault: await removeResources(removed.filter(canBeTried), providerOf, host, hide) };
}

async function removeResources(
  removed: SimulationRequest['removed'],
  providerOf: ProviderOf,
  host: Host,
  hide: readonly string[],
): Promise<Tried['fault']> {
  try {
    for (const { resource, params } of removed) await providerOf(resource)?.remove(host, params);
    return undefined;
  } catch (thrown) {
    return faultOf(thrown, hide);
  }
}

const idOf = ({ kind, key }: RequestedResource['resource']): string => `${kind}:${key}`;

type ProviderOf = (resource: RequestedResource['resource']) => AnyProvider | undefined;

/** Loads the providers. The calling agent has already checked that the packs are admitted. */
async function providersOf(
  entries: readonly Pick<RequestedResource, 'resource'>[],
  packsDir: string | undefined,
): Promise<ProviderOf> {
  const packHashes = new Set(entries.flatMap(({ resource }) => resource.pack ?? []));
  const loaded = new Map<string, AnyProvider>();
  for (const pack of packHashes) {
    // Skip a pack that has been deleted in the meantime.
    if (packsDir !== undefined && (await storedPack(packsDir, pack)) !== undefined)
      loaded.set(pack, (await loadPack(packsDir, pack)).provider);
  }
  return ({ kind, pack }) => (pack === undefined ? providers[kind as keyof typeof providers] : loaded.get(pack));
}

/** Services don't start in the copy, so there are no pending restarts to track. */
const NO_PENDING_RESTARTS: PendingRestartLedger = {
  expect: async () => {},
  confirm: async () => {},
  withdraw: async () => {},
};
