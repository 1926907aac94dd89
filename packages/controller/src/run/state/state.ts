import type {
  AssignmentId,
  Fault,
  InstanceId,
  Outcome,
  ReportOf,
  RunEvent,
  RunEventOf,
  Stage,
  StoredEvent,
  UseName,
} from '@rolecall/protocol';
import { partsOfAssignment } from '@rolecall/protocol/id-parts';
import { isOkOrChanged } from '@rolecall/protocol/ok-or-changed';
import { fresh, type InstanceState } from './instance-state.ts';
import { mayDisturb } from './instance-status.ts';
import { Instances } from './instances.ts';
import { preparationAssigned, preparationReported } from './preparation.ts';
import { withSideEffects } from './side-effects.ts';

/** The state of a run, derived from its events. */
export interface RunState {
  readonly created: RunEventOf<'created'> | null;
  readonly decided: readonly RunEventOf<'decided'>[];
  /** In the order in which they run on each host. */
  readonly instances: Instances;
  readonly rollouts: ReadonlyMap<UseName, RunEventOf<'rollout'>>;
  readonly pausedBy: string | null;
  /** Uses whose manual gate is open. */
  readonly promoted: ReadonlySet<UseName>;
  /** Whether an operator has lifted the maintenance windows and freezes. */
  readonly overridesWindow: boolean;
  /** Whether the run is over, except for starting its automatic rollback. */
  readonly rollingBack: boolean;
  readonly cancelling: number;
  readonly finished: RunEventOf<'finished'> | null;
}

export const emptyState: RunState = {
  created: null,
  decided: [],
  instances: Instances.of([]),
  rollouts: new Map(),
  pausedBy: null,
  promoted: new Set(),
  overridesWindow: false,
  rollingBack: false,
  cancelling: 0,
  finished: null,
};

/** Applies one event to a run's state. Pure, so every controller derives the same state from the same events. */
export function reduce(run: RunState, { body }: Pick<StoredEvent, 'body'>): RunState {
  switch (body.event) {
    case 'created':
      return { ...run, created: body, overridesWindow: body.overrideWindow !== undefined };
    case 'decided':
      return { ...run, decided: [...run.decided, body] };
    case 'graph':
      return { ...run, instances: run.instances.and(body.instances.map(fresh)) };
    case 'rollout':
      return { ...run, rollouts: new Map(run.rollouts).set(body.use, body), instances: inBatches(run.instances, body) };
    case 'paused':
      return { ...run, pausedBy: body.operator };
    case 'promoted':
      if (body.overrideWindow !== undefined) return { ...run, overridesWindow: true };
      return { ...run, pausedBy: null, promoted: new Set([...run.promoted, ...body.uses]) };
    case 'rollingBack':
      return { ...run, rollingBack: true };
    case 'cancelling':
      return { ...run, cancelling: run.cancelling + 1 };
    case 'finished':
      return { ...run, finished: body };
    case 'noted':
    case 'preflight':
    case 'linked':
    case 'gave':
      return run;
    default:
      return update(run, body);
  }
}

function inBatches(instances: Instances, { use, batches, unproven }: RunEventOf<'rollout'>): Instances {
  const indexes = new Map(batches.flatMap(({ hosts }, index) => hosts.map((host) => [host, index] as const)));
  const doubted = new Set(unproven);
  return instances.ofUse(use).reduce((all, member) => {
    const batch = indexes.get(member.host) ?? null;
    return all.with({ ...member, batch, ...(batch !== null && doubted.has(member.host) && { unproven: true }) });
  }, instances);
}

type InstanceEvent = Extract<RunEvent, { readonly instance: InstanceId }>;

function update(run: RunState, body: InstanceEvent): RunState {
  const before = run.instances.get(body.instance);
  if (before === undefined || before.phase === 'ended') return run;
  return { ...run, instances: run.instances.with({ ...before, ...changeOf(before, body, run) }) };
}

function changeOf(before: InstanceState, body: InstanceEvent, run: RunState): Partial<InstanceState> {
  switch (body.event) {
    case 'planned':
      return { planned: body, disturbs: mayDisturb(body) };
    case 'interrupts':
      return { interrupts: body.clusters, reboots: body.reboots, disturbs: before.disturbs || body.reboots };
    case 'known':
      return { catalog: body.catalog, secrets: body.secrets, becomes: body.becomes, formed: body.formed };
    case 'held':
      return body.notified ? { notified: true } : {};
    case 'passed':
      return { passed: true };
    case 'assigned':
      if (stageOf(body.assignment) === 'prepare') return preparationAssigned(before, body);
      return {
        assignment: body.assignment,
        accepted: false,
        attempts: before.attempts + 1,
        phase: PHASE_OF[stageOf(body.assignment)],
        handed: body.catalog,
        undrainsFirst: body.undrainsFirst ?? before.undrainsFirst,
        interruptions: body.interruptions ?? before.interruptions,
        begun: before.job !== null,
      };
    case 'begun':
      return { phase: 'asking', host: body.host, unlocked: body.locks.length < before.locks.length, open: false };
    case 'asked':
      return body.done ? { phase: 'settled', result: 'ok' } : { open: true };
    case 'reported':
      return reported(before, body, run.cancelling > 1);
    case 'probed':
      if (!body.holds) return {};
      if (body.probe === 'sideEffects') return { sideEffects: undefined };
      return body.probe === 'clusterProbe' ? { clustered: true } : { proven: true };
    case 'sampled':
      return { baseline: body.baseline };
    case 'soaking':
      return { phase: 'soaking', soakingSince: body.since, soakingBoot: body.boot, drained: false };
    case 'judged':
      if (body.verdict === 'healthy') return { phase: 'settled' };
      return { phase: 'settled', result: body.verdict === 'unknown' ? 'unknown' : 'failed', fault: body.fault };
    case 'ended':
      return { phase: 'ended', outcome: body.outcome, fault: body.fault, assignment: null };
  }
}

const PHASE_OF = {
  prepare: 'staging',
  stage: 'staging',
  drain: 'draining',
  converge: 'working',
  undrain: 'undraining',
  job: 'working',
} as const;

export const stageOf = (assignment: AssignmentId): Stage => partsOfAssignment(assignment).stage;

function reported(
  before: InstanceState,
  { report }: RunEventOf<'reported'>,
  isKilled: boolean,
): Partial<InstanceState> {
  if (report.report === 'command') return {};
  const stage = stageOf(report.assignment);
  if (stage === 'prepare') return preparationReported(before, report);
  if (report.report === 'resource') {
    // A reboot restarts every member.
    const hasRebooted = report.change.kind === 'reboot' && report.change.action === 'run';
    return report.outcome === 'ok' ? {} : { wrote: true, undrainsFirst: before.undrainsFirst && !hasRebooted };
  }
  if (report.report === 'accepted' && report.assignment === before.assignment) return { accepted: true };
  if (report.report !== 'finished' || report.assignment !== before.assignment) return {};
  const fault = report.fault ?? before.fault;
  const result = asResult(report.outcome);
  // A change made in an earlier stage counts too.
  const overall = result === 'ok' && before.result === 'changed' ? 'changed' : result;
  switch (stage) {
    case 'stage':
      if (isOkOrChanged(result))
        return {
          assignment: null,
          phase: 'waiting',
          staged: true,
          result: overall,
          ...withSideEffects(before, report),
        };
      return { assignment: null, phase: 'settled', result, fault };
    case 'drain':
      if (isOkOrChanged(result)) return { assignment: null, phase: 'drained', drained: true };
      if (!before.accepted && isUntouched(report)) return { assignment: null, phase: 'settled', result };
      // A drain that the operator terminated counts as cancelled, not failed.
      if (isKilled) return { assignment: null, phase: 'settled', drained: true, result: 'cancelled' };
      return { assignment: null, phase: 'settled', drained: true, result, fault };
    case 'converge': {
      const phase = isOkOrChanged(result) ? 'proving' : 'settled';
      // A member whose last change failed may still be drained from it.
      const drained = before.drained || (phase === 'proving' && before.unproven === true && before.applied !== null);
      return {
        assignment: null,
        phase,
        result: overall,
        fault,
        disturbed: report.disturbed,
        drained,
        ...withSideEffects(before, report),
      };
    }
    case 'job': {
      // A check is safe to repeat, so an interrupted one counts as failed and the next apply runs it again.
      const isInterrupted = report.outcome === 'failed' && isCutOff(report.fault) && before.job?.form !== 'check';
      const phase = isOkOrChanged(result) ? 'proving' : 'settled';
      const ended = { result: isInterrupted ? ('unknown' as const) : result, fault, output: report.output ?? '' };
      return { assignment: null, phase, ...ended, begun: !isUntouched(report) };
    }
    case 'undrain':
      if (result === 'failed') return { assignment: null, phase: 'settled', drained: false, result, fault };
      return { assignment: null, phase: awaitsProbes(before) ? 'proving' : 'settled', drained: false };
  }
}

const awaitsProbes = ({ undrainsFirst, result }: InstanceState): boolean => undrainsFirst && isOkOrChanged(result);

/** Whether an assignment was cancelled before it changed anything. */
export const isUntouched = ({ outcome, counts }: ReportOf<'finished'>): boolean =>
  outcome === 'cancelled' && counts.changed + counts.failed === 0;

/** Whether the host was lost or the runner was killed during a command, so that its effect is unknown. */
export const isCutOff = (fault: Fault | undefined): boolean =>
  fault !== undefined && ['interrupted', 'command_lost'].includes(fault.code);

const asResult = (outcome: Outcome): 'ok' | 'changed' | 'failed' | 'cancelled' =>
  isOkOrChanged(outcome) || outcome === 'cancelled' ? outcome : 'failed';
