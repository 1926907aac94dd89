import type { HostName, Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Services } from '../../contract/services.ts';
import { type BundleParts, partsOfBundle } from '../../plan/enrolled-hosts.ts';
import { appliesOf, isAllUses } from '../../plan/index.ts';
import { type SiteVersion, scopeOf } from '../../plan/site-version.ts';
import { type AppliedState, appliedStates } from '../../store/applied-state.ts';
import { automaticVersions } from '../../store/host-policies.ts';
import { createdOf, finishOf } from '../../store/runs.ts';
import { OPERATOR } from './deps.ts';

const MAX_CANDIDATES = 50;

/** A version that automatic changes can build on. */
export interface Candidate {
  readonly version: SiteVersion;
  /** Whether its operator had access to the host. */
  allows(host: HostName): boolean;
  /** Whether its apply would have included the host. */
  covers(host: HostName): boolean;
}

/**
 * Returns the term of the last rollback or destroy before an operator's last apply. Older versions may have been
 * rolled back. A later reversal blocks all automatic changes anyway.
 */
function lastReversalIn(applies: readonly SiteVersion[]): number {
  const last = applies.findIndex(({ intent, operator }) => intent.is === 'converge' && operator !== OPERATOR);
  return applies.slice(last + 1).find(({ intent }) => ['undo', 'destroy'].includes(intent.is))?.term ?? -1;
}

/** The applied state of a site, and the runs that produced it. */
export class AppliedSite {
  readonly name: string;
  readonly states: readonly AppliedState[];
  /** Newest first. */
  readonly applies: readonly SiteVersion[];
  /** The applies of operators that succeeded for all roles, newest first, up to the last apply on all hosts. */
  readonly candidates: readonly Candidate[];
  readonly #services: Services;
  readonly #parts = new Map<Sha256, BundleParts>();

  constructor(services: Services, name: string) {
    const { database } = services;
    this.name = name;
    this.states = appliedStates(database, name);
    this.applies = appliesOf(database, name);
    this.#services = services;
    // These may be older than the applies that `appliesOf` returns.
    const kept = automaticVersions(database).flatMap(
      ({ site, run }) => (site === name && createdOf(database, run)) || [],
    );
    const lastReversal = lastReversalIn(this.applies);
    const complete = [...new Map([...this.applies, ...kept].map((apply) => [apply.run, apply])).values()]
      .filter((apply) => apply.intent.is === 'converge' && apply.operator !== OPERATOR && isAllUses(apply))
      .filter(({ term }) => term > lastReversal)
      .filter(({ run }) => ['ok', 'changed', 'unreachable'].includes(finishOf(database, run)?.outcome ?? ''));
    const last = complete.findIndex((apply) => apply.limit === null && scopeOf(database, apply) === undefined);
    const needed = last === -1 ? complete : complete.slice(0, last + 1);
    this.candidates = needed.slice(0, MAX_CANDIDATES).map((version) => this.#candidateOf(version));
  }

  partsOf(bundle: Sha256): BundleParts {
    const parts = this.#parts.get(bundle) ?? partsOfBundle(this.#services, bundle);
    this.#parts.set(bundle, parts);
    return parts;
  }

  candidateFor(host: HostName): Candidate | undefined {
    return this.candidates.find(({ covers }) => covers(host));
  }

  /** Returns the bundle of the newest apply with the same code. Its hosts include what other versions have added. */
  latestLike({ bundle }: SiteVersion): Sha256 {
    const { code } = this.partsOf(bundle);
    const inUse = new Set(this.states.map((state) => state.bundle));
    return (
      this.applies.find((apply) => inUse.has(apply.bundle) && this.partsOf(apply.bundle).code === code)?.bundle ??
      bundle
    );
  }

  #candidateOf(version: SiteVersion): Candidate {
    const allows = scopeOf(this.#services.database, version) ?? (() => true);
    const { limit } = version;
    let limited: ReadonlySet<HostName> | undefined;
    const covers = (host: HostName): boolean => {
      if (limit !== null) limited ??= this.#select(limit);
      return allows(host) && (limited?.has(host) ?? true);
    };
    return { version, allows, covers };
  }

  #select(limit: string): ReadonlySet<HostName> {
    try {
      return new Set(this.#services.selectHosts(limit));
    } catch (error) {
      if (error instanceof ControllerError && error.code === 'no_host') return new Set();
      throw error;
    }
  }
}
