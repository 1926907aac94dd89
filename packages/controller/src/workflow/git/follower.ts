import { randomBytes } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { FollowedSite, FollowSettings, Input, RunId } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { grantsText } from '@rolecall/protocol/grant-text';
import { checkGrant, checkMethodPattern } from '../../auth/operators/check-grant.ts';
import type { Handlers } from '../../contract/handler.ts';
import { Mutex } from '../../mutex.ts';
import { cached } from '../../plan/cached.ts';
import { usesAtGate } from '../../run/rollout/progress.ts';
import { nameOfWork } from '../../run/unattended/held.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { commit, type StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { followedSites, heldWork } from '../../store/records.ts';
import type { WorkflowDeps } from '../deps.ts';
import type { RetryIfTransient, Tasks } from '../tasks.ts';
import { Branch, BranchChanged } from './branch.ts';
import { Deployer } from './deploy.ts';
import { OVERRULED, withCurrentState } from './head-state.ts';
import { Mirror } from './mirror.ts';
import { catchUp, isDue, withdrawRequest } from './progress.ts';
import { cancelReplacedRuns } from './replaced-runs.ts';

const MAX_SITES = 200;
/** The states from which `sync` deploys a commit again. */
const RETRIED: ReadonlySet<string> = new Set(['failed', ...OVERRULED]);
/** How soon a failed fetch is repeated while a commit is due. */
const REFETCH_MS = 30_000;

const notFollowed = (name: string) =>
  new ControllerError('not_found', `no followed site is named ${name}. List them with: controller sites`);

const abandonCommit = ({ name, head }: FollowedSite): readonly StoreWrite[] => [
  withdrawRequest(head),
  heldWork.drop(nameOfWork({ cause: 'commit', subject: name })),
];

/** New options do not end a rollback, unless they change the site's parameters. */
async function keptFrom(
  database: Database,
  previous: FollowedSite,
  { parameters }: FollowSettings,
): Promise<Pick<FollowedSite, 'site' | 'head'>> {
  if (canonical(previous.parameters) !== canonical(parameters)) return {};
  const { site, head } = await withCurrentState(database, previous);
  return { site, ...(head !== undefined && OVERRULED.includes(head.state) && { head }) };
}

/** Polls followed branches, and deploys their new commits. */
export class Follower {
  readonly #deps: WorkflowDeps;
  /** When each site was last fetched, in monotonic milliseconds. */
  readonly #fetched = new Map<string, number>();
  /** A mirror has one user at a time. */
  readonly #mirrorLocks = new Map<string, Mutex>();
  readonly #settingsLock = new Mutex();

  constructor(deps: WorkflowDeps) {
    this.#deps = deps;
  }

  readonly handlers: Handlers<'git.follow' | 'git.unfollow' | 'git.sync' | 'git.list'> = {
    'git.list': async () =>
      Promise.all((await followedSites.list(this.#deps.database)).map((site) => this.#describe(site))),
    'git.follow': (input, { operator }) => this.#settingsLock.run(() => this.#follow(input, operator)),
    'git.unfollow': async ({ name }, { operator }) => {
      await this.#settingsLock.run(() => this.#unfollow(name, operator));
      return {};
    },
    'git.sync': async ({ name, overrideWindow }, { operator }) => {
      const site = await followedSites.get(this.#deps.database, name);
      if (site === undefined) throw notFollowed(name);
      const { head } = await withCurrentState(this.#deps.database, site);
      await followedSites.update(this.#deps.database, name, (stored) => {
        const retries = head !== undefined && RETRIED.has(head.state) && head.commit === stored.head?.commit;
        return [
          { ...stored, paused: undefined, overrideWindow, head: retries ? undefined : stored.head },
          ...(retries ? [withdrawRequest(stored.head)] : []),
          recordAuditEntry({
            operator,
            verb: 'git.sync',
            subject: overrideWindow ? `${name} (${overrideWindow})` : name,
          }),
        ];
      });
      this.fetchSoon(name);
      return {};
    },
  };

  async #describe(site: FollowedSite): Promise<FollowedSite> {
    const { head } = site;
    if (head?.state !== 'applying' || head.run === undefined) return withCurrentState(this.#deps.database, site);
    const run = await this.#deps.stateOf(head.run);
    if (run.pausedBy === null && usesAtGate(run).length === 0) return site;
    const why = `its run is ${run.pausedBy === null ? 'at a manual gate' : 'paused'}; continue with: controller runs promote ${head.run}`;
    return { ...site, head: { ...head, why } };
  }

  fetchSoon(name: string): void {
    this.#fetched.delete(name);
  }

  async tick(tasks: Tasks, signal: AbortSignal): Promise<void> {
    tasks.start('replaced-commits', signal, () => cancelReplacedRuns(this.#deps, signal));
    for (const { name } of await followedSites.list(this.#deps.database))
      tasks.start(`git/${name}`, signal, (retry) =>
        this.#withBranch(name, signal, (branch) => this.#poll(branch, retry)),
      );
  }

  /** Fetches the branch whose commit a plan belongs to, which withdraws the plan's request if that commit has been replaced. */
  async refreshBeforeApproval(plan: RunId, signal: AbortSignal): Promise<void> {
    const site = (await followedSites.list(this.#deps.database)).find(({ head }) => head?.plan === plan);
    if (site !== undefined)
      await this.#withBranch(site.name, signal, (branch) => this.#deployer(branch, () => {}).fetch());
  }

  async #withBranch(name: string, signal: AbortSignal, work: (branch: Branch) => Promise<unknown>): Promise<void> {
    try {
      await cached(this.#mirrorLocks, name, () => new Mutex()).run(async () => {
        const site = await followedSites.get(this.#deps.database, name);
        if (site === undefined || site.paused) return;
        const branch = new Branch(this.#deps, site, signal);
        await catchUp(branch);
        await work(branch);
      });
    } catch (error) {
      this.fetchSoon(name);
      if (!(error instanceof BranchChanged)) throw error;
    }
  }

  #deployer(branch: Branch, retry: RetryIfTransient): Deployer {
    const { data, integrations, seams } = this.#deps;
    const options = { ...integrations.git, signal: branch.signal };
    return new Deployer(branch, seams?.mirror ?? new Mirror(join(data, 'git'), branch.record, options), retry);
  }

  async #poll(branch: Branch, retry: RetryIfTransient): Promise<void> {
    const { externalSecrets, log } = this.#deps;
    const site = branch.record;
    const { name } = site;
    // A commit is only planned right after a fetch, because the branch may have moved on while it waited.
    const delayIfDue = site.fetchError === undefined ? 0 : Math.min(REFETCH_MS, site.everyMs);
    const delayMs = (await isDue(branch)) ? delayIfDue : site.everyMs;
    if (performance.now() - (this.#fetched.get(name) ?? Number.NEGATIVE_INFINITY) < delayMs) return;
    this.#fetched.set(name, performance.now());
    if (site.webhookSecret !== undefined)
      await externalSecrets
        ?.refresh([site.webhookSecret], site.operator)
        .catch((err: unknown) => log.error({ err }, `Could not read the webhook secret of ${name}`));
    const deployer = this.#deployer(branch, retry);
    const latest = await deployer.fetch();
    if (latest !== undefined && (await isDue(branch))) await deployer.deploy(latest);
  }

  async #unfollow(name: string, operator: string): Promise<void> {
    const { database, operators, data } = this.#deps;
    const site = await followedSites.get(database, name);
    if (site === undefined) throw notFollowed(name);
    await operators.revoke(site.operator);
    await commit(
      database,
      ...abandonCommit(site),
      followedSites.drop(name),
      recordAuditEntry({ operator, verb: 'git.unfollow', subject: name }),
    );
    this.#fetched.delete(name);
    this.#mirrorLocks.delete(name);
    await rm(join(data, 'git', name), { recursive: true, force: true, maxRetries: 3 });
  }

  async #follow({ grants, ...settings }: Input<'git.follow'>, by: string): Promise<FollowedSite> {
    const { database, operators, secrets, externalSecrets } = this.#deps;
    const { name, url, branch, path, webhookSecret } = settings;
    for (const grant of grants) {
      checkGrant(grant);
      grant.verbs?.forEach(checkMethodPattern);
    }
    if (webhookSecret !== undefined) {
      await externalSecrets?.refresh([webhookSecret], by);
      secrets.current(webhookSecret);
    }
    const all = await followedSites.list(database);
    const previous = all.find((other) => other.name === name);
    if (previous === undefined && all.length >= MAX_SITES)
      throw new ControllerError('too_large', `at most ${MAX_SITES} sites can be followed`);
    if (previous !== undefined && (previous.url !== url || previous.branch !== branch || previous.path !== path))
      throw new ControllerError(
        'name_taken',
        `${name} already follows ${previous.path} on ${previous.branch} of ${previous.url}. Choose another --name, or unfollow it.`,
      );
    // Operator names are never reused. The token is discarded, so only the controller can act under this name.
    const site = {
      ...settings,
      ...(previous && (await keptFrom(database, previous, settings))),
      operator: `git-${name}-${randomBytes(3).toString('hex')}`,
    };
    const subject = `${name}: ${url} ${branch} as ${site.operator}, who may ${grantsText(grants)}`;
    await operators.create(
      site.operator,
      grants,
      null,
      ...(previous === undefined ? [] : abandonCommit(previous)),
      followedSites.put(site),
      recordAuditEntry({ operator: by, verb: 'git.follow', subject }),
    );
    if (previous !== undefined) await operators.revoke(previous.operator);
    this.fetchSoon(name);
    return site;
  }
}
