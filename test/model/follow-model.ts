import { type Instance, isSuccess, type SiteModel } from './site-model.ts';
import type { Release } from './steps.ts';

type Overruled = 'rolled-back' | 'overridden' | 'partial';
type State = Overruled | 'planning' | 'waiting' | 'awaiting-approval' | 'applied' | 'failed';

export interface OperatorRun {
  readonly kind: 'apply' | 'rollback';
  readonly outcome: string;
  readonly isLimited?: boolean;
}

/** The latest commit of a followed branch. */
export class FollowModel {
  state: State = 'planning';
  /** Whether a host may have changed since the commit was planned. */
  isPlanStale = false;
  readonly #site: SiteModel;
  readonly #needsApproval: boolean;
  #release: Release;
  /** The operator's run that last set out to change a version, while it stands. */
  #overruledBy: OperatorRun | undefined;

  constructor(site: SiteModel, release: Release, needsApproval: boolean) {
    this.#site = site;
    this.#release = release;
    this.#needsApproval = needsApproval;
  }

  get isHeld(): boolean {
    return this.state === 'waiting' || this.state === 'awaiting-approval';
  }

  get #overruled(): Overruled | undefined {
    if (this.#overruledBy === undefined) return undefined;
    const { kind, outcome, isLimited } = this.#overruledBy;
    const { present } = this.#site;
    if ([...present].some((version) => version?.release === this.#release))
      return kind === 'apply' && isSuccess(outcome) ? 'overridden' : 'partial';
    return kind === 'rollback' && isSuccess(outcome) && (!isLimited || present.size === 1)
      ? 'rolled-back'
      : 'overridden';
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
  yieldTo(run: OperatorRun): void {
    const { desired, present, effects } = this.#site;
    if (effects.decided) this.#overruledBy = run;
    if (this.#overruled === undefined) return;
    if ([desired, ...present].every((version) => version?.release === this.#release)) {
      this.state = 'applied';
      this.#overruledBy = undefined;
    } else if (this.isHeld) this.#announce(this.#overruled, 'commit-dropped');
    else if (this.state !== 'failed') this.state = this.#overruled;
  }

  deployIfDue(frozen: boolean): void {
    if (this.state !== 'planning' && (this.state !== 'waiting' || frozen)) return;
    this.#overruledBy = undefined;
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
    } else if (frozen && (changes || offline || site.runbooks.some(isOutdated)))
      this.#announce('waiting', 'commit-waiting');
    else this.apply();
  }

  #announce(state: State, notice: string): void {
    this.state = state;
    this.#site.effects.notices.push(notice);
  }
}
