import type { HostName, Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { flatMapAsync } from '../../async-arrays.ts';
import type { Services } from '../../contract/services.ts';
import { type SourceApply, scopeOf } from '../../plan/history/site-version.ts';
import { type BundleParts, partsOfBundle } from '../../plan/selection/enrolled-hosts.ts';
import { type AppliedState, appliedStates, newestFirst } from '../../store/applied/applied-state.ts';
import { createdOf } from '../../store/runs/runs.ts';
import { type Desired, desiredOf } from '../../store/versions/site-versions.ts';

/** A version that automatic changes can build on. */
export interface Candidate {
  readonly version: SourceApply;
  /** Whether its operator had access to the host. */
  allows(host: HostName): boolean;
  /** Whether its apply would have included the host. */
  covers(host: HostName): boolean;
}

/** The applied state of a site, and the versions that new hosts can get. */
export class AppliedSite {
  readonly name: string;
  readonly states: readonly AppliedState[];
  readonly desired: Desired;
  /** Its baselines, newest first. */
  readonly candidates: readonly Candidate[];
  readonly #services: Services;
  readonly #parts = new Map<Sha256, BundleParts>();

  private constructor(services: Services, loaded: Pick<AppliedSite, 'name' | 'states' | 'desired' | 'candidates'>) {
    this.#services = services;
    this.name = loaded.name;
    this.states = loaded.states;
    this.desired = loaded.desired;
    this.candidates = loaded.candidates;
  }

  static async open(services: Services, name: string): Promise<AppliedSite> {
    const { database } = services;
    const desired = await desiredOf(database, name);
    const candidates = await flatMapAsync(desired.baselines, async (run) => {
      const version = await createdOf(database, run);
      return version === undefined ? [] : [await candidateOf(services, version)];
    });
    return new AppliedSite(services, { name, states: await appliedStates(database, name), desired, candidates });
  }

  /** Explains why no candidate covers a host. */
  get whyUncovered(): string {
    const { action, run } = this.desired;
    if (action === 'apply') return 'no successful apply of all roles covers it';
    return `run ${run} ${action === 'destroy' ? 'destroyed roles' : 'was a rollback that did not restore the whole site'}`;
  }

  async partsOf(bundle: Sha256): Promise<BundleParts> {
    const parts = this.#parts.get(bundle) ?? (await partsOfBundle(this.#services, bundle));
    this.#parts.set(bundle, parts);
    return parts;
  }

  candidateFor(host: HostName): Candidate | undefined {
    return this.candidates.find(({ covers }) => covers(host));
  }

  /** Returns the bundle of the newest apply with the same code. Its hosts include what other versions have added. */
  async latestLike({ bundle }: SourceApply): Promise<Sha256> {
    const { code } = await this.partsOf(bundle);
    for (const other of new Set(newestFirst(this.states).map((state) => state.bundle)))
      if (other !== null && (await this.partsOf(other)).code === code) return other;
    return bundle;
  }
}

async function candidateOf(services: Services, version: SourceApply): Promise<Candidate> {
  const allows = scopeOf(services.database, version) ?? (() => true);
  const isInLimit = version.limit === null ? () => true : await limitMatcher(services, version.limit);
  return { version, allows, covers: (host) => isInLimit(host) && allows(host) };
}

async function limitMatcher(services: Services, limit: string): Promise<(host: HostName) => boolean> {
  try {
    const hosts = new Set(await services.selectHosts(limit));
    return (host) => hosts.has(host);
  } catch (error) {
    if (error instanceof ControllerError && error.code === 'no_host') return () => false;
    // An old limit that is no longer valid only matters if no newer version covers the host.
    return () => {
      throw error;
    };
  }
}
