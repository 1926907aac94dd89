import type { Baseline, HealthReport, SoakCheck } from '@rolecall/protocol';

/** One sign that a host is unhealthy. */
export interface Evidence {
  readonly check: SoakCheck;
  readonly text: string;
  /**
   * When it fails the host: `at once` for events that were counted, `if repeated` for a state that may be momentary,
   * and `at the end` of the soak for one that a slow start would explain.
   */
  readonly counts: 'at once' | 'if repeated' | 'at the end';
  /** The unit whose journal may explain it. */
  readonly unit?: string;
}

export interface Observation {
  readonly baseline: Baseline;
  /** The host since its soak began. */
  readonly report: HealthReport;
  /** Unchanged hosts of the same use, over about the same time. */
  readonly peers: readonly HealthReport[];
  readonly soakMs: number;
  /** The port that the role's probe connects to. */
  readonly probePort?: number | undefined;
}

/** How many times its usual rate a host may reach. */
const TOLERANCE = 3;
/** Extra restarts or OOM kills that are allowed for a unit that already had some. */
const SPARE_EVENTS = 2;
/** Errors that are always allowed: per soak, or per minute if that is more. */
const SPARE_ERRORS = 20;
const SPARE_ERRORS_PER_MINUTE = 10;

const REBOOTED: Evidence = { check: 'restarts', counts: 'at once', text: 'the host rebooted' };

/** Compares a changed host with its own state before the change, and with its unchanged peers. Pure. */
export const evidenceIn = (observation: Observation): readonly Evidence[] => [
  ...(observation.report.rebooted ? [REBOOTED] : []),
  ...eventEvidence(observation, 'oomKills'),
  ...eventEvidence(observation, 'restarts'),
  ...errorEvidence(observation),
  ...unitEvidence(observation),
  ...listenerEvidence(observation),
];

interface Comparison {
  /** The count to expect in a whole soak. */
  readonly usual: number;
  readonly text: string;
}

/** `rateOf` returns events per millisecond. The lower median keeps one sick peer from excusing a bad change. */
function compare(
  { baseline, report, peers, soakMs }: Observation,
  rateOf: (report: HealthReport) => number,
): Comparison {
  const before = rateOf(baseline.report);
  const median = peers.map(rateOf).sort((a, b) => a - b)[Math.floor((peers.length - 1) / 2)];
  const countInWindow = (rate: number): number => Math.round(rate * report.withinMs);
  const references = [
    ...(median === undefined ? [] : [`peers: ${countInWindow(median)}`]),
    ...(median === undefined || before > 0 ? [`before: ${countInWindow(before)}`] : []),
  ];
  return {
    usual: Math.max(before, median ?? 0) * Math.max(soakMs, report.withinMs),
    text: `in ${Math.max(1, Math.round(report.withinMs / 1_000))} s (${references.join(', ')})`,
  };
}

function eventEvidence(observation: Observation, field: 'restarts' | 'oomKills'): readonly Evidence[] {
  return observation.report.units.flatMap(({ name, [field]: count }): readonly Evidence[] => {
    if (count === 0) return [];
    const { usual, text } = compare(observation, (report) => (unitIn(report, name)?.[field] ?? 0) / report.withinMs);
    if (usual > 0 && count <= TOLERANCE * usual + SPARE_EVENTS) return [];
    const what = field === 'restarts' ? 'restarted' : 'was hit by the OOM killer';
    const times = count === 1 ? 'once' : `${count} times`;
    return [
      {
        check: field === 'restarts' ? 'restarts' : 'oom',
        counts: 'at once',
        unit: name,
        text: `${name} ${what} ${times} ${text}`,
      },
    ];
  });
}

function errorEvidence(observation: Observation): readonly Evidence[] {
  const { report, baseline, soakMs } = observation;
  const rateOf = ({ errors }: HealthReport): number => errors.count / errors.withinMs;
  const { usual, text } = compare(observation, rateOf);
  const spare = Math.max(SPARE_ERRORS, (SPARE_ERRORS_PER_MINUTE * Math.max(soakMs, report.withinMs)) / 60_000);
  const count = Math.max(report.errors.count, Math.round(rateOf(report) * report.withinMs));
  // A few errors in a short sample of a busy journal would be extrapolated to a flood.
  if (report.errors.count <= SPARE_ERRORS || count <= TOLERANCE * usual + spare) return [];
  const services = baseline.units.filter(isService);
  const [only] = services.length === 1 ? services : [];
  const who = services.length > 0 && services.length <= 3 ? services.join(' and ') : 'services';
  const about = report.errors.withinMs < report.withinMs ? 'about ' : '';
  return [
    {
      check: 'errors',
      counts: 'at once',
      text: `${who} logged ${about}${count} errors ${text}`,
      ...(only && { unit: only }),
    },
  ];
}

/** Sockets and timers are watched too, but run no program of their own. */
export const isService = (unit: string): boolean => unit.endsWith('.service');

const unitIn = ({ units }: HealthReport, name: string) => units.find((unit) => unit.name === name);

function unitEvidence({ baseline, report }: Observation): readonly Evidence[] {
  return baseline.units.flatMap((name): readonly Evidence[] => {
    const [before, now] = [unitIn(baseline.report, name), unitIn(report, name)];
    if (now?.active === 'active' || now?.active === 'reloading') return [];
    // Any other service may exit when it is idle.
    const hasFailed = before?.active === 'active' && now?.active === 'failed';
    if (!hasFailed && !baseline.required.includes(name)) return [];
    // Its restarts are counted and compared instead.
    if (now?.sub.startsWith('auto-restart') && (before?.restarts ?? 0) > 0) return [];
    const state = now === undefined ? 'does not exist' : `is ${now.active} (${now.sub})`;
    const counts = now?.active === 'activating' ? 'at the end' : 'if repeated';
    return [{ check: 'units', counts, unit: name, text: `${name} ${state}` }];
  });
}

type Listener = HealthReport['listeners'][number];

function listenerEvidence({ baseline, report, probePort }: Observation): readonly Evidence[] {
  const find = (listeners: readonly Listener[], { transport, port }: Pick<Listener, 'transport' | 'port'>) =>
    listeners.find((other) => other.transport === transport && other.port === port);
  const lost = baseline.report.listeners.flatMap((listener): readonly Evidence[] => {
    const { transport, port, unit, loopback } = listener;
    const now = find(report.listeners, listener);
    if (unit === null || unitIn(report, unit) === undefined || (now !== undefined && (loopback || !now.loopback)))
      return [];
    const text = `${unit} ${now === undefined ? 'no longer listens' : 'now listens only on loopback'} on ${transport} port ${port}`;
    return [{ check: 'listeners', counts: 'at the end', unit, text }];
  });
  // If the role now probes a new port, it has moved its listener on purpose.
  const probed = { transport: 'tcp', port: probePort ?? 0 } as const;
  const hasMoved =
    find(baseline.report.listeners, probed) === undefined && find(report.listeners, probed)?.unit != null;
  return hasMoved && lost.length === 1 ? [] : lost;
}
