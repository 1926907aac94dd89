import { type Host, type Release, schemaOf, type Trouble } from './steps.ts';

export interface Version {
  readonly number: number;
  readonly release: Release;
  succeeded?: boolean;
  rolledBack?: boolean;
}

export interface Instance {
  readonly name: Host;
  current?: Version | undefined;
  previous?: Version | undefined;
  /** The version that a run failed to write here. */
  attempted?: Version | undefined;
  /** How many hosts the site had when this was last applied. */
  peers?: number;
  /** The last deployment that reached it failed. */
  failed?: boolean;
  offline?: boolean;
  edited?: boolean;
  /** Whether a check has seen the edit. */
  drifted?: boolean;
  /** A deployment failed here or could not reach it, and none has succeeded since. */
  unmended?: boolean;
}

/** The effects of one step. */
export class Effects {
  readonly runs: string[] = [];
  readonly notices: string[] = [];
  readonly commands: string[] = [];
  /** Whether a run set out to change a version. */
  decided = false;
}

/** A failed undo leaves its host between versions, and so with none that the history lists. */
const UNNUMBERED = 0;

type Targets = ReadonlyMap<Instance, Version>;

const allTo = (instances: readonly Instance[], version: Version): Targets =>
  new Map(instances.map((instance) => [instance, version]));

export const isSuccess = (outcome: string): boolean => outcome === 'ok' || outcome === 'changed';

/** The versions of a site and its hosts, as docs/how-to/apply/versions.md describes them. */
export class SiteModel {
  /** The instances of the role `app`, one for each host. */
  readonly hosts: Instance[] = [{ name: 'a' }, { name: 'b' }];
  readonly runbooks: readonly Instance[] = [{ name: 'a' }, { name: 'b' }];
  readonly versions: Version[] = [];
  /** The versions whose migration has run, oldest first. */
  readonly #migrations: Version[] = [];
  /** The targets of the last rollback, until an apply overrides it. */
  #rollback: Targets | undefined;
  desired: Version | undefined;
  /** The successful applies since the last rollback began, newest first. */
  baselines: readonly { readonly release: Release; readonly limit: Host | undefined }[] = [];
  lastDeployment = '';
  /** The state before the latest apply, while that can be undone. */
  undoable: (Pick<SiteModel, 'desired' | 'baselines'> & { readonly targets: Targets }) | undefined;
  effects = new Effects();
  trouble: Trouble | undefined;

  get members(): Instance[] {
    return this.hosts.filter(({ current }) => current !== undefined);
  }

  get instances(): Instance[] {
    return [...this.hosts, ...this.runbooks];
  }

  /** The versions that the hosts have, even if only in part. */
  get present(): ReadonlySet<Version | undefined> {
    return new Set(
      [...this.members, ...this.runbooks].flatMap(({ current, attempted = current }) => [current, attempted]),
    );
  }

  get #migrated(): Version {
    return this.#migrations.at(-1) as Version;
  }

  host(name: Host): Instance {
    return this.hosts.find((host) => host.name === name) as Instance;
  }

  setOffline(name: Host, offline: boolean): void {
    for (const instance of this.#instancesOn(name)) instance.offline = offline;
  }

  needsMigration(release: Release): boolean {
    return !this.#migrations.slice(-1).some((last) => schemaOf(last.release) === schemaOf(release));
  }

  repeatsMigration(release: Release): boolean {
    return (
      this.needsMigration(release) &&
      this.#migrations.some((earlier) => schemaOf(earlier.release) === schemaOf(release))
    );
  }

  /** Work that only applies a release again never runs its migration. It skips that after a rollback, and otherwise stops. */
  stopsAtMigration(release: Release): boolean {
    const last = this.#migrated;
    const wasReplaced = last.rolledBack && !this.present.has(last);
    const wasPassed = this.#rollback && last.number > (this.desired as Version).number;
    return this.needsMigration(release) && !wasReplaced && !wasPassed;
  }

  isRepairable(host: Instance): boolean {
    const { drifted, offline, current, attempted = current } = host;
    if (!drifted || offline || current === undefined || attempted !== current) return false;
    const isLeftBehind = (this.#rollback?.get(host) ?? current).release !== current.release;
    return !isLeftBehind && !this.stopsAtMigration(current.release);
  }

  differs(host: Instance, release: Release | undefined): boolean {
    return host.edited === true || host.current?.release !== release;
  }

  /** A commit skips a migration that would go back, if the last one belongs to a version that was rolled back. */
  skipsMigration(release: Release): boolean {
    return this.repeatsMigration(release) && !this.stopsAtMigration(release);
  }

  apply(release: Release, limit?: Host, migrates = true): string {
    const version = this.#versionOf(release);
    const { desired, baselines } = this;
    const instances = this.#instancesOn(limit);
    const targets = new Map(instances.map((instance) => [instance, instance.current as Version]));
    const wasClean = instances.every(
      ({ current, edited, attempted, peers }) =>
        peers === this.hosts.length && current !== version && !edited && !attempted,
    );
    const outcome = this.#deploy(
      'apply',
      allTo(instances, version),
      limit ? desired : version,
      migrates ? version : undefined,
    );
    if (this.effects.decided) this.#rollback = undefined;
    this.#count(outcome, version, limit);
    if (wasClean && isSuccess(outcome)) this.undoable = { desired, baselines, targets };
    return outcome;
  }

  rollBack(version: Version, limit?: Host): string {
    const isOutstanding = !this.repeatsMigration(version.release) && this.#migrated.number < version.number;
    const targets = allTo(this.#instancesOn(limit), version);
    const outcome = this.#deploy(
      'rollback',
      targets,
      limit ? this.desired : version,
      isOutstanding ? version : undefined,
    );
    this.#count(outcome, version, limit);
    return outcome;
  }

  /** Applies a release that an earlier apply has chosen. */
  reapply(release: Release, instances: readonly Instance[]): void {
    this.#deploy('apply', allTo(instances, this.#versionOf(release)), this.desired);
  }

  undo(): string {
    if (this.undoable === undefined) throw new Error('There is no apply to undo');
    const { targets, desired, baselines } = this.undoable;
    const apps = new Map([...targets].filter(([instance]) => !this.runbooks.includes(instance)));
    const outcome = this.#deploy('rollback', apps, desired);
    for (const app of apps.keys()) app.attempted &&= { ...app.attempted, number: UNNUMBERED };
    if (!isSuccess(outcome)) return outcome;
    // Runbooks return only once the rollback has succeeded.
    for (const runbook of this.runbooks) if (targets.has(runbook)) this.#move(runbook, targets.get(runbook));
    this.#adoptCommonVersion();
    this.baselines = baselines;
    return outcome;
  }

  record(kind: string, outcome: string): void {
    this.effects.runs.push(`${kind} ${outcome}`);
    if (outcome === 'failed' || outcome === 'unreachable') this.effects.notices.push(`run-failed ${kind} ${outcome}`);
  }

  stateOf(version: Version): string {
    const { present } = this;
    if (present.has(version)) return present.size === 1 ? 'deployed' : 'partial';
    if (version.rolledBack) return 'rolled-back';
    return version.succeeded ? 'superseded' : 'not-applied';
  }

  /** Offline hosts do not keep an apply from counting as a success for the others. */
  #count(outcome: string, version: Version, limit?: Host): void {
    if (!isSuccess(outcome) && (outcome !== 'unreachable' || limit || this.trouble?.is === 'cancel')) return;
    version.succeeded = true;
    this.baselines = [{ release: version.release, limit }, ...this.baselines];
  }

  #instancesOn(limit: Host | undefined): Instance[] {
    return this.instances.filter(({ name }) => name === (limit ?? name));
  }

  #versionOf(release: Release): Version {
    const inUse = this.versions.filter((version) => this.instances.some(({ current }) => current === version));
    const known = [this.desired, ...inUse.reverse(), this.versions.at(-1)].find(
      (version) => version?.release === release,
    );
    if (known !== undefined) return known;
    const version = { number: this.versions.length + 1, release };
    this.versions.push(version);
    return version;
  }

  #deploy(kind: string, targets: Targets, desired: Version | undefined, migrating?: Version): string {
    for (const version of this.present) if (version) version.rolledBack = kind === 'rollback';
    const results = [...targets].map(([instance, version]) => this.#resultOn(instance, version));
    // A job does not wait for an offline host that already has the release.
    const areUp = [...targets].every(([{ offline, current }, { release }], index) =>
      offline ? current?.release === release : isSuccess(results[index] as string),
    );
    if (migrating && areUp && this.needsMigration(migrating.release)) {
      this.#migrations.push(migrating);
      this.effects.commands.push(`migrate ${schemaOf(migrating.release)}`);
      results.push('changed');
    }
    const outcome = ['failed', 'unreachable', 'cancelled', 'changed'].find((worst) => results.includes(worst)) ?? 'ok';
    const isAbandoned = results.includes('cancelled') && !results.includes('changed');
    if (!isAbandoned) {
      this.effects.decided =
        kind === 'rollback' ||
        desired !== this.desired ||
        [...targets].some(([{ current }, version]) => current !== version);
      this.desired = desired;
      if (kind === 'rollback') [this.#rollback, this.baselines] = [targets, []];
    }
    for (const [index, [instance, version]] of [...targets].entries()) {
      const result = results[index] as string;
      if (result !== 'cancelled') instance.unmended = !isSuccess(result);
      if (result === 'failed') Object.assign(instance, { attempted: version, failed: true });
      if (result === 'changed') version.succeeded = true;
      if (!isSuccess(result)) continue;
      Object.assign(instance, { attempted: undefined, failed: false, edited: false, drifted: false });
      if (!isAbandoned) this.#move(instance, version);
    }
    if (isSuccess(outcome)) this.#adoptCommonVersion();
    this.lastDeployment = `${kind} ${outcome}`;
    this.undoable = undefined;
    this.record(kind, outcome);
    return outcome;
  }

  #resultOn(instance: Instance, version: Version): string {
    const trouble = this.trouble?.host === instance.name ? this.trouble.is : undefined;
    if (trouble === 'cancel') return 'cancelled';
    if (instance.offline) return 'unreachable';
    if (this.runbooks.includes(instance) || !this.differs(instance, version.release)) return 'ok';
    return trouble === 'fail' ? 'failed' : 'changed';
  }

  #move(instance: Instance, version: Version | undefined): void {
    instance.peers = this.hosts.length;
    if (instance.current !== version) [instance.previous, instance.current] = [instance.current, version];
  }

  #adoptCommonVersion(): void {
    const [version, ...others] = new Set([...this.members, ...this.runbooks].map(({ current }) => current));
    if (others.length === 0) this.desired = version;
  }
}
