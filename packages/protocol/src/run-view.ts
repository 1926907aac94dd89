import type { Change, RunWarning } from './change.ts';
import { durationText } from './duration.ts';
import { partsOfAssignment } from './id-parts.ts';
import type { HostName, InstanceId, Stage, UseName } from './ids.ts';
import type { JobNode } from './job.ts';
import type { Fault, Outcome } from './outcome.ts';
import type { PreflightFinding } from './preflight.ts';
import type { StepNode } from './recipe.ts';
import type { RanCommand } from './report.ts';
import type { Hold, RunEvent, RunEventOf, StoredEvent } from './run-event.ts';

/** The result for one resource. */
export interface Done {
  readonly change: Change;
  readonly outcome: Outcome;
  readonly fault?: Fault;
  readonly durationMs: number;
  /** The commands that ran for it. */
  readonly commands?: readonly RanCommand[] | undefined;
}

/** The display state of one instance. */
export interface InstanceView {
  readonly instance: InstanceId;
  /** Set for a job, along with the host that runs it. */
  readonly job?: JobNode;
  readonly host?: HostName;
  /** Set for a recipe step. */
  readonly step?: StepNode;
  /** Dependencies: instances, or `USE@-` for a whole use. */
  readonly after?: readonly InstanceId[];
  /** Its place in the run's graph. */
  readonly node?: RunEventOf<'graph'>['instances'][number];
  /** The other roles' clusters whose member on this host its change may stop. */
  readonly interrupts?: RunEventOf<'interrupts'>['clusters'];
  /** The instance's plan, once it has one. */
  readonly planned?: RunEventOf<'planned'>;
  readonly doing: 'waiting' | 'draining' | 'working' | 'probing' | 'ended';
  /** When `doing` last changed, in milliseconds since the epoch. */
  readonly since?: number;
  /** True while the host is only preparing or staging what the change will need. */
  readonly isStaging?: boolean;
  readonly isPreparing?: boolean;
  /** True once the host has accepted the work. It continues even if it goes offline. */
  readonly isBegun?: boolean;
  readonly holds: readonly Hold[];
  /** The results for its resources, in order. */
  readonly done: readonly Done[];
  readonly okCount: number;
  readonly outcome?: Outcome;
  readonly fault?: Fault;
  readonly probe?: string;
  /** A warning from a probe that passed. */
  readonly warnedOf?: string;
  /** Its soak in a rollout, and the result. */
  readonly soak?: Pick<RunEventOf<'soaking'>, 'since' | 'forMs'>;
  readonly verdict?: RunEventOf<'judged'>['verdict'];
}

/** A remark or a diagnostic that concerns no particular host. */
export interface RunNote {
  readonly about: string;
  readonly note: string;
  readonly code?: string;
  readonly hint?: string;
}

/** The display state of a run, derived only from its events. */
export interface RunView {
  readonly created?: RunEventOf<'created'>;
  readonly instances: ReadonlyMap<InstanceId, InstanceView>;
  readonly decided: readonly RunEventOf<'decided'>[];
  readonly notes: readonly RunNote[];
  /** The controller's own warnings. `warningsOf` adds the instances' warnings. */
  readonly warnings?: readonly RunWarning[];
  readonly preflight: readonly PreflightFinding[];
  /** Offline hosts and when they disconnected, in milliseconds since the epoch. */
  readonly away: ReadonlyMap<HostName, number>;
  /**
   * The operators who cancelled the run. The first cancellation prevents new work, and later ones also stop running
   * work.
   */
  readonly cancelledBy: readonly string[];
  readonly rollouts?: ReadonlyMap<UseName, RunEventOf<'rollout'>>;
  readonly pausedBy?: string | undefined;
  /** The uses whose manual gates have been opened. */
  readonly promoted?: readonly UseName[];
  readonly startedAt?: number;
  readonly finishedAt?: number;
  readonly finished?: RunEventOf<'finished'>;
}

/** Returns the view of a run with no events. */
export const emptyRun = (): RunView => ({
  instances: new Map(),
  decided: [],
  notes: [],
  preflight: [],
  away: new Map(),
  cancelledBy: [],
});

/**
 * Applies an event and returns the new view. Don't reuse the old view: its instances are mutated rather than copied,
 * because a large run has at least as many events as instances.
 */
export function follow(run: RunView, { at, body }: StoredEvent): RunView {
  switch (body.event) {
    case 'created':
      return { ...run, created: body, startedAt: at };
    case 'decided':
      return { ...run, decided: [...run.decided, body] };
    case 'noted':
      return withNote(run, body);
    case 'preflight':
      return { ...run, preflight: body.findings };
    case 'linked':
      return { ...run, away: withHost(run.away, body, at) };
    case 'finished':
      return { ...run, finished: body, finishedAt: at };
    case 'graph':
      for (const node of body.instances) {
        const { instance, after, job, step } = node;
        const jobFields = job == null ? {} : { job, host: job.hosts[0] as HostName };
        const { since = at } = run.instances.get(instance) ?? {};
        mergeInstance(run, instance, { node, after, since, ...jobFields, ...(step && { step }) });
      }
      return run;
    case 'cancelling':
      return { ...run, cancelledBy: [...run.cancelledBy, body.operator] };
    case 'rollout':
      return { ...run, rollouts: new Map(run.rollouts).set(body.use, body) };
    case 'paused':
      return { ...run, pausedBy: body.operator };
    case 'promoted':
      if (body.overrideWindow !== undefined) return run;
      return { ...run, pausedBy: undefined, promoted: [...(run.promoted ?? []), ...body.uses] };
    case 'gave':
    case 'rollingBack':
      return run;
    default:
      return update(run, body.instance, changeOf(body, run.instances.get(body.instance)), at);
  }
}

function withNote(run: RunView, { about, note, hosts, code, hint }: RunEventOf<'noted'>): RunView {
  const coded = { ...(code !== undefined && { code }), ...(hint !== undefined && { hint }) };
  if (hosts === undefined) return { ...run, notes: [...run.notes, { about, note, ...coded }] };
  return { ...run, warnings: [...(run.warnings ?? []), { kind: 'use', key: about, sentence: note, hosts, ...coded }] };
}

type InstanceEvent = Extract<RunEvent, { readonly instance: InstanceId }>;

function changeOf(body: InstanceEvent, previous: InstanceView | undefined): Partial<InstanceView> {
  switch (body.event) {
    case 'planned':
      return { planned: body, okCount: body.okCount };
    case 'interrupts':
      return { interrupts: body.clusters };
    case 'known':
    case 'passed':
    case 'sampled':
      return {};
    case 'judged':
      return { verdict: body.verdict };
    case 'soaking':
      return {
        doing: 'probing',
        probe: `soaking for ${durationText(body.forMs)}`,
        soak: { since: body.since, forMs: body.forMs },
      };
    case 'held':
      return { holds: body.holds };
    case 'begun':
      return { holds: [], doing: 'probing', host: body.host, probe: 'checking whether it is done' };
    case 'asked':
      return { probe: body.done ? 'already done' : body.why };
    case 'assigned':
      return assigned(partsOfAssignment(body.assignment).stage);
    case 'probed':
      if (!body.holds) return { doing: 'probing', probe: body.why };
      return { doing: 'probing', probe: '', ...(body.why === '' ? {} : { warnedOf: body.why }) };
    case 'ended':
      return { doing: 'ended', outcome: body.outcome, ...(body.fault === null ? {} : { fault: body.fault }) };
    case 'reported':
      return reported(body, previous);
  }
}

function reported({ report }: RunEventOf<'reported'>, previous: InstanceView | undefined): Partial<InstanceView> {
  switch (report.report) {
    case 'accepted':
      return { isBegun: true };
    case 'command':
      return {};
    case 'resource': {
      const { change, outcome, fault, durationMs, commands } = report;
      const done = (previous?.done ?? []) as Done[];
      done.push({ change, outcome, durationMs, commands, ...(fault === undefined ? {} : { fault }) });
      return { done };
    }
    case 'finished':
      // After staging, the instance goes back to waiting for its turn.
      if (previous?.isStaging)
        return { okCount: report.counts.ok, doing: 'waiting', isStaging: false, isPreparing: false, isBegun: false };
      return { okCount: report.counts.ok };
  }
}

const assigned = (stage: Stage): Partial<InstanceView> => ({
  holds: [],
  doing: stage === 'drain' ? 'draining' : 'working',
  isStaging: stage === 'stage' || stage === 'prepare',
  isPreparing: stage === 'prepare',
  isBegun: false,
});

const initialView = (instance: InstanceId): InstanceView => ({
  instance,
  doing: 'waiting',
  holds: [],
  done: [],
  okCount: 0,
});

function update(run: RunView, instance: InstanceId, change: Partial<InstanceView>, at: number): RunView {
  const isNew = change.doing !== undefined && change.doing !== run.instances.get(instance)?.doing;
  mergeInstance(run, instance, isNew ? { ...change, since: at } : change);
  return run;
}

function mergeInstance({ instances }: RunView, instance: InstanceId, change: Partial<InstanceView>): void {
  (instances as Map<InstanceId, InstanceView>).set(instance, {
    ...(instances.get(instance) ?? initialView(instance)),
    ...change,
  });
}

function withHost(away: RunView['away'], { host, linked }: RunEventOf<'linked'>, at: number): RunView['away'] {
  const next = new Map(away);
  if (linked) next.delete(host);
  else next.set(host, at);
  return next;
}
