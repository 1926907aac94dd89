import type { Ask, Baseline, HealthReport, HostName, PrometheusCheck, Rollout } from '@rolecall/protocol';
import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { unitName } from '@rolecall/resources/unit-name';
import { flatMapAsync } from '../../async-arrays.ts';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import { type PlanDeps, type Prepared, type PreparedInstance, probeOf, probeQueryOf } from '../../plan/index.ts';
import { findHost } from '../../store/hosts/hosts.ts';
import {
  baselineOf,
  baselinePeriodMs,
  hasRebooted,
  MAX_PEERS,
  type Reading,
  readHealth,
  readPrometheus,
  servicesIn,
  withoutOwnFaults,
} from '../rollout/health.ts';
import { type Evidence, evidenceIn } from '../rollout/judge.ts';
import { selectorsIn } from '../rollout/selectors.ts';
import type { Sample } from '../rollout/verdict.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { hasBegunChange } from '../state/instance-status.ts';
import type { RunLog } from '../state/run-log.ts';

export interface SamplerOptions {
  readonly planning: PlanDeps;
  readonly log: RunLog;
  readonly prepared: Prepared;
  readonly instances: ReadonlyMap<InstanceState['instance'], PreparedInstance>;
  now(): number;
}

/** The hosts of a batch share their peers' reports for this long, so that the peers are not flooded with queries. */
const PEERS_FRESH_MS = 2_000;

type Findings = Pick<Sample, 'evidence' | 'unknown'>;
const NOTHING: Findings = { evidence: [], unknown: [] };

/** Collects the evidence about a run's hosts. */
export class Sampler {
  readonly #options: SamplerOptions;
  /** The latest peer reports of each use. */
  readonly #peers = new Map<string, { key: string; at: number; reports: Promise<readonly HealthReport[]> }>();

  constructor(options: SamplerOptions) {
    this.#options = options;
  }

  /** Reads a host's health before its change. A role without services of its own is judged by all that are running. */
  async baseline(node: InstanceState): Promise<Reading<Baseline>> {
    const { planning, log } = this.#options;
    const { services } = planning;
    const own = servicesIn(node.catalog === null ? [] : await resourcesIn(services.blobs, node.catalog));
    const named = own.units.length > 0 ? own.units : undefined;
    const use = log.state.created?.intent.is === 'patch' ? undefined : node.use;
    const reading = await readHealth(
      services,
      node.host,
      named,
      await baselinePeriodMs(services.database, node.host, use),
    );
    if ('unknown' in reading) return reading;
    const changing = new Set(log.state.instances.onHost(node.host).flatMap(changedServices));
    const units = named
      ? [...named]
      : reading.value.units.map(({ name }) => name).filter((name) => !changing.has(name));
    const isUnproven = log.state.rollouts.get(node.use)?.unproven.includes(node.host) === true;
    const report = isUnproven
      ? withoutOwnFaults(reading.value, await this.#peersOf(node, units, 1_000))
      : reading.value;
    return { value: baselineOf(report, { units, required: own.required }) };
  }

  /** Runs all of the rollout's checks once. `elapsedMs` is the time since the soak began. */
  async sample(node: InstanceState, rollout: Rollout, elapsedMs: number): Promise<Sample> {
    const parts = await Promise.all([
      this.#probe(node, rollout),
      this.#health(node, rollout, elapsedMs),
      this.#prometheus(node, rollout),
    ]);
    return {
      evidence: parts.flatMap(({ evidence }) => evidence),
      unknown: parts.flatMap(({ unknown }) => unknown),
      isFinal: elapsedMs >= rollout.soakMs,
    };
  }

  /**
   * Returns warnings for a Prometheus query that may have passed only because a metric or label is misspelt. That is not a
   * failure, because an error counter often has no series until the first error.
   */
  async missingSeries(
    { host }: InstanceState,
    { prometheus, skipChecks }: Rollout,
  ): Promise<readonly DiagnosticText[]> {
    if (prometheus === null || skipChecks.includes('prometheus')) return [];
    return flatMapAsync(selectorsIn(prometheus.query), async (selector) => {
      const reading = await this.#query(host, { ...prometheus, query: `count(${selector})` });
      const shown = selector.slice(0, 200);
      if ('unknown' in reading)
        return [
          diagnostic('check_skipped', `could not check that Prometheus has ${shown}: ${reading.unknown.slice(0, 250)}`),
        ];
      return reading.value === null
        ? [diagnostic('no_series', `the Prometheus check passed, but no series matches ${shown}`)]
        : [];
    });
  }

  async #probe({ instance, parts }: InstanceState, { skipChecks }: Rollout): Promise<Findings> {
    const { planning, prepared, instances } = this.#options;
    if (skipChecks.includes('probe') || !parts.includes('probe')) return NOTHING;
    const member = instances.get(instance);
    if (member === undefined || (member.context === null && member.carries === undefined)) {
      return { evidence: [], unknown: ["the role's probe could not be evaluated"] };
    }
    const { holds, why } = await probeOf(planning, prepared, member, 'probe');
    return holds ? NOTHING : found({ check: 'probe', counts: 'if repeated', text: `the probe failed: ${why}` });
  }

  async #health(node: InstanceState, { soakMs, skipChecks }: Rollout, elapsedMs: number): Promise<Findings> {
    const { planning, log } = this.#options;
    const { baseline, host } = node;
    if (baseline === null) return { evidence: [], unknown: ['its health was not recorded before the change'] };
    const reading = await readHealth(planning.services, host, baseline.units, elapsedMs);
    if ('unknown' in reading) return { evidence: [], unknown: [reading.unknown] };
    const others = log.state.instances.onHost(host).filter(({ instance }) => instance !== node.instance);
    const rebooted = hasRebooted(planning.services.database, host, node.soakingBoot, reading.value);
    const report = { ...reading.value, rebooted: rebooted && !others.some(reboots) };
    const judge = (more: { peers: readonly HealthReport[]; probePort?: number | undefined }) =>
      evidenceIn({ baseline, report, soakMs, ...more }).filter(({ check }) => !skipChecks.includes(check));
    // Peers and the probe's port can only excuse a host, so a healthy one needs neither.
    if (judge({ peers: [] }).length === 0) return NOTHING;
    const peers = await this.#peersOf(node, baseline.units, elapsedMs);
    return found(...judge({ peers, probePort: await this.#probePort(node) }));
  }

  async #prometheus({ host }: InstanceState, { prometheus, skipChecks }: Rollout): Promise<Findings> {
    if (prometheus === null || skipChecks.includes('prometheus')) return NOTHING;
    const reading = await this.#query(host, prometheus);
    if ('unknown' in reading) return { evidence: [], unknown: [reading.unknown] };
    return reading.value === null
      ? NOTHING
      : found({ check: 'prometheus', counts: 'if repeated', text: reading.value });
  }

  #query(host: HostName, check: PrometheusCheck): Promise<Reading<string | null>> {
    const { planning, prepared } = this.#options;
    const address = prepared.site.hosts[host]?.address ?? findHost(planning.services.database, host)?.address ?? host;
    return readPrometheus(planning.services, { host, address }, check);
  }

  async #probePort({ instance }: InstanceState): Promise<number | undefined> {
    const { planning, prepared, instances } = this.#options;
    const member = instances.get(instance);
    return portOf(member && (await probeQueryOf(planning, prepared, member, 'probe')));
  }

  /** Returns the reports of members that already had the role, and that this run has not changed. */
  #peersOf(
    { use, instance }: InstanceState,
    units: readonly string[],
    withinMs: number,
  ): Promise<readonly HealthReport[]> {
    const { planning, log, now } = this.#options;
    const [key, known] = [units.join(), this.#peers.get(use)];
    if (known?.key === key && Math.abs(now() - known.at) < PEERS_FRESH_MS) return known.reports;
    const peers = log.state.instances
      .ofUse(use)
      .filter((peer) => peer.instance !== instance && !peer.gone && peer.unproven !== true && !peer.wrote)
      .filter(
        (peer) =>
          (peer.planned?.outcome === 'ok' || !hasBegunChange(peer)) && planning.services.hub.isLinked(peer.host),
      )
      .slice(-MAX_PEERS);
    const readings = Promise.all(peers.map(({ host }) => readHealth(planning.services, host, units, withinMs)));
    const reports = readings.then((all) => all.flatMap((reading) => ('value' in reading ? [reading.value] : [])));
    this.#peers.set(use, { key, at: now(), reports });
    return reports;
  }
}

const found = (...evidence: readonly Evidence[]): Findings => ({ evidence, unknown: [] });

const changedServices = ({ planned }: InstanceState): readonly string[] =>
  (planned?.changes ?? []).flatMap(({ kind, key }) => (kind === 'service' ? [unitName(key)] : []));

const reboots = ({ planned }: InstanceState): boolean =>
  planned?.changes.some(({ kind }) => kind === 'reboot') === true;

function portOf(ask: Ask | null | undefined): number | undefined {
  if (ask?.ask !== 'http') return ask?.ask === 'tcp' || ask?.ask === 'redis' ? ask.port : undefined;
  const url = URL.parse(ask.url);
  return url === null ? undefined : Number(url.port || (url.protocol === 'https:' ? 443 : 80));
}
