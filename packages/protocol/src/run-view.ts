import type { Change } from './change.ts';
import { partsOfAssignment } from './id-parts.ts';
import type { HostName, InstanceId, Stage } from './ids.ts';
import type { JobNode } from './job.ts';
import type { Fault, Outcome } from './outcome.ts';
import type { PreflightFinding } from './preflight.ts';
import type { StepNode } from './recipe.ts';
import type { RanCommand } from './report.ts';
import type { Hold, RunEvent, RunEventOf, StoredEvent } from './run-event.ts';

/** What was done to one resource. */
export interface Done {
  readonly change: Change;
  readonly outcome: Outcome;
  readonly fault?: Fault;
  readonly durationMs: number;
  /** What was run for it. */
  readonly commands?: readonly RanCommand[] | undefined;
}

/** One instance as a reader follows it. */
export interface InstanceView {
  readonly instance: InstanceId;
  /** What it is, where it is a job; and the host that carries it out. */
  readonly job?: JobNode;
  readonly host?: HostName;
  /** What it is as a step of a recipe. */
  readonly step?: StepNode;
  /** What must be up before: instances, or `USE@-` for all of a use. */
  readonly after?: readonly InstanceId[];
  /** What the plan said of it; absent before it was planned. */
  readonly planned?: RunEventOf<'planned'>;
  readonly doing: 'waiting' | 'draining' | 'working' | 'probing' | 'ended';
  /** Since when it does that, in milliseconds since 1970. */
  readonly since?: number;
  /** Its current work is only to bring to its host what the change will need. */
  readonly isStaging?: boolean;
  /** Its host has taken the work, and goes on with it also without a link. */
  readonly isBegun?: boolean;
  readonly holds: readonly Hold[];
  /** What was done to its resources, in order. */
  readonly done: readonly Done[];
  readonly okCount: number;
  readonly outcome?: Outcome;
  readonly fault?: Fault;
  readonly probe?: string;
  /** What its probes warned of though they hold. */
  readonly warnedOf?: string;
}

/** A whole run, worked out from its events and nothing else. */
export interface RunView {
  readonly created?: RunEventOf<'created'>;
  readonly instances: ReadonlyMap<InstanceId, InstanceView>;
  readonly decided: readonly RunEventOf<'decided'>[];
  readonly notes: readonly { readonly about: string; readonly note: string }[];
  readonly preflight: readonly PreflightFinding[];
  /** Hosts without a link, and since when, in milliseconds since 1970. */
  readonly away: ReadonlyMap<HostName, number>;
  /** Who cancelled it: the first time nothing new is begun, from the second on all that goes on is stopped. */
  readonly cancelledBy: readonly string[];
  readonly startedAt?: number;
  readonly finishedAt?: number;
  readonly finished?: RunEventOf<'finished'>;
}

/** A run of which nothing has happened yet. */
export const emptyRun = (): RunView => ({
  instances: new Map(),
  decided: [],
  notes: [],
  preflight: [],
  away: new Map(),
  cancelledBy: [],
});

/**
 * The run after one more event. The one that is given is used up: what it holds of instances is carried on, not copied, since a large run has as
 * many events as instances, and more.
 */
export function follow(run: RunView, { at, body }: StoredEvent): RunView {
  switch (body.event) {
    case 'created':
      return { ...run, created: body, startedAt: at };
    case 'decided':
      return { ...run, decided: [...run.decided, body] };
    case 'noted':
      return { ...run, notes: [...run.notes, { about: body.about, note: body.note }] };
    case 'preflight':
      return { ...run, preflight: body.findings };
    case 'linked':
      return { ...run, away: withHost(run.away, body, at) };
    case 'finished':
      return { ...run, finished: body, finishedAt: at };
    case 'graph':
      for (const { instance, after, job, step } of body.instances) {
        const own = job == null ? {} : { job, host: job.hosts[0] as HostName };
        const { since = at } = run.instances.get(instance) ?? {};
        keep(run, instance, { after, since, ...own, ...(step && { step }) });
      }
      return run;
    case 'cancelling':
      return { ...run, cancelledBy: [...run.cancelledBy, body.operator] };
    case 'gave':
      return run;
    default:
      return update(run, body.instance, changeOf(body, run.instances.get(body.instance)), at);
  }
}

type InstanceEvent = Extract<RunEvent, { readonly instance: InstanceId }>;

function changeOf(body: InstanceEvent, before: InstanceView | undefined): Partial<InstanceView> {
  switch (body.event) {
    case 'planned':
      return { planned: body, okCount: body.okCount };
    case 'known':
    case 'passed':
      return {};
    case 'held':
      return { holds: body.holds };
    case 'begun':
      return { holds: [], doing: 'probing', host: body.host, probe: 'is it done?' };
    case 'asked':
      return { probe: body.done ? 'done already' : body.why };
    case 'assigned':
      return assigned(partsOfAssignment(body.assignment).stage);
    case 'probed':
      if (!body.holds) return { doing: 'probing', probe: body.why };
      return { doing: 'probing', probe: '', ...(body.why === '' ? {} : { warnedOf: body.why }) };
    case 'ended':
      return { doing: 'ended', outcome: body.outcome, ...(body.fault === null ? {} : { fault: body.fault }) };
    case 'reported':
      return reported(body, before);
  }
}

function reported({ report }: RunEventOf<'reported'>, before: InstanceView | undefined): Partial<InstanceView> {
  switch (report.report) {
    case 'accepted':
      return { isBegun: true };
    case 'command':
      return {};
    case 'resource': {
      const { change, outcome, fault, durationMs, commands } = report;
      const done = (before?.done ?? []) as Done[];
      done.push({ change, outcome, durationMs, commands, ...(fault === undefined ? {} : { fault }) });
      return { done };
    }
    case 'finished':
      // A staged instance waits again, for its turn.
      if (before?.isStaging) return { okCount: report.counts.ok, doing: 'waiting', isStaging: false, isBegun: false };
      return { okCount: report.counts.ok };
  }
}

const assigned = (stage: Stage): Partial<InstanceView> => ({
  holds: [],
  doing: stage === 'drain' ? 'draining' : 'working',
  isStaging: stage === 'stage',
  isBegun: false,
});

const fresh = (instance: InstanceId): InstanceView => ({ instance, doing: 'waiting', holds: [], done: [], okCount: 0 });

function update(run: RunView, instance: InstanceId, change: Partial<InstanceView>, at: number): RunView {
  const isNew = change.doing !== undefined && change.doing !== run.instances.get(instance)?.doing;
  keep(run, instance, isNew ? { ...change, since: at } : change);
  return run;
}

function keep({ instances }: RunView, instance: InstanceId, change: Partial<InstanceView>): void {
  (instances as Map<InstanceId, InstanceView>).set(instance, {
    ...(instances.get(instance) ?? fresh(instance)),
    ...change,
  });
}

function withHost(away: RunView['away'], { host, linked }: RunEventOf<'linked'>, at: number): RunView['away'] {
  const next = new Map(away);
  if (linked) next.delete(host);
  else next.set(host, at);
  return next;
}
