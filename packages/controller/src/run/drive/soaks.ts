import type { Fault, HostName, InstanceId, Rollout, RunEventOf } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { faultOf } from '../../fault.ts';
import { bootOf } from '../../store/hosts/hosts.ts';
import { CONFIRM_MS, CONFIRMATIONS, decide, type Sample, unhealthyFault, unknownFault } from '../rollout/verdict.ts';
import type { Environment } from '../schedule/environment.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { isWorking } from '../state/instance-status.ts';
import { diagnose } from './diagnose.ts';
import { Sampler, type SamplerOptions } from './sampler.ts';
import { warningOn } from './side-effects.ts';

const SAMPLE_MS = 5_000;
/** In a large batch, each host is sampled less often: about 20 hosts per second in all. */
const MS_PER_HOST = 50;

const RESUMED = diagnostic(
  'check_skipped',
  'the controller restarted during the soak, and did not run the probe while it was down',
  'check that the service was healthy during that time',
);

type Notes = readonly RunEventOf<'noted'>[];

/** When to sample an instance next, and how many doubtful samples in a row it has had. */
interface Schedule {
  readonly dueAt: number;
  readonly doubts: number;
}

/** How long a soaking host has been offline before, and since when it is now. */
interface Absence {
  readonly totalMs: number;
  readonly since?: number;
}

/**
 * Records baselines and judges soaking hosts in the background. A restart loses only probe results: baselines and start
 * times are events, and the other checks cover the whole soak so far.
 */
export class Soaks {
  readonly #options: SamplerOptions;
  readonly #sampler: Sampler;
  readonly #running = new Map<InstanceId, Promise<void>>();
  readonly #schedules = new Map<InstanceId, Schedule>();
  readonly #absences = new Map<InstanceId, Absence>();
  /** The soaks that this process started, as opposed to resumed. */
  readonly #started = new Set<InstanceId>();
  #closed = false;

  constructor(options: SamplerOptions) {
    this.#options = options;
    this.#sampler = new Sampler(options);
  }

  /** Records a host's baseline. A host whose health cannot be read is not changed. */
  sample(instance: InstanceId): void {
    const node = this.#options.log.state.instances.get(instance);
    if (node?.baseline !== null || node.phase !== 'waiting' || !this.#isDue(instance)) return;
    this.#background(instance, async () => {
      const reading = await this.#sampler
        .baseline(node)
        .catch((error: unknown) => ({ unknown: faultOf(error).message }));
      const doubts = (this.#schedules.get(instance)?.doubts ?? 0) + 1;
      this.#schedules.delete(instance);
      if ('value' in reading) return this.#record({ event: 'sampled', instance, baseline: reading.value });
      if (doubts < CONFIRMATIONS) return this.#again(instance, CONFIRM_MS, doubts);
      return this.#judge(instance, 'unknown', unknownFault(node.host, [reading.unknown], false));
    });
  }

  /** Starts the soak of an instance that is back in service. */
  async begin(node: InstanceState): Promise<void> {
    const { log, now, planning } = this.#options;
    const rollout = log.state.rollouts.get(node.use);
    if (rollout === undefined) return;
    const since = now();
    this.#started.add(node.instance);
    this.#again(node.instance, Math.min(rollout.soakMs, intervalOf(rollout, node)), 0);
    const boot = bootOf(planning.services.database, node.host);
    await this.#record({
      event: 'soaking',
      instance: node.instance,
      since,
      forMs: rollout.soakMs,
      ...(boot && { boot }),
    });
  }

  /** Starts an instance's soak, or takes its next sample if one is due. */
  async watch(instance: InstanceId, hosts: Pick<Environment, 'isAway' | 'isGivenUp'>): Promise<void> {
    const { instances, rollouts } = this.#options.log.state;
    const node = instances.get(instance);
    const rollout = node && rollouts.get(node.use);
    if (node === undefined || rollout === undefined) return;
    const { host, phase, soakingSince: since } = node;
    if (since === null) return this.begin(node);
    if (phase !== 'soaking') return;
    // An offline host is not probed, and probably gets no traffic, so that time does not count.
    const soakMs = rollout.soakMs + this.#trackAbsence(instance, hosts.isAway(host));
    if (!this.#isDue(instance) || this.#isBeingChanged(host)) return;
    if (!hosts.isAway(host)) return this.#background(instance, () => this.#check(node, { ...rollout, soakMs }, since));
    if (hosts.isGivenUp(host)) return this.#judge(instance, 'unknown', unknownFault(host, ['it went offline'], true));
  }

  close(): void {
    this.#closed = true;
  }

  async settled(): Promise<void> {
    await Promise.allSettled(this.#running.values());
  }

  async #check(node: InstanceState, rollout: Rollout, since: number): Promise<void> {
    const { planning, prepared, instances, now } = this.#options;
    const { instance, host } = node;
    const elapsedMs = now() - since;
    const sample = await this.#sampler.sample(node, rollout, elapsedMs).catch(
      (error: unknown): Sample => ({
        evidence: [],
        unknown: [faultOf(error).message],
        isFinal: elapsedMs >= rollout.soakMs,
      }),
    );
    if (!planning.services.hub.isLinked(host) || this.#isBeingChanged(host))
      return this.#again(instance, CONFIRM_MS, 0);
    const decision = decide(sample, this.#schedules.get(instance)?.doubts ?? 0);
    if (decision.verdict === undefined) {
      const regularMs = Math.min(intervalOf(rollout, node), since + rollout.soakMs - now());
      return this.#again(instance, decision.doubts > 0 ? CONFIRM_MS : regularMs, decision.doubts);
    }
    if (decision.verdict === 'healthy') {
      const missedProbes =
        !this.#started.has(instance) && node.parts.includes('probe') && !rollout.skipChecks.includes('probe');
      const warnings = [...(missedProbes ? [RESUMED] : []), ...(await this.#sampler.missingSeries(node, rollout))];
      return this.#judge(
        instance,
        'healthy',
        null,
        warnings.map((text) => warningOn(node, text)),
      );
    }
    if (decision.verdict === 'unknown')
      return this.#judge(instance, 'unknown', unknownFault(host, sample.unknown, true));
    const { evidence } = sample;
    const failure = {
      member: instances.get(instance),
      probe: evidence.some(({ check }) => check === 'probe') ? ('probe' as const) : undefined,
      unit: evidence.find(({ unit }) => unit !== undefined)?.unit,
    };
    return this.#judge(
      instance,
      'unhealthy',
      await diagnose(planning, prepared, failure, unhealthyFault(host, evidence)),
    );
  }

  /** Returns how long the host has been offline during this soak. */
  #trackAbsence(instance: InstanceId, isAway: boolean): number {
    const now = this.#options.now();
    const { totalMs: before = 0, since = now } = this.#absences.get(instance) ?? {};
    const totalMs = before + now - since;
    this.#absences.set(instance, isAway ? { totalMs, since: now } : { totalMs });
    return totalMs;
  }

  /** Another role may restart a shared service. */
  #isBeingChanged(host: HostName): boolean {
    return this.#options.log.state.instances.onHost(host).some((other) => isWorking(other) && other.disturbs);
  }

  #isDue(instance: InstanceId): boolean {
    return !this.#running.has(instance) && this.#options.now() >= (this.#schedules.get(instance)?.dueAt ?? 0);
  }

  #again(instance: InstanceId, afterMs: number, doubts: number): void {
    this.#schedules.set(instance, { dueAt: this.#options.now() + afterMs, doubts });
  }

  #judge(
    instance: InstanceId,
    verdict: RunEventOf<'judged'>['verdict'],
    fault: Fault | null,
    notes: Notes = [],
  ): Promise<void> {
    this.#schedules.delete(instance);
    return this.#record({ event: 'judged', instance, verdict, fault }, notes);
  }

  /** A result that arrives after its instance has ended must not follow the run's last event. */
  async #record(event: RunEventOf<'sampled' | 'soaking' | 'judged'>, notes: Notes = []): Promise<void> {
    const { log } = this.#options;
    if (!this.#closed && log.expectedState.instances.get(event.instance)?.phase !== 'ended')
      await log.appendTogether([...notes, event]);
  }

  /** If a result cannot be stored, the scheduler asks for it again. */
  #background(instance: InstanceId, work: () => Promise<void>): void {
    const { log, planning } = this.#options;
    const done = work()
      .catch((err: unknown) =>
        planning.services.log.error({ run: log.run, instance, err }, 'could not record a health check'),
      )
      .finally(() => this.#running.delete(instance));
    this.#running.set(instance, done);
  }
}

const intervalOf = ({ batches }: Rollout, { batch }: InstanceState): number =>
  Math.max(SAMPLE_MS, (batches[batch ?? -1]?.hosts.length ?? 0) * MS_PER_HOST);
