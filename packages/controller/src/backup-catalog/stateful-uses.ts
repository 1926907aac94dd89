import { isDeepStrictEqual } from 'node:util';
import type { JsonObject, Sha256, SiteDocument } from '@rolecall/protocol';
import { BACKUPS_PARAM } from '@rolecall/protocol/backups/settings';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { flatMapAsync } from '../async-arrays.ts';
import type { Caller } from '../contract/handler.ts';
import { messageOf } from '../fault.ts';
import { PastApplies } from '../plan/history/past-applies.ts';
import { withinOf } from '../plan/history/site-version.ts';
import { checkSite, isOfDrill, type PlanDeps, withEnrolledHosts, withScopes } from '../plan/index.ts';
import { confinedTo } from '../plan/scope/confined.ts';
import { refreshSecrets } from '../plan/secrets/refresh-secrets.ts';
import { type AppliedState, appliedStates, newestFirst, sitesOnHosts } from '../store/applied/applied-state.ts';
import { findHost } from '../store/hosts/hosts.ts';
import { backupSettings, locationOf, type Retention, type Subject, saveIfPossible } from '../stored-backups/records.ts';
import { resolveSettings } from './resolve-settings.ts';

const MAX_CACHED_BUNDLES = 1_000;

/** A use that stores data, or that can be backed up. */
export interface StatefulUse extends Subject {
  readonly setting: 'set' | 'unset' | 'off';
  readonly canBackUp: boolean;
  /** The reason why `settings` is unknown. */
  readonly error?: string;
  /** A limited operator wrote the settings, so the controller must not open the repository with its own rights. */
  readonly isLimited?: boolean;
  /** Since when the schedule has been applied. */
  readonly since?: number;
  readonly retention?: Retention;
  /** Members that were last applied with other settings, for example because of `--limit`. */
  readonly differing?: readonly string[];
}

interface Declared extends Pick<StatefulUse, 'use' | 'setting' | 'canBackUp'> {
  readonly onHosts?: JsonObject | undefined;
}

/** Returns the settings that members act on. The controller runs drills, and all backups without a repository. */
const settingsOnHosts = ({ drill: _, ...settings }: JsonObject): JsonObject | undefined =>
  settings.repository === undefined ? undefined : settings;

const declaredIn = ({ uses, roles }: SiteDocument): readonly Declared[] =>
  uses.flatMap(({ use, role: name, params }): Declared[] => {
    const role = roles.find((other) => other.name === name);
    const canBackUp = role?.recipes?.includes('backup') ?? false;
    const given = params[BACKUPS_PARAM];
    if (given) return [{ use, canBackUp, setting: 'set', onHosts: settingsOnHosts(given as JsonObject) }];
    return canBackUp || role?.storesData ? [{ use, canBackUp, setting: given === false ? 'off' : 'unset' }] : [];
  });

/** Finds the stateful uses and their `backups` settings. */
export class StatefulUses {
  readonly #planning: PlanDeps;
  /** Opening an evaluator for every site on each call would evict the evaluators of running plans. */
  readonly #declared = new Map<Sha256, readonly Declared[]>();
  #last: { readonly at: number; readonly uses: Promise<readonly StatefulUse[]> } | undefined;

  constructor(planning: PlanDeps) {
    this.#planning = planning;
  }

  /** Returns each use as it was last applied to any of its members. */
  applied(maxAgeMs = 0): Promise<readonly StatefulUse[]> {
    if (this.#last === undefined || performance.now() - this.#last.at >= maxAgeMs)
      this.#last = { at: performance.now(), uses: this.#findApplied() };
    return this.#last.uses;
  }

  async #findApplied(): Promise<readonly StatefulUse[]> {
    const { database } = this.#planning.services;
    const found: StatefulUse[] = [];
    for (const site of (await sitesOnHosts(database)).filter((name) => !isOfDrill(name))) {
      const states = await appliedStates(database, site);
      for (const [use, members] of Map.groupBy(states, ({ instance }) => partsOfInstance(instance).use)) {
        const hosts = members.map(({ instance }) => partsOfInstance(instance).host);
        const unknown: StatefulUse = { site, use, hosts, setting: 'unset', canBackUp: false };
        const evaluated = await this.#evaluate(unknown, newestFirst(members)[0]).catch((error: unknown) => ({
          ...unknown,
          error: messageOf(error),
        }));
        if (evaluated !== undefined) found.push({ ...evaluated, differing: await this.#differing(use, members) });
      }
    }
    return found;
  }

  async #differing(use: string, members: readonly AppliedState[]): Promise<readonly string[]> {
    const { database } = this.#planning.services;
    const versions = await flatMapAsync(
      [...Map.groupBy(newestFirst(members), ({ bundle }) => bundle)],
      async ([bundle, states]) => {
        // A version that cannot be evaluated is not known to back up to any repository.
        const declared = bundle === null ? [] : await this.#declaredIn(bundle).catch(() => []);
        return [{ states, settings: declared.find((other) => other.use === use)?.onHosts }];
      },
    );
    return versions
      .filter(({ settings }) => !isDeepStrictEqual(settings, versions[0]?.settings))
      .flatMap(({ states }) => states.map(({ instance }) => partsOfInstance(instance).host))
      .filter((host) => findHost(database, host)?.revoked !== true)
      .sort();
  }

  async inSite(bundle: Sha256, { scopes = [], reach, operator }: Caller): Promise<readonly StatefulUse[]> {
    const deps = withScopes(this.#planning, scopes);
    const evaluator = deps.evaluatorOf(await withEnrolledHosts(deps, bundle));
    const { site, graph } = await checkSite(deps, evaluator);
    reach?.check(Object.keys(site.hosts));
    // A new controller has not read the repository's credentials from an external store yet.
    await refreshSecrets(deps, { bundle }, operator);
    return flatMapAsync(declaredIn(site), async (declared): Promise<StatefulUse[]> => {
      const hosts = graph.hosts.get(declared.use) ?? [];
      const use = { ...declared, site: site.name, hosts, isLimited: scopes.length > 0 };
      if (declared.setting !== 'set') return [use];
      return resolveSettings(deps, evaluator, declared.use).then(
        (settings) => [{ ...use, settings }],
        (error: unknown) => [{ ...use, error: messageOf(error) }],
      );
    });
  }

  async #evaluate(use: StatefulUse, state: AppliedState | undefined): Promise<StatefulUse | undefined> {
    if (state?.bundle == null) throw new Error('its applied version is not known, so apply it again');
    const declared = (await this.#declaredIn(state.bundle)).find((other) => other.use === use.use);
    if (declared?.setting !== 'set') return declared && { ...use, ...declared };
    return this.#settingsOf(use, state).then(
      ({ settings, isLimited, since, retention }) => ({ ...use, ...declared, settings, isLimited, since, retention }),
      (error: unknown) => ({ ...use, ...declared, since: state.at, error: messageOf(error) }),
    );
  }

  /** The result is stored, because the hosts that it refers to may be gone when it is needed most. */
  async #settingsOf({ site, use, hosts }: StatefulUse, { deployment, at }: AppliedState) {
    const { services } = this.#planning;
    const name = `${site}/${use}`;
    const stored = await backupSettings.get(services.database, name);
    if (stored !== undefined && stored.deployment === deployment) return stored;
    const apply = await new PastApplies(services.database).get(deployment);
    if (apply === undefined) throw new Error('its applied version is not known, so apply it again');
    const { source, created, decided } = apply;
    const deps = confinedTo(this.#planning, source, new Set(hosts));
    const settings = await resolveSettings(deps, deps.evaluatorOf(created.bundle), use, decided);
    const isLimited = (source.scopes ?? []).length > 0 || withinOf(source) !== undefined;
    const before = locationOf(stored?.settings) === locationOf(settings) ? stored : undefined;
    const since = before?.settings.schedule === settings.schedule ? before.since : at;
    const changed = before?.settings.keep === settings.keep ? before.retention.changed : at;
    const retention = { started: before?.retention.started ?? at, changed };
    const record = { name, deployment, settings, isLimited, since, retention };
    await saveIfPossible(services, backupSettings.put(record));
    return record;
  }

  async #declaredIn(bundle: Sha256): Promise<readonly Declared[]> {
    const declared =
      this.#declared.get(bundle) ?? declaredIn(await this.#planning.evaluatorOf(bundle).ask({ call: 'site' }));
    if (this.#declared.size >= MAX_CACHED_BUNDLES) this.#declared.clear();
    this.#declared.set(bundle, declared);
    return declared;
  }
}
