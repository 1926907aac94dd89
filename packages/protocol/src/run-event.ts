import { z } from 'zod';
import { Acceptances } from './acceptance.ts';
import { RunScope } from './api/grants.ts';
import { Change, RunWarning, Warning } from './change.ts';
import { ClusterRecord } from './evaluation.ts';
import { GitOrigin, ReviewMode } from './git-origin.ts';
import { Baseline } from './health.ts';
import { AssignmentId, HostName, InstanceId, JobName, RunId, Sha256, Tag, UseName } from './ids.ts';
import { InterruptedCluster, Interruption } from './interruption.ts';
import { JobNode } from './job.ts';
import { Json, JsonObject } from './json.ts';
import { LockName, LockRequest } from './lock.ts';
import { Fault, Outcome } from './outcome.ts';
import { PreflightCheck, PreflightFinding } from './preflight.ts';
import { StepNode } from './recipe.ts';
import { Report } from './report.ts';
import { OverrideReason, Rollout, RolloutOptions } from './rollout.ts';
import { RunIntent } from './run-intent.ts';
import { SecretName } from './secret.ts';
import { Simulation } from './simulation.ts';
import { RolePart, SiteParameters } from './site-document.ts';

/** A plan is a run that never writes. */
export const RunMode = z.enum(['plan', 'apply']);
export type RunMode = z.infer<typeof RunMode>;

/** A reason why an instance can't start yet. */
export const Hold = z.strictObject({ gate: z.string().max(64), reason: z.string().max(1024) });
export type Hold = z.infer<typeof Hold>;

/** Something that the operator waited for before an apply began, such as the type check or the plan. */
export const CommandStep = z.strictObject({ name: z.string().regex(/^[a-z -]{1,64}$/), ms: z.int().min(0) });
export type CommandStep = z.infer<typeof CommandStep>;

/** An event in a run. All views of a run are derived from its ordered events alone. */
export const RunEvent = z.discriminatedUnion('event', [
  z.strictObject({
    event: z.literal('created'),
    run: RunId,
    mode: RunMode,
    intent: RunIntent,
    site: z.string(),
    bundle: Sha256,
    /** The operator who started the run. */
    operator: z.string(),
    /** The operator who approved the plan. */
    approvedBy: z.string().optional(),
    /** Its operator needs approval on some hosts. */
    needsApproval: z.boolean().optional(),
    /** For a drift repair: the apply whose version of the site it applies again. */
    repeats: RunId.optional(),
    /** The trigger of an unattended run. */
    cause: z.enum(['commit', 'schedule', 'repair', 'rotation', 'automatic']).optional(),
    /** For a rollback that applies an earlier version of the site: that version's number. */
    returnsTo: z.int().min(1).optional(),
    /** For `site.deploy`: the apply that uploaded the code. */
    codeFrom: RunId.optional(),
    term: z.int().min(0),
    limit: z.string().nullable(),
    /** Expressions for the hosts that the operator is limited to. The run doesn't contact any others. */
    within: z.array(z.string().max(4096)).max(64).optional(),
    /** Limits on the secrets, certificate names, backups and facts that the site gets. All of them apply. */
    scopes: z.array(RunScope).optional(),
    /** The plan that this apply executes, and the failed run that it resumes. */
    plan: RunId.nullable(),
    resumes: RunId.nullable(),
    /** Applies only if the hosts haven't changed since the plan. */
    strict: z.boolean(),
    /** True for a plan that applies each catalog to a copy of its host. */
    simulate: z.boolean(),
    /** Planned by an operator who needs approval, so the plan ran only programs that were already applied. */
    unapproved: z.literal(true).optional(),
    /** Preflight checks that shouldn't block the run. */
    skips: z.array(PreflightCheck).max(16).optional(),
    /** Allows stopping cluster members even if others are down. */
    allowDowntime: z.boolean().optional(),
    /** Uses whose deferred service restarts should happen now. */
    restarts: z.array(UseName).max(1_000).optional(),
    /** Runs only the uses that match `tags` and don't match `skipTags`, by use name, role or tag. */
    tags: z.array(Tag).max(1_000).optional(),
    skipTags: z.array(Tag).max(1_000).optional(),
    /** Overrides the site's rollout settings. */
    rollout: RolloutOptions.optional(),
    /** The operator's reason for ignoring maintenance windows and freezes. */
    overrideWindow: OverrideReason.optional(),
    /** The site's parameters, as entered. */
    parameters: SiteParameters.optional(),
    git: GitOrigin.optional(),
    review: ReviewMode.optional(),
    /** The warnings that the site accepts. */
    acceptWarnings: Acceptances.optional(),
    /** The steps of the command before it started this apply, in order. Prompts are not counted. */
    commandSteps: z.array(CommandStep).optional(),
  }),
  /** Noteworthy preflight findings, from before anything was changed. */
  z.strictObject({ event: z.literal('preflight'), findings: z.array(PreflightFinding).max(10_000) }),
  /**
   * The result of `decide` for one use, based on the live system and the cluster record. `founding` is true if there
   * was no record.
   */
  z.strictObject({
    event: z.literal('decided'),
    use: UseName,
    decided: JsonObject,
    record: ClusterRecord.nullable(),
    founding: z.boolean(),
    order: z.array(HostName),
  }),
  /**
   * The run's nodes and their dependencies. A later `graph` event adds the jobs of uses that weren't known at planning
   * time.
   */
  z.strictObject({
    event: z.literal('graph'),
    instances: z.array(
      z.strictObject({
        instance: InstanceId,
        /** Dependencies: instances, or `USE@-` for a whole use. */
        after: z.array(InstanceId),
        catalog: Sha256.nullable(),
        /** Secrets whose sealed values are sent with the catalog. */
        secrets: z.array(SecretName),
        /** The zero-based position in the use's rollout order, and how many of its members may be down at once. */
        position: z.int().min(0),
        maxUnavailable: z.int().min(1),
        /** The use's members are changed together or not at all. */
        together: z.boolean().optional(),
        /**
         * Resources (`KIND:KEY`) that make the members change together if they trigger a restart and nothing is
         * stopped.
         */
        togetherOn: z.array(z.string().max(4160)).max(64).optional(),
        /** True if all members of the cluster have been up together before. */
        formed: z.boolean(),
        /** The previously applied catalog. */
        applied: Sha256.nullable(),
        /** Its last change did not end with passing probes, so they must pass now even if nothing differs. */
        unproven: z.boolean().optional(),
        /** True if the site no longer declares the instance, so its resources are removed. */
        gone: z.boolean(),
        /** The instance's previous names. */
        formerly: z.array(InstanceId),
        /** The catalog to record as applied on success, or null if nothing will remain. */
        becomes: Sha256.nullable(),
        parts: z.array(RolePart),
        /** Its role comes from a package, so the site's author did not write its resources. */
        installed: z.literal(true).optional(),
        /** Locks to hold while the node runs, or during a change that may take it down. */
        locks: z.array(LockRequest),
        /** Set if the node is a job rather than a role on a host. */
        job: JobNode.nullable(),
        /** Its failure drops only its host from the run, as long as at most `max` hosts have failed in its group. */
        mayFail: z.strictObject({ group: UseName, max: z.int().min(0) }).optional(),
        /** Set if the node is a recipe step. */
        step: StepNode.optional(),
      }),
    ),
  }),
  /** The result of comparing a host with an instance's catalog. */
  z.strictObject({
    event: z.literal('planned'),
    instance: InstanceId,
    /** `changed` and `ok` tell whether anything differs. The other values explain why the comparison failed. */
    outcome: z.enum(['ok', 'changed', 'failed', 'unreachable', 'skipped']),
    changes: z.array(Change),
    okCount: z.int().min(0),
    /** True if the instance is drained before it is changed. */
    drains: z.boolean(),
    /** The simulation results, if a simulation was requested. */
    simulated: Simulation.nullable(),
    warnings: z.array(Warning).max(100),
    fault: Fault.nullable(),
  }),
  /** The catalog of an instance that couldn't be evaluated until its dependencies were up. Its plan follows. */
  z.strictObject({
    event: z.literal('known'),
    instance: InstanceId,
    catalog: Sha256,
    secrets: z.array(SecretName),
    becomes: Sha256.nullable(),
    formed: z.boolean(),
  }),
  /** The instance's change may reboot a cluster member's host, or stop the members of other roles on it. */
  z.strictObject({
    event: z.literal('interrupts'),
    instance: InstanceId,
    reboots: z.boolean(),
    clusters: z.array(InterruptedCluster),
  }),
  /** The batches of one use. A use that wasn't known at planning time gets another event once it is. */
  Rollout.extend({ event: z.literal('rollout') }),
  /** The host's health before its change. */
  z.strictObject({ event: z.literal('sampled'), instance: InstanceId, baseline: Baseline }),
  /** The instance is back in service, and is watched for `forMs`. `since` is in milliseconds since the epoch. */
  z.strictObject({
    event: z.literal('soaking'),
    instance: InstanceId,
    since: z.number(),
    forMs: z.int().min(0),
    /** The host's boot ID at that time. */
    boot: z.string().optional(),
  }),
  /** The result of a soak. Unless the host is healthy, `fault` has the evidence. */
  z.strictObject({
    event: z.literal('judged'),
    instance: InstanceId,
    verdict: z.enum(['healthy', 'unhealthy', 'unknown']),
    fault: Fault.nullable(),
  }),
  z.strictObject({ event: z.literal('paused'), operator: z.string() }),
  /** Ends a pause, and opens the manual gates of `uses`. */
  z.strictObject({
    event: z.literal('promoted'),
    operator: z.string(),
    uses: z.array(UseName),
    overrideWindow: OverrideReason.optional(),
  }),
  /** All instances have ended, and the controller is planning the rollback of these uses. */
  z.strictObject({ event: z.literal('rollingBack'), uses: z.array(UseName) }),
  /**
   * A remark about the site, a use or an instance, such as `confirmed by ann`. With `code` or `hosts`, it is a warning
   * or a note.
   */
  z.strictObject({
    event: z.literal('noted'),
    about: z.string(),
    note: z.string(),
    hosts: z.array(HostName).optional(),
    code: z.string().max(64).optional(),
    hint: z.string().optional(),
  }),
  /** `notified` is set if it waits for an operator, and a notification was queued. */
  z.strictObject({
    event: z.literal('held'),
    instance: InstanceId,
    holds: z.array(Hold),
    notified: z.literal(true).optional(),
  }),
  /** A job was assigned to a member and holds its locks. Its done-probe runs next. */
  z.strictObject({ event: z.literal('begun'), instance: InstanceId, host: HostName, locks: z.array(LockName) }),
  /** Whether a job is already done, and the reason. */
  z.strictObject({ event: z.literal('asked'), instance: InstanceId, done: z.boolean(), why: z.string() }),
  z.strictObject({
    event: z.literal('assigned'),
    instance: InstanceId,
    assignment: AssignmentId,
    catalog: Sha256,
    /** Set on the assignment with which the instance begins to interrupt other roles' clusters. */
    interruptions: z.array(Interruption).optional(),
    /** The drain has stopped a member that this change may not restart, so the undrain precedes the probes. */
    undrainsFirst: z.literal(true).optional(),
  }),
  /** A recipe has passed a point of no return. `what` can no longer be undone. */
  z.strictObject({ event: z.literal('passed'), instance: InstanceId, what: z.string().max(300) }),
  z.strictObject({ event: z.literal('reported'), instance: InstanceId, report: Report }),
  z.strictObject({ event: z.literal('linked'), host: HostName, linked: z.boolean() }),
  z.strictObject({
    event: z.literal('probed'),
    instance: InstanceId,
    /** `done` verifies a job after it has run. */
    probe: z.enum(['probe', 'clusterProbe', 'done', 'sideEffects']),
    holds: z.boolean(),
    why: z.string(),
  }),
  z.strictObject({
    event: z.literal('gave'),
    use: UseName,
    host: HostName.nullable(),
    job: JobName.nullable(),
    output: Json,
  }),
  z.strictObject({ event: z.literal('ended'), instance: InstanceId, outcome: Outcome, fault: Fault.nullable() }),
  z.strictObject({ event: z.literal('cancelling'), operator: z.string() }),
  z.strictObject({
    event: z.literal('finished'),
    outcome: z.enum(['ok', 'changed', 'failed', 'unreachable', 'cancelled']),
    fault: Fault.nullable(),
    /** The run that automatically rolls this one back. */
    rollback: RunId.optional(),
    /** Omitted if there are none, or too many for one event. */
    warnings: z.array(RunWarning).optional(),
  }),
]);
export type RunEvent = z.infer<typeof RunEvent>;
export type RunEventOf<E extends RunEvent['event']> = Extract<RunEvent, { event: E }>;

/** An event with its sequence number (from 1, without gaps) and its time in milliseconds since the epoch. */
export const StoredEvent = z.strictObject({ seq: z.int().min(1), at: z.number(), body: RunEvent });
export type StoredEvent = z.infer<typeof StoredEvent>;
