import {
  type HostName,
  type InstanceId,
  MAX_EARLY_PACKAGES,
  REVISION_OF_PREPARATION,
  type UseName,
} from '@rolecall/protocol';
import { assignmentId, partsOfInstance } from '@rolecall/protocol/id-parts';
import { isPackageKind } from '@rolecall/protocol/package-transaction';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import { cached } from '../../plan/cached.ts';
import { storeCatalog } from '../../plan/catalog/catalog.ts';
import { waitedFor } from '../../plan/graph/graph.ts';
import { useEdges } from '../../plan/graph/passes/use-edges.ts';
import { mapWithConcurrency } from '../../plan/index.ts';
import { recordInstanceOwner } from '../../store/instances/instance-owners.ts';
import type { Environment, PreparationFacts } from '../schedule/environment.ts';
import type { Installable, Move } from '../schedule/move.ts';
import { RolloutIndex } from '../schedule/rollout-index.ts';
import { downloadsOf } from '../state/downloads.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { isUnstaged, isUp } from '../state/instance-status.ts';
import { EARLY_ATTEMPT, FINAL_ATTEMPT, isPreparing, isPreparingEarly } from '../state/preparation.ts';
import type { Dispatcher } from './dispatcher.ts';
import { type EarlyResources, earlyResources, NOTHING_EARLY } from './early-resources.ts';
import type { InstanceWork } from './instance-work.ts';
import type { DriverOptions } from './options.ts';
import { unusedPreparationNotes } from './preparation-notes.ts';

type Isolate = (instance: InstanceId, work: () => Promise<void>) => Promise<void>;
type PrepareMove = Extract<Move, { readonly do: 'prepare' }>;

interface Member {
  readonly node: InstanceState;
  readonly isFinal: boolean;
  readonly early: EarlyResources;
}

/** An instance that is being probed or watched has made its changes. */
const hasPendingPackages = (node: InstanceState): boolean =>
  !isUp(node) &&
  node.phase !== 'proving' &&
  node.phase !== 'soaking' &&
  node.planned?.changes.some(({ kind }) => isPackageKind(kind)) === true;

/** Assigns the stage `prepare`, and provides the scheduler's `PreparationFacts`. */
export class Preparations implements PreparationFacts {
  readonly #options: DriverOptions;
  readonly #work: InstanceWork;
  readonly #dispatcher: Dispatcher;
  readonly #selfContained: ReadonlySet<UseName>;
  readonly #dependencies: ReadonlyMap<UseName, readonly UseName[]>;
  readonly #upstream = new Map<UseName, readonly UseName[]>();
  readonly #orderedAfter = new Map<UseName, InstanceId[]>();

  constructor(options: DriverOptions, work: InstanceWork, dispatcher: Dispatcher) {
    this.#options = options;
    this.#work = work;
    this.#dispatcher = dispatcher;
    const { uses, graph } = options.prepared;
    this.#selfContained = new Set(
      [...(uses?.values() ?? [])].flatMap(({ use, role }) => (role.selfContained ? use : [])),
    );
    this.#dependencies = useEdges(graph);
  }

  isSupportedOn(host: HostName): boolean {
    return (this.#options.services.hub.revisionOf(host) ?? 0) >= REVISION_OF_PREPARATION;
  }

  isSelfContained(use: UseName): boolean {
    return this.#selfContained.has(use);
  }

  upstreamOf(use: UseName): readonly UseName[] {
    const direct = this.#dependencies.get(use) ?? [];
    return cached(this.#upstream, use, () => [
      ...new Set(direct.flatMap((other) => [other, ...this.upstreamOf(other)])),
    ]);
  }

  orderedAfter(use: UseName): InstanceId[] {
    return cached(this.#orderedAfter, use, () => {
      const chain = new Set([use, ...this.upstreamOf(use)]);
      return this.#options.prepared.site.uses.flatMap((other) =>
        chain.has(other.use) ? other.after.map(waitedFor) : [],
      );
    });
  }

  /** Ends the preparations that a stopped rollout no longer needs, or that a pause or a freeze no longer allows. */
  async cancelUnwanted({ now, calendars }: Environment): Promise<void> {
    const { state } = this.#options.log;
    const open = state.instances.values().filter(isPreparing);
    if (open.length === 0) return;
    const rollouts = new RolloutIndex(state, now, calendars);
    const unwanted = open.filter(
      (node) => rollouts.stop || (isPreparingEarly(node) && (state.pausedBy || rollouts.whyClosed(node))),
    );
    await Promise.all(unwanted.map((node) => this.#dispatcher.cancelPreparation(node)));
  }

  async reportUnused(): Promise<void> {
    const notes = unusedPreparationNotes(this.#options.log.state);
    if (notes.length > 0) await this.#options.log.appendAll(notes);
  }

  /** Makes a round's `prepare` moves. `isolate` turns an error into the failure of one instance. */
  async assign(moves: readonly Move[], isolate: Isolate): Promise<void> {
    const byHost = Map.groupBy(
      moves.filter((move) => move.do === 'prepare'),
      ({ instance }) => partsOfInstance(instance).host,
    );
    await mapWithConcurrency([...byHost], async ([host, own]) =>
      this.#assignOn(host, await this.#membersOf(host, own, isolate), isolate),
    );
  }

  /** The first member that installs anything does so for all. */
  async #assignOn(host: HostName, members: readonly Member[], isolate: Isolate): Promise<void> {
    const { log, planning } = this.#options;
    const idOf = ({ node, isFinal }: Member) =>
      assignmentId(log.run, node.instance, 'prepare', isFinal ? FINAL_ATTEMPT : EARLY_ATTEMPT);
    const installing = members.filter(({ early }) => early.resources.length > 0);
    const installs = installing.map((member) => ({ assignment: idOf(member), packages: member.early.packages }));
    const assign = async (member: Member): Promise<void> => {
      const { node, early } = member;
      const { instance, secrets, catalog: prepares } = node;
      const { catalog } = await storeCatalog(planning.services, { host, instance, prepares }, early.resources);
      const owner = { instance, site: log.state.created?.site ?? '', run: log.run };
      await log.appendTogether(
        [{ event: 'assigned', instance, assignment: idOf(member), catalog }],
        ...(installing.includes(member) ? [recordInstanceOwner(owner)] : []),
      );
      const preparation = { ...downloadsOf(node), ...(member === installing[0] && { installs }) };
      await this.#dispatcher.send(host, idOf(member), { catalog, secrets, preparation });
    };
    for (const member of members) await isolate(member.node.instance, () => assign(member));
  }

  /** No package overtakes another on its host, because the first may be what satisfies a dependency of the second. */
  async #membersOf(host: HostName, moves: readonly PrepareMove[], isolate: Isolate): Promise<Member[]> {
    const members: Member[] = [];
    let room = MAX_EARLY_PACKAGES;
    for (const node of this.#options.log.state.instances.onHost(host)) {
      const move = moves.find(({ instance }) => instance === node.instance);
      let early = NOTHING_EARLY;
      if (move !== undefined)
        await isolate(node.instance, async () => {
          const possible = await this.#earlyResources(node, room > 0 ? move.installable : 'none');
          if (possible.packages.length <= room) early = possible;
          members.push({ node, early, isFinal: move.isFinal });
        });
      room = hasPendingPackages(node) && !early.isComplete ? 0 : room - early.packages.length;
    }
    return members;
  }

  async #earlyResources(node: InstanceState, installable: Installable): Promise<EarlyResources> {
    if (installable === 'none' || node.catalog === null) return NOTHING_EARLY;
    const { blobs } = this.#options.services;
    const staging = isUnstaged(node) ? await this.#work.of(node, 'stage') : null;
    const staged = staging === null ? [] : await resourcesIn(blobs, staging.catalog);
    const catalog = await resourcesIn(blobs, node.catalog);
    const inOrder = this.isSelfContained(node.use) ? [staged, catalog] : [[...staged, ...catalog]];
    return earlyResources(catalog, installable === 'all' ? inOrder : [staged], node.planned?.changes ?? []);
  }
}
