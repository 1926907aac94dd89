import type {
  Catalog,
  Change,
  FileEffect,
  FromAgentOf,
  PackageEffect,
  Simulation,
  ToAgentOf,
} from '@rolecall/protocol';
import { limitWarnings } from '@rolecall/protocol/limit-warnings';
import { AgentError } from '../../error.ts';
import { faultOf } from '../../fault.ts';
import { fetchWithRetries } from '../catalog/fetch-with-retries.ts';
import type { BoundResource } from '../engine/bound.ts';
import { planWithTransactions } from '../packages/plan.ts';
import { withPackageScope } from '../packages/scope.ts';
import type { SimulationRequest } from '../simulate/request.ts';
import { bindPlan } from './bind-plan.ts';
import type { Reply, WorkDeps } from './deps.ts';
import { MessageBatcher } from './message-batcher.ts';

/** A simulation runs validators and the maintainer scripts of packages. */
const NOT_SIMULATED: Simulation = {
  files: [],
  packages: [],
  unknown: ['Not simulated: a simulation runs programs, so it requires permission to apply without approval'],
};

/** Computes a plan and streams it to the controller in as many messages as it needs, with backpressure. */
export async function answerPlan(message: ToAgentOf<'plan'>, parts: WorkDeps, reply: Reply): Promise<void> {
  const { id } = message;
  const part = { type: 'planned' as const, id, changes: [], okCount: 0, last: false };
  const send = async (fields: Partial<FromAgentOf<'planned'>>): Promise<void> => {
    if (!(await reply({ ...part, ...fields })))
      throw new AgentError('unreachable', 'the connection was lost while sending the plan');
  };
  try {
    const catalog = await fetchWithRetries(() => parts.catalogs.get(message.catalog));
    const { hide, unapproved, writeAccess, ...bound } = await bindPlan(message, catalog, parts);
    const scoped = withPackageScope(bound, message.packages);
    const { resources } = scoped;
    const changes = new MessageBatcher<Change>((batch) => send({ changes: batch }));
    const [removing, changing] = [new Set<number>(), new Set<number>()];
    const { okCount, warnings, fault } = await planWithTransactions(scoped, (change) => {
      if (change.action === 'remove') removing.add(change.index);
      changing.add(change.index);
      return changes.add(unapproved?.mark(change, resources[change.index]) ?? change);
    });
    await changes.end();
    if (message.simulate && fault === undefined) {
      const request = { ...toSimulate(catalog, resources, removing), hide, packs: parts.binding.packs?.folder };
      const simulation = message.unapproved ? NOT_SIMULATED : await parts.simulate(request);
      await sendSimulation(simulation, (simulated) => send({ simulated }));
    }
    const unchecked = unapproved?.unreported(new Set([...changing].map((index) => resources[index]?.resource))) ?? [];
    const all = limitWarnings([...unchecked, ...warnings, ...writeAccess.warnings(catalog.resources)]);
    await send({ okCount, last: true, warnings: all, ...(fault === undefined ? {} : { fault }) });
  } catch (thrown) {
    await reply({ ...part, last: true, fault: faultOf(thrown) });
  }
}

/** Splits the resources into those to apply and those to remove. */
function toSimulate(
  { resources: declared }: Catalog,
  all: readonly BoundResource[],
  removing: ReadonlySet<number>,
): Omit<SimulationRequest, 'hide' | 'packs'> {
  const plain = all.map(({ resource, params, marked }) => ({ resource, params, marked }));
  const stays = (index: number): boolean => index < declared.length || all[index]?.letGo !== undefined;
  return {
    resources: plain.filter((_, index) => stays(index) && !removing.has(index)),
    // The contents of a deleted directory go with it.
    removed: plain.filter((_, index) => removing.has(index) && all[index]?.provider.leavesNothing !== true),
  };
}

async function sendSimulation(
  { files, packages, unknown }: Simulation,
  send: (piece: Simulation) => Promise<void>,
): Promise<void> {
  const none = { files: [], packages: [], unknown: [] };
  // Always send an empty part, so that the controller knows that a simulation ran even if it found no changes.
  await send(none);
  await sendInBatches<FileEffect>(files, (batch) => send({ ...none, files: batch }));
  await sendInBatches<PackageEffect>(packages, (batch) => send({ ...none, packages: batch }));
  await sendInBatches<string>(unknown, (batch) => send({ ...none, unknown: batch }));
}

async function sendInBatches<T>(items: readonly T[], send: (piece: T[]) => Promise<void>): Promise<void> {
  const batcher = new MessageBatcher<T>(send);
  for (const item of items) await batcher.add(item);
  await batcher.end();
}
