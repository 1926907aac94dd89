import type { RunId, Sha256 } from '@rolecall/protocol';
import type { Services } from '../../contract/services.ts';
import { type BundleParts, partsOfBundle } from '../../plan/enrolled-hosts.ts';
import { type SiteVersion, scopeOf } from '../../plan/site-version.ts';
import { type AppliedState, appliedStates } from '../../store/applied-state.ts';
import { createdOf, finishOf } from '../../store/runs.ts';
import { OPERATOR } from './deps.ts';

/** A version that automatic changes can build on. */
export interface Candidate {
  readonly version: SiteVersion;
  /** Whether its operator could have applied it on the host. */
  covers(host: string): boolean;
}

/** What a site has on its hosts. */
export class AppliedSite {
  readonly name: string;
  readonly states: readonly AppliedState[];
  readonly #services: Services;
  readonly #parts = new Map<Sha256, BundleParts>();

  constructor(services: Services, name: string) {
    this.name = name;
    this.states = appliedStates(services.database, name);
    this.#services = services;
  }

  partsOf(bundle: Sha256): BundleParts {
    const parts = this.#parts.get(bundle) ?? partsOfBundle(this.#services, bundle);
    this.#parts.set(bundle, parts);
    return parts;
  }

  /**
   * Returns the versions that are applied somewhere, the most recent first. An operator's apply that failed or was
   * cancelled does not count. A failed automatic change does, because it has the code of a version that succeeded.
   */
  candidates(): readonly Candidate[] {
    const { database } = this.#services;
    const runs = new Set<RunId | null>(this.states.toSorted((a, b) => b.at - a.at).map(({ sourceRun }) => sourceRun));
    return [...runs].flatMap((run) => {
      const version = run === null ? undefined : createdOf(database, run);
      if (version?.intent.is !== 'converge') return [];
      const outcome = finishOf(database, version.run)?.outcome ?? 'failed';
      if (version.operator !== OPERATOR && !['ok', 'changed', 'unreachable'].includes(outcome)) return [];
      return [{ version, covers: scopeOf(database, version) ?? (() => true) }];
    });
  }
}
