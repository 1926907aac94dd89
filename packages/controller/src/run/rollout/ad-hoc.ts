import { setTimeout as sleep } from 'node:timers/promises';
import type { Baseline, CommandEvent, Fault, HostName, RolloutOptions } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { foldNames } from '@rolecall/protocol/fold-names';
import type { Services } from '../../contract/services.ts';
import { whyOffline } from '../../contract/why-offline.ts';
import { mapWithConcurrency } from '../../plan/index.ts';
import { bootOf } from '../../store/hosts/hosts.ts';
import { batchesOf } from './batches.ts';
import { baselineOf, baselinePeriodMs, hasRebooted, MAX_PEERS, readHealth } from './health.ts';
import { evidenceIn } from './judge.ts';
import { CONFIRM_MS, decide, type Sample, unhealthyFault, unknownFault } from './verdict.ts';
import { zonesOf } from './zones.ts';

type Deps = Pick<Services, 'database' | 'hub' | 'secrets'>;
type RunOn = (hosts: readonly HostName[]) => AsyncIterable<CommandEvent>;

interface Rollout {
  readonly services: Deps;
  readonly options: RolloutOptions;
  readonly runOn: RunOn;
  /** A client that disconnects stops the rollout. */
  readonly signal: AbortSignal;
}

/**
 * Runs an ad hoc command batch by batch.
 * @throws ControllerError `bad_rollout`, before anything runs
 */
export async function commandInBatches(
  rollout: Rollout,
  hosts: readonly HostName[],
): Promise<AsyncIterable<CommandEvent>> {
  const { canary = 0, batch = [], by, onFailure, manualGate } = rollout.options;
  if (onFailure === 'rollback' || manualGate === true) {
    const what = manualGate ? 'has no run to promote' : 'cannot be rolled back';
    throw new ControllerError('bad_rollout', `an ad hoc command ${what}`);
  }
  const zones = await zonesOf(rollout.services.database, hosts, by);
  const candidatesOf = (isLinked: boolean) =>
    hosts.flatMap((host) =>
      rollout.services.hub.isLinked(host) === isLinked ? [{ host, group: '', zone: zones.get(host) ?? '' }] : [],
    );
  const rules = { canary, batch, total: hosts.length, keepOrder: false };
  return runBatches(rollout, [
    ...batchesOf(candidatesOf(true), rules),
    ...batchesOf(candidatesOf(false), { ...rules, canary: 0 }),
  ]);
}

async function* runBatches(rollout: Rollout, batches: ReturnType<typeof batchesOf>): AsyncIterable<CommandEvent> {
  const { maxFailed = 1, onFailure } = rollout.options;
  const failed = new Set<HostName>();
  for (const [index, { hosts, canary }] of batches.entries()) {
    if (rollout.signal.aborted) return;
    const later = batches.slice(index + 1).flatMap((batch) => batch.hosts);
    const started = new Set<HostName>();
    for await (const event of runBatch(rollout, hosts, later)) {
      if (event.is === 'started') started.add(event.host);
      // A host that was offline all along has not failed, unless it was meant to test the command.
      if (isFailure(event) || (event.is === 'unreachable' && (canary || started.has(event.host))))
        failed.add(event.host);
      yield event;
    }
    if (onFailure === 'continue' || failed.size < (canary ? 1 : maxFailed)) continue;
    for (const host of later) yield { is: 'skipped', host, reason: `the rollout failed on ${foldNames([...failed])}` };
    return;
  }
}

const isFailure = (event: CommandEvent): boolean =>
  event.is === 'unhealthy' || (event.is === 'ended' && (event.exitCode !== 0 || event.fault !== null));

async function* runBatch(
  rollout: Rollout,
  hosts: readonly HostName[],
  later: readonly HostName[],
): AsyncIterable<CommandEvent> {
  const { services, options, runOn, signal } = rollout;
  if ((options.soakMs ?? 0) === 0) return yield* runOn(hosts);
  const baselines = new Map<HostName, Baseline>();
  const refused = await mapWithConcurrency(hosts, async (host): Promise<readonly CommandEvent[]> => {
    if (!services.hub.isLinked(host))
      return [{ is: 'unreachable', host, reason: whyOffline(services.hub, host, 'it') }];
    const reading = await readHealth(services, host, undefined, await baselinePeriodMs(services.database, host));
    if ('unknown' in reading) return [{ is: 'unhealthy', host, fault: unknownFault(host, [reading.unknown], false) }];
    baselines.set(
      host,
      baselineOf(reading.value, { units: reading.value.units.map(({ name }) => name), required: [] }),
    );
    return [];
  });
  yield* refused.flat();
  for await (const event of runOn(hosts.filter((host) => baselines.has(host)))) {
    if (isFailure(event) || event.is === 'unreachable') baselines.delete(event.host);
    yield event;
  }
  if (baselines.size === 0) return;
  const since = performance.now();
  const boots = new Map(hosts.map((host) => [host, bootOf(services.database, host)]));
  await sleep(options.soakMs, undefined, { signal }).catch(() => {});
  const peers = later.filter((host) => services.hub.isLinked(host)).slice(0, MAX_PEERS);
  const verdicts = await mapWithConcurrency(
    [...baselines],
    async ([host, baseline]): Promise<readonly CommandEvent[]> => {
      const fault = await judge(rollout, { host, baseline, peers, since, boot: boots.get(host) });
      return fault === undefined ? [] : [{ is: 'unhealthy', host, fault }];
    },
  );
  yield* verdicts.flat();
}

interface Soaked {
  readonly host: HostName;
  readonly baseline: Baseline;
  readonly peers: readonly HostName[];
  /** When the soak began, in monotonic milliseconds. */
  readonly since: number;
  /** The host's boot ID at that time. */
  readonly boot: string | undefined;
}

/** There is nothing to undo early, so a host is judged only once, at the end of its soak. */
async function judge(rollout: Rollout, soaked: Soaked): Promise<Fault | undefined> {
  for (let doubts = 0; !rollout.signal.aborted; await sleep(CONFIRM_MS)) {
    const sample = await sampleOf(rollout, soaked);
    const decision = decide(sample, doubts);
    if (decision.verdict === 'healthy') return undefined;
    if (decision.verdict === 'unhealthy') return unhealthyFault(soaked.host, sample.evidence);
    if (decision.verdict !== undefined) return unknownFault(soaked.host, sample.unknown, true);
    doubts = decision.doubts;
  }
  return unknownFault(soaked.host, ['the soak was interrupted'], true);
}

async function sampleOf(
  { services, options }: Rollout,
  { host, baseline, peers, since, boot }: Soaked,
): Promise<Sample> {
  const { soakMs = 0, skipChecks = [] } = options;
  const read = (name: HostName) => readHealth(services, name, baseline.units, performance.now() - since);
  const reading = await read(host);
  if ('unknown' in reading) return { evidence: [], unknown: [reading.unknown], isFinal: true };
  const compare = (others: readonly Awaited<ReturnType<typeof read>>[]) =>
    evidenceIn({
      baseline,
      report: { ...reading.value, rebooted: hasRebooted(services.database, host, boot, reading.value) },
      soakMs,
      peers: others.flatMap((other) => ('value' in other ? [other.value] : [])),
    }).filter(({ check }) => !skipChecks.includes(check));
  const evidence = compare([]).length === 0 ? [] : compare(await Promise.all(peers.map(read)));
  return { evidence, unknown: [], isFinal: true };
}
