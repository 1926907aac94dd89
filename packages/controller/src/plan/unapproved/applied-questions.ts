import type { Ask, HostName, InstanceId, Sha256 } from '@rolecall/protocol';
import { instanceId, partsOfInstance } from '@rolecall/protocol/id-parts';
import type { QuestionSource } from '../../contract/unapproved.ts';
import { type AppliedState, appliedStates } from '../../store/applied/applied-state.ts';
import { appliedUse, type UseVersion } from '../availability/applied-use.ts';
import { cached } from '../cached.ts';
import type { PlanDeps } from '../deps.ts';
import { presentName } from '../history/moved-names.ts';
import { PastApplies } from '../history/past-applies.ts';

type Command = Extract<Ask, { readonly ask: 'command' }>;

/** Identifies a program by its arguments and its permissions. */
const keyOf = ({ argv, group, reads }: Command): string => JSON.stringify([argv, group, reads]);

/**
 * Tracks which programs the applied version of a role runs on its hosts. Results are cached, so create a new instance
 * for each plan.
 */
export class AppliedQuestions {
  readonly #deps: PlanDeps;
  readonly #applies: PastApplies;
  readonly #isApplied = new Map<string, Promise<boolean>>();
  readonly #members = new Map<Sha256, Promise<ReadonlyMap<InstanceId, AppliedState>>>();
  readonly #versions = new Map<string, Promise<UseVersion | undefined>>();

  constructor(deps: PlanDeps) {
    this.#deps = deps;
    this.#applies = new PastApplies(deps.services.database);
  }

  /** Whether the query comes from the bundle applied on the host, or the applied bundle makes the same query. */
  async has(source: QuestionSource, host: HostName, ask: Command): Promise<boolean> {
    const members = await this.#membersOf(source.bundle);
    const member = members.get(instanceId(source.use, host));
    const applied = await this.#applies.get(member?.deployment);
    if (member === undefined || applied === undefined) return false;
    if (applied.created.bundle === source.bundle) return true;
    const { use } = partsOfInstance(member.instance);
    const version = cached(this.#versions, `${applied.created.run} ${use}`, () =>
      appliedUse(this.#deps, applied, use, hostsOf(members, source)),
    );
    // A site that no longer evaluates proves nothing, so its programs count as new.
    const asks = await version.then((found) => questionsOf(found, host)).catch(() => []);
    return asks.some((known) => known?.ask === 'command' && keyOf(known) === keyOf(ask));
  }

  /** Whether this bundle is applied on other hosts of the use, and the use is not applied on this host yet. */
  async isJoining(source: QuestionSource, host: HostName): Promise<boolean> {
    const members = await this.#membersOf(source.bundle);
    if (members.has(instanceId(source.use, host))) return false;
    return cached(this.#isApplied, `${source.bundle} ${source.use}`, async () =>
      hostsOf(members, source).some((other) => members.get(instanceId(source.use, other))?.bundle === source.bundle),
    );
  }

  /** Returns the applied instances of a bundle's site, keyed by their names in that bundle. */
  #membersOf(bundle: Sha256): Promise<ReadonlyMap<InstanceId, AppliedState>> {
    return cached(this.#members, bundle, async () => {
      const site = await this.#deps.evaluatorOf(bundle).ask({ call: 'site' });
      const members = await appliedStates(this.#deps.services.database, site.name);
      return new Map(members.map((member) => [presentName(site, member.instance), member]));
    });
  }
}

const hostsOf = (members: ReadonlyMap<InstanceId, AppliedState>, { use }: QuestionSource): readonly HostName[] =>
  [...members.keys()].map(partsOfInstance).flatMap((parts) => (parts.use === use ? [parts.host] : []));

async function questionsOf(version: UseVersion | undefined, host: HostName): Promise<readonly (Ask | null)[]> {
  if (version?.use.context == null) return [];
  const { evaluator, use } = version;
  const { has } = use.role;
  const asked = { ...version.use.context, host };
  const observed = has.includes('observe') ? await evaluator.ask({ call: 'observe', ...asked, decided: {} }) : {};
  const jobs = has.includes('jobs') ? await evaluator.ask({ call: 'jobs', ...asked }) : [];
  const probes = (['probe', 'clusterProbe'] as const).filter((call) => has.includes(call));
  return [
    ...Object.values(observed),
    ...jobs.map(({ done }) => done),
    ...(await Promise.all(probes.map((call) => evaluator.ask({ call, ...asked })))),
  ];
}
