import type { HostName, InstanceId, Interruption, Stage } from '@rolecall/protocol';
import { assignmentId, jobOf, partsOfInstance } from '@rolecall/protocol/id-parts';
import { succeeded } from '@rolecall/protocol/run-result';
import { isDiskFullError } from '../../disk-full.ts';
import { faultOf } from '../../fault.ts';
import { AppliedClusters } from '../../plan/availability/applied-clusters.ts';
import type { PreparedInstance } from '../../plan/index.ts';
import { commit } from '../../store/core/commit.ts';
import { isStoreClosed } from '../../store/core/engine.ts';
import type { HeldLock } from '../../store/runs/locks.ts';
import { locksHeldByOthers, openHolders, releaseLocks } from '../../store/runs/locks.ts';
import { clusterOf } from '../prepare/cluster-of.ts';
import { hostsToRollBack, stopOf } from '../rollout/progress.ts';
import { storedCalendars } from '../rollout/stored-calendars.ts';
import type { Environment } from '../schedule/environment.ts';
import { environmentOf } from '../schedule/environment.ts';
import { holdersIn } from '../schedule/locks.ts';
import type { Move } from '../schedule/move.ts';
import { nextMoves, outcomeOf } from '../schedule/next.ts';
import { offlineTimeoutOf, timedOutInstances } from '../schedule/offline-timeouts.ts';
import { needsSoak } from '../schedule/rollout-moves.ts';
import { RoundIndex } from '../schedule/round-index.ts';
import { allowsDowntime } from '../state/intent.ts';
import { assignWithLocks } from './assign-with-locks.ts';
import { explainTimeout } from './diagnose.ts';
import { Dispatcher } from './dispatcher.ts';
import { endJob } from './end-job.ts';
import { endMember } from './end-member.ts';
import { finishRun } from './finish-run.ts';
import { HealthChecks } from './health-checks.ts';
import { InstanceWork } from './instance-work.ts';
import { JobWork } from './job-work.ts';
import type { DriverOptions } from './options.ts';
import { Preparations } from './preparations.ts';
import { Proofs } from './proofs.ts';
import type { ProbeName, Proof } from './prover.ts';
import { refuseBroken } from './refuse-broken.ts';
import { reportWaits } from './report-waits.ts';
import { resolveDeferred } from './resolve-deferred.ts';
import { rollBack } from './roll-back.ts';
import { makeMoves, pauseAfter } from './round.ts';
import { Soaks } from './soaks.ts';
import { peersToVerify, verifyClusters } from './verify-clusters.ts';
import { verifyPatch } from './verify-patch.ts';
import { WaitReporter } from './wait-reporter.ts';

/** How often offline hosts are checked. */
const TICK_MS = 1_000;

/**
 * Drives one apply: reads its state, makes every possible move, and waits for the next change. All state is in the
 * run's events, so a restarted controller can resume it.
 */
export class RunDriver {
  readonly #options: DriverOptions;
  readonly #stop = new AbortController();
  readonly #proofs: Proofs;
  readonly #jobs: JobWork;
  readonly #dispatcher: Dispatcher;
  readonly #holding: WaitReporter;
  readonly #health: HealthChecks;
  readonly #work: InstanceWork;
  readonly #soaks: Soaks;
  readonly #preparations: Preparations;
  readonly #now: () => number;
  /** Reconnected hosts whose open assignments have not been resent yet. */
  readonly #reconnected = new Set<HostName>();
  readonly #instances: Map<InstanceId, PreparedInstance>;
  /** The locks of other runs, as of the last round. Taking a lock checks them again. */
  #otherLocks: readonly HeldLock[] = [];
  #calendars: Environment['calendars'];

  constructor(options: DriverOptions) {
    this.#options = options;
    this.#instances = new Map(options.prepared.instances.map((node) => [node.instance, node]));
    this.#now = options.pace.now ?? Date.now;
    this.#soaks = new Soaks({ ...options, instances: this.#instances, now: this.#now });
    this.#holding = new WaitReporter(options.pace.momentMs);
    const clusters = new AppliedClusters(options.planning, options.prepared);
    this.#work = new InstanceWork(options, this.#instances, clusters);
    this.#health = new HealthChecks(options.planning, options.log, clusters, (use) =>
      clusterOf(options.log.state, options.prepared, use),
    );
    this.#dispatcher = new Dispatcher({
      ...options,
      workOf: (instance, stage) => this.#work.of(options.log.state.instances.get(instance), stage),
      failingAlone: (instance, work) => this.#isolated(instance, work),
    });
    this.#preparations = new Preparations(options, this.#work, this.#dispatcher);
    this.#proofs = new Proofs((member, which) => this.#probe(member, which), {
      tell: (event) => options.log.append(jobOf(event.instance) === undefined ? event : { ...event, probe: 'done' }),
      limitMs: options.pace.proofMs,
      rejectionMs: options.pace.rejectionMs,
    });
    this.#jobs = new JobWork({
      ...options,
      instances: this.#instances,
      proofMs: options.pace.proofMs,
      isAway: (host) => options.awaySince(host) !== undefined,
    });
  }

  /** Runs until the run has finished or `close` is called. */
  async drive(): Promise<void> {
    const [{ log }, stop] = [this.#options, this.#stop.signal];
    await this.#dispatcher.sendAgain(() => true);
    while (log.state.finished === null && !stop.aborted) {
      const seen = log.changed.count;
      const start = performance.now();
      await this.#round();
      if (stop.aborted) break;
      if (this.#isOver()) await this.#finish();
      else await Promise.all([log.changed.after(seen, TICK_MS, stop), pauseAfter(start, this.#instances.size, stop)]);
    }
    this.#jobs.close();
    await Promise.all([this.#proofs.settled(), this.#jobs.settled(), this.#health.settled(), this.#soaks.settled()]);
  }

  /** Schedules a resend of a reconnected host's open assignments. Agents deduplicate them by id. */
  linked(host: HostName): void {
    this.#reconnected.add(host);
    this.#options.log.changed.raise();
  }

  close(): void {
    this.#stop.abort();
    this.#proofs.cutAll();
    this.#jobs.close();
    this.#soaks.close();
  }

  async #round(): Promise<void> {
    const { log, awaySince, pace } = this.#options;
    const reconnected = new Set(this.#reconnected);
    this.#reconnected.clear();
    if (reconnected.size > 0) await this.#dispatcher.sendAgain((host) => reconnected.has(host));
    if (log.state.cancelling > 0) await this.#dispatcher.cancel();
    if (log.state.cancelling > 1) this.#proofs.cutAll();
    const { database } = this.#options.services;
    const holders = await openHolders(database, log.run);
    const holding = holdersIn(log.expectedState);
    const ended = holders.filter((holder) => !holding.has(holder));
    if (ended.length > 0) await commit(database, releaseLocks(log.run, ended));
    this.#otherLocks = await locksHeldByOthers(database, log.run);
    this.#calendars = await storedCalendars(database, log.state);
    const environment = this.environment();
    await this.#preparations.cancelUnwanted(environment);
    const moves = nextMoves(log.state, environment);
    await makeMoves(moves, this.#stop.signal, (move) =>
      this.#isolated(move.instance, () => this.#make(move, environment)),
    );
    if (this.#stop.signal.aborted) return;
    // Resolve deferred instances last, because this round's other moves may produce the outputs they need.
    for (const node of await resolveDeferred(this.#options, moves)) this.#instances.set(node.instance, node);
    const timedOut = timedOutInstances(log.expectedState, awaySince, Date.now(), pace.patience);
    await Promise.all(timedOut.map((instance) => this.#giveUp(instance)));
    await reportWaits(log, this.#holding, environment);
  }

  environment(): Environment {
    const { log, awaySince, pace } = this.#options;
    const healthOf = this.#health.snapshot(offlineTimeoutOf(log.state, awaySince, pace.patience));
    const environment = environmentOf(this.#otherLocks, log.state, awaySince, pace.patience);
    return {
      ...environment,
      healthOf,
      preparing: this.#preparations,
      now: this.#now(),
      calendars: this.#calendars ?? [],
    };
  }

  async #finish(): Promise<void> {
    const { log, planning, pace, prepared } = this.#options;
    const [abort, instances] = [this.#stop.signal, this.#instances];
    await Promise.all([this.#work.markUnrecovered(), this.#preparations.reportUnused()]);
    const stop = stopOf(log.state);
    if (stop !== undefined && stop.rollsBack.length > 0) return rollBack(this.#options, stop, abort);
    const { site, evaluator } = prepared;
    const verification = { planning, log, instances, abort, proofMs: pace.proofMs, site, evaluator };
    const fault = stop?.fault ?? (succeeded(outcomeOf(log.state)) ? await verifyClusters(verification) : undefined);
    const patch = await verifyPatch(this.#options, abort);
    if (!abort.aborted) await finishRun(this.#options, fault ?? patch.fault, patch.failures);
  }

  #isOver(): boolean {
    const { state } = this.#options.log;
    if (!state.instances.values().every(({ phase }) => phase === 'ended')) return false;
    const { isAway, isGivenUp } = this.environment();
    // Otherwise the final health check would be skipped.
    const peers = this.#options.isResumed ? peersToVerify(state, this.#instances) : [];
    return ![...hostsToRollBack(state), ...peers].some((host) => isAway(host) && !isGivenUp(host));
  }

  /** Runs `work`. An error fails only this instance. */
  async #isolated(instance: InstanceId, work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      // The instance is not at fault. The whole run waits for room, or for the next leader.
      if (isDiskFullError(error) || isStoreClosed(error)) throw error;
      await this.#options.log.append({ event: 'ended', instance, outcome: 'failed', fault: faultOf(error) });
    }
  }

  async #make(move: Move, environment: Environment): Promise<void> {
    switch (move.do) {
      case 'assign':
        return move.stage === 'job'
          ? this.#assignJob(move.instance)
          : this.#assign(move.instance, move.stage, move.interruptions);
      case 'begin':
        return this.#jobs.begin(move.instance, move.host, move.unlocked);
      case 'ask':
        return this.#jobs.ask(move.instance, () => new RoundIndex(this.#options.log.state, this.environment()));
      case 'check health':
        return this.#health.start(move.clusters);
      case 'sample':
        return this.#soaks.sample(move.instance);
      case 'soak':
        return this.#soaks.watch(move.instance, environment);
      case 'prove':
        return this.#prove(move);
      case 'end':
        return this.#end(move);
      case 'prepare':
        return this.#preparations.assign(move);
      case 'work out':
        // Handled in `#round`, for several instances at a time.
        return;
    }
  }

  async #assign(instance: InstanceId, stage: Stage, interruptions?: readonly Interruption[]): Promise<void> {
    const { log } = this.#options;
    const begins = interruptions && { interruptions: [...interruptions] };
    const before = log.state.instances.get(instance);
    const node = before && { ...before, ...begins };
    const work = await this.#work.of(node, stage);
    if (work === null) {
      // Nothing to drain or undrain, so skip to the next stage.
      if (stage === 'drain') return this.#assign(instance, 'converge', interruptions);
      if (node !== undefined && needsSoak(log.state, node)) return this.#soaks.begin(node);
      const { result, fault } = node ?? { result: null, fault: null };
      return this.#end({ do: 'end', instance, outcome: result ?? 'ok', fault });
    }
    if (node?.attempts === 0 && node.disturbs) {
      await refuseBroken(this.#options.planning, this.#instances.get(instance), allowsDowntime(log.state));
    }
    const order = node?.phase === 'drained' &&
      (await this.#work.mustUndrainFirst(node)) && { undrainsFirst: true as const };
    const assignment = assignmentId(log.run, instance, stage, (node?.attempts ?? 0) + 1);
    const event = { event: 'assigned' as const, instance, assignment, catalog: work.catalog, ...begins, ...order };
    if (node === undefined || !(await assignWithLocks(log, node, event))) return;
    await this.#dispatcher.send(partsOfInstance(instance).host, assignment, work);
  }

  async #assignJob(instance: InstanceId): Promise<void> {
    await this.#jobs.assign(instance);
    const node = this.#options.log.state.instances.get(instance);
    const work = await this.#work.of(node, 'job');
    if (node?.assignment && work !== null) await this.#dispatcher.send(node.host, node.assignment, work);
  }

  #prove(proof: Proof): void {
    const { log, awaySince, services } = this.#options;
    const { instance } = proof;
    const node = log.state.instances.get(instance);
    if (node === undefined) return;
    const { host } = node;
    const limitMs = node.job !== null && node.step !== undefined ? { limitMs: node.step.limitMs } : {};
    this.#proofs.begin({ ...proof, ...limitMs }, () => awaySince(host) !== undefined, {
      explain: (why) => explainTimeout(this.#options, node, this.#instances.get(instance), proof, why),
      over: async (fault) => {
        if (fault === undefined) return log.changed.raise();
        await log
          .appendAll([{ event: 'ended', instance, outcome: 'failed', fault }], ...this.#jobs.endOfJob(node, 'failed'))
          .catch((err: unknown) =>
            services.log.error({ run: log.run, instance, err }, 'could not record a health check'),
          );
      },
    });
  }

  async #probe(member: InstanceId, which: ProbeName) {
    return jobOf(member) === undefined ? this.#work.probe(member, which) : this.#jobs.prove(member);
  }

  async #end(move: Extract<Move, { readonly do: 'end' }>): Promise<void> {
    const node = this.#options.log.state.instances.get(move.instance);
    if (node !== undefined && node.job !== null) return endJob(this.#options, this.#jobs, node, move);
    return endMember(this.#options, this.#instances.get(move.instance), move);
  }

  async #giveUp(instance: InstanceId): Promise<void> {
    this.#proofs.cut(instance);
    await this.#dispatcher.giveUp(instance);
  }
}
