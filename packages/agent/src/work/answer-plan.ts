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
import { fetchWithRetries } from '../catalog/fetch-with-retries.ts';
import type { Bound } from '../engine/bound.ts';
import { faultOf } from '../engine/fault.ts';
import { planCatalog } from '../engine/plan.ts';
import { AgentError } from '../error.ts';
import type { SimulationRequest } from '../simulate/request.ts';
import { bindPlan } from './bind-plan.ts';
import type { Reply, WorkParts } from './parts.ts';
import { Pieces } from './pieces.ts';
import { notePlanned } from './spare-runner.ts';

/** A simulation runs validators and the maintainer scripts of packages. */
const NOT_SIMULATED: Simulation = {
  files: [],
  packages: [],
  unknown: ['Not simulated: a simulation runs programs, so it needs an operator who may apply without approval'],
};

/** Reads and compares; the answer comes in as many parts as it needs, each when the link has room for it. */
export async function answerPlan(message: ToAgentOf<'plan'>, parts: WorkParts, reply: Reply): Promise<void> {
  const { id } = message;
  const part = { type: 'planned' as const, id, changes: [], okCount: 0, last: false };
  const send = async (more: Partial<FromAgentOf<'planned'>>): Promise<void> => {
    if (!(await reply({ ...part, ...more })))
      throw new AgentError('unreachable', 'the link was lost while a plan was told');
  };
  try {
    const catalog = await fetchWithRetries(() => parts.catalogs.get(message.catalog));
    const { resources, hide, host, unapproved, writeAccess } = await bindPlan(message, catalog, parts);
    const changes = new Pieces<Change>((piece) => send({ changes: piece }));
    const [going, changing] = [new Set<number>(), new Set<number>()];
    const { okCount, warnings, fault } = await planCatalog(resources, host, (change) => {
      if (change.action === 'remove') going.add(change.index);
      changing.add(change.index);
      return changes.add(unapproved?.mark(change, resources[change.index]) ?? change);
    });
    notePlanned(catalog, changing);
    await changes.end();
    if (message.simulate && fault === undefined) {
      const wanted = { ...toTry(catalog, resources, going), hide, packs: parts.binding.packs?.folder };
      const simulation = message.unapproved ? NOT_SIMULATED : await parts.simulate(wanted);
      await tellSimulation(simulation, (simulated) => send({ simulated }));
    }
    const unchecked = unapproved?.unreported(new Set([...changing].map((index) => resources[index]?.resource))) ?? [];
    const all = limitWarnings([...unchecked, ...warnings, ...writeAccess.warnings(catalog.resources)]);
    await send({ okCount, last: true, warnings: all, ...(fault === undefined ? {} : { fault }) });
  } catch (thrown) {
    await reply({ ...part, last: true, fault: faultOf(thrown) });
  }
}

/** What is declared, and what is left over and would be removed. */
function toTry(
  { resources: declared }: Catalog,
  all: readonly Bound[],
  going: ReadonlySet<number>,
): Omit<SimulationRequest, 'hide' | 'packs'> {
  const plain = all.map(({ resource, params, marked }) => ({ resource, params, marked }));
  const stays = (index: number): boolean => index < declared.length || all[index]?.letGo !== undefined;
  return {
    resources: plain.filter((_, index) => stays(index) && !going.has(index)),
    removed: plain.filter((_, index) => going.has(index)),
  };
}

async function tellSimulation(
  { files, packages, unknown }: Simulation,
  tell: (piece: Simulation) => Promise<void>,
): Promise<void> {
  const none = { files: [], packages: [], unknown: [] };
  // Says that there was a simulation, also where it found nothing.
  await tell(none);
  await inPieces<FileEffect>(files, (piece) => tell({ ...none, files: piece }));
  await inPieces<PackageEffect>(packages, (piece) => tell({ ...none, packages: piece }));
  await inPieces<string>(unknown, (piece) => tell({ ...none, unknown: piece }));
}

async function inPieces<T>(items: readonly T[], tell: (piece: T[]) => Promise<void>): Promise<void> {
  const pieces = new Pieces<T>(tell);
  for (const item of items) await pieces.add(item);
  await pieces.end();
}
