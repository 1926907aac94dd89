import {
  type HostName,
  type InstanceId,
  REVISION_OF_EARLY_INSTALLS,
  REVISION_OF_PREPARATION,
  type UseName,
} from '@rolecall/protocol';
import { assignmentId } from '@rolecall/protocol/id-parts';
import { EarlyInstall } from '@rolecall/protocol/preparation';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import { cached } from '../../plan/cached.ts';
import { storeCatalog } from '../../plan/catalog/catalog.ts';
import { waitedFor } from '../../plan/graph/graph.ts';
import { useEdges } from '../../plan/graph/passes/use-edges.ts';
import { referencesIn, sourceOf } from '../../plan/graph/references.ts';
import { recordInstanceOwner } from '../../store/instances/instance-owners.ts';
import type { Environment, PreparationFacts } from '../schedule/environment.ts';
import type { Move } from '../schedule/move.ts';
import { RolloutIndex } from '../schedule/rollout-index.ts';
import { downloadsOf } from '../state/downloads.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { isUnstaged } from '../state/instance-status.ts';
import { EARLY_ATTEMPT, FINAL_ATTEMPT, isPreparing, isPreparingEarly } from '../state/preparation.ts';
import type { Dispatcher } from './dispatcher.ts';
import { earlyResources } from './early-resources.ts';
import { signsOfUse } from './empty-hosts.ts';
import type { InstanceWork } from './instance-work.ts';
import type { DriverOptions } from './options.ts';
import { unusedPreparationNotes } from './preparation-notes.ts';

type PrepareMove = Extract<Move, { readonly do: 'prepare' }>;

/** Assigns the stage `prepare`, and provides the scheduler's `PreparationFacts`. */
export class Preparations implements PreparationFacts {
  readonly #options: DriverOptions;
  readonly #work: InstanceWork;
  readonly #dispatcher: Dispatcher;
  readonly #selfContained: ReadonlySet<UseName>;
  readonly #dependencies: ReadonlyMap<UseName, readonly UseName[]>;
  readonly #upstream = new Map<UseName, readonly UseName[]>();
  readonly #orderedAfter = new Map<UseName, InstanceId[]>();
  readonly #neededForFirstStart = new Map<UseName, InstanceId[]>();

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

  #upstreamOf(use: UseName): readonly UseName[] {
    const direct = this.#dependencies.get(use) ?? [];
    return cached(this.#upstream, use, () => [
      ...new Set(direct.flatMap((other) => [other, ...this.#upstreamOf(other)])),
    ]);
  }

  orderedAfter(use: UseName): InstanceId[] {
    return cached(this.#orderedAfter, use, () => {
      const chain = new Set([use, ...this.#upstreamOf(use)]);
      return this.#options.prepared.site.uses.flatMap((other) =>
        chain.has(other.use) ? other.after.map(waitedFor) : [],
      );
    });
  }

  neededForFirstStart(use: UseName): InstanceId[] {
    return cached(this.#neededForFirstStart, use, () => {
      const { prepared, log } = this.#options;
      const { startsWithout = [] } = log.state.decided.find((event) => event.use === use)?.decided ?? {};
      const params = prepared.site.uses.find((other) => other.use === use)?.params ?? {};
      const references = referencesIn(params, [startsWithout].flat().map(String));
      return [...this.orderedAfter(use), ...references.map(sourceOf).map(waitedFor)];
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

  async assign(move: PrepareMove): Promise<void> {
    const { log, planning } = this.#options;
    const node = log.state.instances.get(move.instance);
    if (node === undefined) return;
    const { instance, host, secrets, catalog: prepares } = node;
    const { resources = [], install } = (await this.#earlyInstall(node, move)) ?? {};
    const { catalog } = await storeCatalog(planning.services, { host, instance, prepares }, resources);
    const assignment = assignmentId(log.run, instance, 'prepare', move.isFinal ? FINAL_ATTEMPT : EARLY_ATTEMPT);
    const owner = { instance, site: log.state.created?.site ?? '', run: log.run };
    await log.appendTogether(
      [{ event: 'assigned', instance, assignment, catalog }],
      ...(install ? [recordInstanceOwner(owner)] : []),
    );
    const preparation = { ...downloadsOf(log.state.instances.get(instance) ?? node), ...(install && { install }) };
    await this.#dispatcher.send(host, assignment, { catalog, secrets, preparation });
  }

  async #earlyInstall(node: InstanceState, { installs }: PrepareMove) {
    const { services } = this.#options;
    const { host, catalog, planned } = node;
    if (installs === 'never' || catalog === null) return undefined;
    if ((services.hub.revisionOf(host) ?? 0) < REVISION_OF_EARLY_INSTALLS) return undefined;
    const signs = await signsOfUse(this.#options, host);
    if (signs === undefined) return undefined;
    const staging = isUnstaged(node) ? await this.#work.of(node, 'stage') : null;
    const { resources, writable } = earlyResources(
      await resourcesIn(services.blobs, catalog),
      staging === null ? [] : await resourcesIn(services.blobs, staging.catalog),
      planned?.changes ?? [],
    );
    // Lists that are too long for a message rule it out.
    const { data: install } = EarlyInstall.safeParse({ writable, ...signs, mustBeIdle: installs === 'if idle' });
    return install && resources.length > 0 ? { resources, install } : undefined;
  }
}
