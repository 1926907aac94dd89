import type { HostName, Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { flatMapAsync } from '../../async-arrays.ts';
import type { Services } from '../../contract/services.ts';
import { type BundleParts, partsOfBundle } from '../../plan/enrolled-hosts.ts';
import { ApplyHistory, isAllUses } from '../../plan/index.ts';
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

const isOperatorApply = ({ intent, operator }: SiteVersion): boolean =>
  intent.is === 'converge' && operator !== OPERATOR;

/**
 * Returns the term of the last rollback or destroy before an operator's last apply. Older versions may have been
 * rolled back. A later reversal blocks all automatic changes anyway.
 */
function lastReversalIn(applies: readonly SiteVersion[]): number {
  const last = applies.findIndex(isOperatorApply);
  return applies.slice(last + 1).find(({ intent }) => ['undo', 'destroy'].includes(intent.is))?.term ?? -1;
}

/** Reads back to an operator's last apply and to the kept versions, so that many backups cannot hide a later reversal. */
async function recentApplies(
  { database }: Services,
  site: string,
  kept: readonly SiteVersion[],
): Promise<readonly SiteVersion[]> {
  const applies: SiteVersion[] = [];
  for await (const page of new ApplyHistory(database).pages(site)) {
    applies.push(...page);
    if (applies.some(isOperatorApply) && kept.every(({ term }) => page.some((apply) => apply.term <= term))) break;
  }
  return applies;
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

  private constructor(services: Services, loaded: Pick<AppliedSite, 'name' | 'states' | 'applies' | 'candidates'>) {
    this.#services = services;
    this.name = loaded.name;
    this.states = loaded.states;
    this.applies = loaded.applies;
    this.candidates = loaded.candidates;
  }

  static async open(services: Services, name: string): Promise<AppliedSite> {
    const { database } = services;
    const states = await appliedStates(database, name);
    const kept = await flatMapAsync(
      await automaticVersions(database),
      async ({ site, run }) => (site === name && (await createdOf(database, run))) || [],
    );
    const applies = await recentApplies(services, name, kept);
    const lastReversal = lastReversalIn(applies);
    const eligible = applies
      .filter((apply) => isOperatorApply(apply) && isAllUses(apply))
      .filter(({ term }) => term > lastReversal);
    const candidates: Candidate[] = [];
    for (const version of eligible) {
      if (!['ok', 'changed', 'unreachable'].includes((await finishOf(database, version.run))?.outcome ?? '')) continue;
      candidates.push(await candidateOf(services, version));
      const coversAll = version.limit === null && scopeOf(database, version) === undefined;
      if (coversAll || candidates.length === MAX_CANDIDATES) break;
    }
    return new AppliedSite(services, { name, states, applies, candidates });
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
  async latestLike({ bundle }: SiteVersion): Promise<Sha256> {
    const { code } = await this.partsOf(bundle);
    const inUse = new Set(this.states.map((state) => state.bundle));
    for (const apply of this.applies)
      if (inUse.has(apply.bundle) && (await this.partsOf(apply.bundle)).code === code) return apply.bundle;
    return bundle;
  }
}

async function candidateOf(services: Services, version: SiteVersion): Promise<Candidate> {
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
