import { type Instance, isSuccess, type SiteModel } from './site-model.ts';
import type { Release } from './steps.ts';

export type Overruled = 'rolled-back' | 'overridden';
type State = Overruled | 'planning' | 'waiting' | 'awaiting-approval' | 'applied' | 'failed';

/** The latest commit of a followed branch. */
export class FollowModel {
  state: State = 'planning';
  /** Whether a host may have changed since the commit was planned. */
  isPlanStale = false;
  readonly #site: SiteModel;
  readonly #needsApproval: boolean;
  #release: Release;
  #overruled: Overruled | undefined;

  constructor(site: SiteModel, release: Release, needsApproval: boolean) {
    this.#site = site;
    this.#release = release;
    this.#needsApproval = needsApproval;
  }

  get isHeld(): boolean {
    return this.state === 'waiting' || this.state === 'awaiting-approval';
  }

  /** A commit that does not change the site neither replaces a held one, nor overrides an operator. */
  push(release: Release): void {
    if (release !== this.#release) this.state = 'planning';
    else if (!this.isHeld) this.state = this.#overruled ?? 'planning';
    this.#release = release;
  }

  sync(): void {
    if (this.state === 'failed' || this.#overruled) this.state = 'planning';
  }

  refuse(): void {
    this.#announce('failed', 'commit-failed');
  }

  apply(): void {
    const migrates = !this.#site.skipsMigration(this.#release);
    this.state = isSuccess(this.#site.apply(this.#release, undefined, migrates)) ? 'applied' : 'failed';
  }

  /** Reacts to an operator's run. A failed commit stays failed until the site has it. */
  yieldTo(how: Overruled): void {
    const { desired, present, effects } = this.#site;
    if (effects.decided) this.#overruled = how;
    if (this.#overruled === undefined) return;
    if ([desired, ...present].every((version) => version?.release === this.#release)) {
      this.state = 'applied';
      this.#overruled = undefined;
    } else if (this.isHeld) this.#announce(this.#overruled, 'commit-dropped');
    else if (this.state !== 'failed') this.state = this.#overruled;
  }

  deployIfDue(frozen: boolean): void {
    if (this.state !== 'planning' && (this.state !== 'waiting' || frozen)) return;
    this.#overruled = undefined;
    this.isPlanStale = false;
    const [site, release] = [this.#site, this.#release];
    const migrates = site.needsMigration(release) && !site.skipsMigration(release);
    const changes = migrates || site.hosts.some((host) => !host.offline && site.differs(host, release));
    const isOutdated = (instance: Instance) => site.differs(instance, release) || instance.peers !== site.hosts.length;
    const { offline } = site.host('b');
    if (this.#needsApproval || (migrates && site.repeatsMigration(release))) {
      if (offline && !changes) this.#announce('failed', 'commit-failed');
      else if (changes || site.instances.some((instance) => isOutdated(instance) || instance.attempted))
        this.#announce('awaiting-approval', 'approval-requested');
      else this.state = 'applied';
    } else if (frozen && (changes || offline || isOutdated(site.runbook))) this.#announce('waiting', 'commit-waiting');
    else this.apply();
  }

  #announce(state: State, notice: string): void {
    this.state = state;
    this.#site.effects.notices.push(notice);
  }
}
