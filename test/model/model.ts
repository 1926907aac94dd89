import { FollowModel, type OperatorRun } from './follow-model.ts';
import { Effects, type Instance, SiteModel, type Version } from './site-model.ts';
import type { Host, Release, Step } from './steps.ts';

/** Predicts the effects of each step, including the unattended work that follows it. It imports nothing of the product. */
export class Model {
  readonly site = new SiteModel();
  readonly commits: Release[] = [1];
  follow: FollowModel | undefined;
  frozen = false;
  rotation: 'none' | 'stopped' | 'done' = 'none';
  secretVersion = 1;
  #isRepairDue = false;

  get head(): Release {
    return this.commits.at(-1) as Release;
  }

  take(step: Step): void {
    const { site } = this;
    site.effects = new Effects();
    site.trouble = step.trouble;
    (this.#actions[step.is] as (step: Step) => void)(step);
    this.#addAutomaticHost();
    this.#repair();
    this.follow?.deployIfDue(this.frozen);
    this.#addAutomaticHost();
    const touchesHosts = site.effects.runs.length > 0 || ['edit', 'disconnect', 'reconnect', 'join'].includes(step.is);
    if (this.follow && touchesHosts) this.follow.isPlanStale = true;
  }

  readonly #actions: { readonly [Is in Step['is']]: (step: Step & { readonly is: Is }) => void } = {
    apply: ({ release, limit }) => this.#byHand({ kind: 'apply', outcome: this.site.apply(release, limit) }),
    rollback: ({ version, limit }) => {
      const outcome = this.site.rollBack(this.site.versions[version - 1] as Version, limit);
      this.#byHand({ kind: 'rollback', outcome, isLimited: limit !== undefined });
    },
    undo: () => this.#byHand({ kind: 'rollback', outcome: this.site.undo() }),
    commit: ({ release }) => this.#push(release),
    revert: ({ release }) => this.#push(release),
    follow: ({ needsApproval }) => (this.follow = new FollowModel(this.site, this.head, needsApproval)),
    unfollow: () => (this.follow = undefined),
    sync: () => this.follow?.sync(),
    approve: () => this.follow?.apply(),
    refuse: () => this.follow?.refuse(),
    freeze: () => (this.frozen = true),
    thaw: () => (this.frozen = false),
    schedule: () => this.#applyOnSchedule(),
    runbook: ({ isScheduled }) => this.#startRunbook(isScheduled),
    edit: ({ host }) => (this.site.host(host).edited = true),
    repair: () => this.#checkDrift(),
    rotate: () => this.#rotate(),
    disconnect: () => this.site.setOffline('b', true),
    reconnect: () => this.site.setOffline('b', false),
    join: () => this.site.hosts.push({ name: 'c' }),
    // These must change nothing that a user can see.
    prune: () => {},
    restart: () => {},
  };

  #byHand(run: OperatorRun): void {
    this.follow?.yieldTo(run);
  }

  /** A runbook runs only if every role on each of its connected hosts has its release. */
  #startRunbook(isScheduled = false): void {
    const { site } = this;
    const connected = site.runbooks.filter(({ name }) => !site.host(name).offline);
    const instances = [...connected, ...connected.map(({ name }) => site.host(name))];
    const [release, ...others] = new Set(
      instances.flatMap(({ current, attempted = current }) => [current?.release, attempted?.release]),
    );
    if (others.length === 0) {
      site.effects.commands.push(`report ${release}`);
      site.record('runbook', 'changed');
    } else if (isScheduled) site.effects.notices.push('schedule-failed');
    else site.effects.commands.push('refused: mixed_versions');
  }

  #push(release: Release): void {
    this.commits.push(release);
    this.follow?.push(release);
  }

  #applyOnSchedule(): void {
    const { site } = this;
    const desired = site.desired as Version;
    const isMixed = [...site.present].some((version) => version?.release !== desired.release);
    if (this.frozen || isMixed || site.stopsAtMigration(desired.release)) site.effects.notices.push('schedule-failed');
    else site.reapply(desired.release, [...site.members, ...site.runbooks]);
  }

  #checkDrift(): void {
    const { site } = this;
    for (const host of site.members.filter(({ edited, offline }) => edited && !offline)) {
      if (!host.drifted) site.effects.notices.push(`drift ${host.name}`);
      host.drifted = true;
    }
    this.#isRepairDue = site.hosts.some(
      ({ drifted, offline, current, attempted = current }) => drifted && !offline && attempted === current,
    );
  }

  #repair(): void {
    const { site } = this;
    const due = this.#isRepairDue ? site.hosts.filter((host) => site.isRepairable(host)) : [];
    this.#isRepairDue = this.frozen && this.#isRepairDue && site.hosts.some(({ drifted }) => drifted);
    for (const host of this.frozen ? [] : due) {
      Object.assign(host, { edited: false, drifted: false, attempted: undefined });
      site.record('repair', 'changed');
    }
  }

  #rotate(): void {
    const { site } = this;
    const version = site.host('a').current as Version;
    const isReady = site.members.every(
      ({ current, offline, edited, attempted = current }) =>
        current === version && attempted === version && !offline && !edited,
    );
    if (!isReady || this.frozen || site.stopsAtMigration(version.release)) {
      this.rotation = 'stopped';
      site.effects.notices.push('rotation-failed');
      return;
    }
    this.rotation = 'done';
    this.secretVersion++;
    site.undoable = undefined;
    for (const outcome of ['changed', 'changed', 'changed', 'ok']) site.record('rotation', outcome);
  }

  #addAutomaticHost(): void {
    const { site } = this;
    const baselineOf = (name: Host) => site.baselines.find(({ limit = name }) => limit === name);
    const baseline = baselineOf('c');
    if (site.hosts.length < 3 || baseline === undefined || this.frozen) return;
    const isAlike = ({ current }: Instance) => current === undefined || current.release === baseline.release;
    const affected = site.hosts.filter((host) => isAlike(host) && !host.offline);
    // Only a canary may have another version.
    const isMixed = site.hosts.some((host) => !isAlike(host) && baselineOf(host.name) === baseline);
    const hasOtherChanges = affected.some(({ edited }) => edited) || site.stopsAtMigration(baseline.release);
    if (affected.some(({ peers }) => peers !== 3) && !isMixed && !hasOtherChanges)
      site.reapply(baseline.release, affected);
  }
}
