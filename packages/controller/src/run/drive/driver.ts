import type { HostName, InstanceId, RunEvent, Stage } from '@rolecall/protocol';
import { assignmentId, jobOf, partsOfInstance } from '@rolecall/protocol/id-parts';
import type { Services } from '../../contract/services.ts';
import { isDiskFullError } from '../../disk-full.ts';
import { faultOf } from '../../fault.ts';
import { type PlanDeps, type Prepared, type PreparedInstance, probeOf, stageCatalog } from '../../plan/index.ts';
import { commit } from '../../store/commit.ts';
import { heldBeside, openHolders } from '../../store/locks.ts';
import { clusterOf } from '../prepare/cluster-of.ts';
import type { Environment } from '../schedule/environment.ts';
import { environmentOf } from '../schedule/environment.ts';
import { notProven } from '../schedule/job-faults.ts';
import { holdersIn } from '../schedule/locks.ts';
import { type Move, nextMoves, outcomeOf } from '../schedule/next.ts';
import { type AwaySince, givenUp, outOfReach, type Patience, patienceIn } from '../schedule/patience.ts';
import { RoundIndex } from '../schedule/round-index.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { allowsDowntime } from '../state/intent.ts';
import type { RunLog } from '../state/run-log.ts';
import { assignWithLocks } from './assign-with-locks.ts';
import { Dispatcher, type Work } from './dispatcher.ts';
import { endMember } from './end-member.ts';
import { finishRun } from './finish-run.ts';
import { HealthChecks } from './health-checks.ts';
import { Holding } from './holding.ts';
import { JobWork } from './job-work.ts';
import { Proofs } from './proofs.ts';
import type { Proof } from './prover.ts';
import { refuseBroken } from './refuse-broken.ts';
import { makeMoves, pauseAfter } from './round.ts';
import { verifyClusters } from './verify-clusters.ts';
import { workOut } from './work-out.ts';

/** How often hosts that are away are looked at again. */
const TICK_MS = 1_000;

export interface DriverOptions {
  readonly services: Services;
  readonly planning: PlanDeps;
  readonly log: RunLog;
  readonly prepared: Prepared;
  /** Works the site out once more, with what was decided in this run. */
  readonly again: () => Promise<Prepared>;
  readonly awaySince: AwaySince;
  readonly pace: Pace;
}

/** How long a run waits for hosts and for proofs. */
export interface Pace {
  readonly patience: Patience;
  /** For one instance to prove that it is up, in milliseconds. */
  readonly proofMs: number;
  /** What is held for longer says why, in milliseconds. */
  readonly momentMs: number;
}

/**
 * Carries one apply out: looks at its state, does what can be done, and waits for something to happen. All that it knows is in the
 * run's events, so another one can go on where this one was killed.
 */
export class RunDriver {
  readonly #options: DriverOptions;
  readonly #stop = new AbortController();
  readonly #proofs: Proofs;
  readonly #jobs: JobWork;
  readonly #dispatcher: Dispatcher;
  readonly #holding: Holding;
  readonly #health: HealthChecks;
  /** Hosts that are back and were not yet sent again what they have not finished. */
  readonly #back = new Set<HostName>();
  readonly #instances: Map<InstanceId, PreparedInstance>;

  constructor(options: DriverOptions) {
    this.#options = options;
    this.#instances = new Map(options.prepared.instances.map((one) => [one.instance, one]));
    this.#holding = new Holding(options.pace.momentMs);
    this.#health = new HealthChecks(options.planning, options.log, (use) =>
      clusterOf(options.log.state, options.prepared, use),
    );
    this.#dispatcher = new Dispatcher({
      ...options,
      workOf: (instance, stage) => this.#workOf(instance, stage),
      failingAlone: (instance, work) => this.#failingAlone(instance, work),
    });
    this.#proofs = new Proofs((member, which) => this.#probe(member, which), {
      tell: (event) => options.log.append(jobOf(event.instance) === undefined ? event : { ...event, probe: 'done' }),
      limitMs: options.pace.proofMs,
    });
    this.#jobs = new JobWork({
      ...options,
      instances: this.#instances,
      proofMs: options.pace.proofMs,
      isAway: (host) => options.awaySince(host) !== undefined,
    });
  }

  /** Until the run has finished or `close` is called. */
  async drive(): Promise<void> {
    const [{ log }, stop] = [this.#options, this.#stop.signal];
    await this.#dispatcher.sendAgain(() => true);
    while (log.state.finished === null && !stop.aborted) {
      const seen = log.changed.count;
      const began = performance.now();
      await this.#round();
      if (stop.aborted) break;
      if (this.#isOver()) await this.#finish();
      else await Promise.all([log.changed.after(seen, TICK_MS, stop), pauseAfter(began, this.#instances.size, stop)]);
    }
    this.#jobs.close();
    await Promise.all([this.#proofs.settled(), this.#jobs.settled(), this.#health.settled()]);
  }

  /** A host is back: what it was given and has not finished is sent again; it knows a repeat by its id. */
  linked(host: HostName): void {
    this.#back.add(host);
    this.#options.log.changed.raise();
  }

  close(): void {
    this.#stop.abort();
    this.#proofs.cutAll();
    this.#jobs.close();
  }

  async #round(): Promise<void> {
    const { log, awaySince, pace } = this.#options;
    const back = new Set(this.#back);
    this.#back.clear();
    if (back.size > 0) await this.#dispatcher.sendAgain((host) => back.has(host));
    if (log.state.cancelling > 1) this.#proofs.cutAll();
    const { database } = this.#options.services;
    const holding = holdersIn(log.state);
    const ended = openHolders(database, log.run).filter((holder) => !holding.has(holder));
    if (ended.length > 0) commit(database, ['releaseLocks', log.run, ended]);
    const environment = this.environment();
    const moves = nextMoves(log.state, environment);
    await makeMoves(moves, this.#stop.signal, (move) => this.#failingAlone(move.instance, () => this.#make(move)));
    if (this.#stop.signal.aborted) return;
    // After the others of this round: what they give may be what is waited for.
    for (const one of await workOut(this.#options, moves)) this.#instances.set(one.instance, one);
    for (const instance of outOfReach(log.state, awaySince, Date.now(), pace.patience)) this.#giveUp(instance);
    if (log.state.cancelling > 0) this.#dispatcher.cancel(log.state.cancelling > 1);
    const news = this.#holding.news(log.state, performance.now(), environment);
    if (news.length > 0) log.appendAll(news);
  }

  environment(): Environment {
    const { log, services, awaySince, pace } = this.#options;
    const healthOf = this.#health.snapshot(patienceIn(log.state, awaySince, pace.patience));
    return { ...environmentOf(heldBeside(services.database, log.run), log.state, awaySince, pace.patience), healthOf };
  }

  async #finish(): Promise<void> {
    const { log, planning, pace, prepared } = this.#options;
    const [abort, instances] = [this.#stop.signal, this.#instances];
    const verification = { planning, log, instances, abort, proofMs: pace.proofMs, evaluator: prepared.evaluator };
    const succeeded = ['ok', 'changed'].includes(outcomeOf(log.state));
    const fault = succeeded ? await verifyClusters(verification) : undefined;
    if (!abort.aborted) finishRun(log, fault);
  }

  #isOver(): boolean {
    return this.#options.log.state.instances.values().every(({ phase }) => phase === 'ended');
  }

  /** What goes wrong about one instance ends that one; the others go on. */
  async #failingAlone(instance: InstanceId, work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      // The instance is not at fault. The whole run waits for room.
      if (isDiskFullError(error)) throw error;
      this.#options.log.append({ event: 'ended', instance, outcome: 'failed', fault: faultOf(error) });
    }
  }

  async #make(move: Move): Promise<void> {
    switch (move.do) {
      case 'assign':
        return move.stage === 'job' ? this.#assignJob(move.instance) : this.#assign(move.instance, move.stage);
      case 'begin':
        return this.#jobs.begin(move.instance, move.host, move.unlocked);
      case 'ask':
        return this.#jobs.ask(move.instance, () => new RoundIndex(this.#options.log.state, this.environment()));
      case 'check health':
        return this.#health.start(partsOfInstance(move.instance).use);
      case 'prove':
        return this.#prove(move);
      case 'end':
        return this.#end(move);
      case 'work out':
        // With the others of its round, by one look at the site.
        return;
    }
  }

  async #assign(instance: InstanceId, stage: Stage): Promise<void> {
    const { log } = this.#options;
    const work = await this.#workOf(instance, stage);
    if (work === null) {
      // Nothing to drain or undrain here: on to what comes next.
      if (stage === 'drain') return this.#assign(instance, 'converge');
      const { result, fault } = log.state.instances.get(instance) ?? { result: null, fault: null };
      return this.#end({ do: 'end', instance, outcome: result ?? 'ok', fault });
    }
    const one = log.state.instances.get(instance);
    if (one?.attempts === 0 && one.disturbs) {
      await refuseBroken(this.#options.planning, this.#instances.get(instance), allowsDowntime(log.state));
    }
    const assignment = assignmentId(log.run, instance, stage, (one?.attempts ?? 0) + 1);
    const event = { event: 'assigned' as const, instance, assignment, catalog: work.catalog };
    if (one === undefined || !(await assignWithLocks(this.#options.services.database, log, one, event))) return;
    await this.#dispatcher.send(partsOfInstance(instance).host, assignment, work);
  }

  async #assignJob(instance: InstanceId): Promise<void> {
    await this.#jobs.assign(instance);
    await this.#dispatcher.sendAgain((host) => host === this.#options.log.state.instances.get(instance)?.host);
  }

  async #workOf(instance: InstanceId, stage: Stage): Promise<Work | null> {
    const { planning, prepared, log } = this.#options;
    const node = log.state.instances.get(instance);
    // What was planned is what is done, also where a restarted controller cannot work it out any more.
    if (stage === 'converge') return node?.catalog ? { catalog: node.catalog, secrets: node.secrets } : null;
    if (stage === 'job') return node?.handed ? { catalog: node.handed, secrets: node.secrets } : null;
    const found = this.#instances.get(instance);
    return found === undefined ? null : stageCatalog(planning, prepared, found, stage, allowsDowntime(log.state));
  }

  #prove(proof: Proof): void {
    const { log, awaySince } = this.#options;
    const { instance } = proof;
    const one = log.state.instances.get(instance);
    if (one === undefined) return;
    const { host } = one;
    const limitMs = one.job !== null && one.step !== undefined ? { limitMs: one.step.limitMs } : {};
    this.#proofs.begin(
      { ...proof, ...limitMs },
      () => awaySince(host) !== undefined,
      (why, error) => {
        const fault = error === undefined ? notProven(one, why) : faultOf(error);
        if (why === undefined && error === undefined) log.changed.raise();
        else this.#append(one, { event: 'ended', instance, outcome: 'failed', fault });
      },
    );
  }

  async #probe(member: InstanceId, which: 'probe' | 'clusterProbe') {
    if (jobOf(member) !== undefined) return this.#jobs.prove(member);
    const found = this.#instances.get(member);
    if (found === undefined) return { holds: false, why: `${member} is not part of this run` };
    return probeOf(this.#options.planning, this.#options.prepared, found, which);
  }

  /** The end of a job is written down together with what is remembered of it. */
  #append(one: InstanceState, event: Extract<RunEvent, { readonly event: 'ended' }>): void {
    this.#options.log.appendAll([event], ...this.#jobs.endOfJob(one, event.outcome));
  }

  async #endJob(one: InstanceState, { outcome, fault }: Extract<Move, { readonly do: 'end' }>): Promise<void> {
    const { log, services } = this.#options;
    const { instance, use } = one;
    commit(services.database, ...this.#jobs.endOfJob(one, outcome));
    await this.#jobs.remembered(one);
    const output = outcome === 'ok' || outcome === 'changed' ? this.#jobs.outputOf(one) : undefined;
    const gave = { event: 'gave' as const, use, host: null, job: jobOf(instance) ?? null };
    log.appendAll([
      ...(output === undefined ? [] : [{ ...gave, output }]),
      { event: 'ended', instance, outcome, fault },
    ]);
  }

  async #end(move: Extract<Move, { readonly do: 'end' }>): Promise<void> {
    const one = this.#options.log.state.instances.get(move.instance);
    if (one !== undefined && one.job !== null) return this.#endJob(one, move);
    return endMember(this.#options, this.#instances.get(move.instance), move);
  }

  #giveUp(instance: InstanceId): void {
    this.#proofs.cut(instance);
    const one = this.#options.log.state.instances.get(instance);
    if (one !== undefined) this.#options.log.append(givenUp(one));
  }
}
