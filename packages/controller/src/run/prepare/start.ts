import type {
  CommandStep,
  HostName,
  Input,
  RunEventOf,
  RunId,
  RunRow,
  RunScope,
  SiteDocument,
} from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Unattended } from '../../contract/handler.ts';
import type { Services } from '../../contract/services.ts';
import { Mutex } from '../../mutex.ts';
import { refuseOthers } from '../../plan/index.ts';
import { partsOfBundle } from '../../plan/selection/enrolled-hosts.ts';
import { settleApproval } from '../../store/access/approvals.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { forgetCluster } from '../../store/applied/cluster-records.ts';
import { renameJobs } from '../../store/applied/jobs.ts';
import { commit, decideWrites, type StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import type { Reader } from '../../store/core/reader.ts';
import { nextLease, setLease } from '../../store/runs/leases.ts';
import { appendEvents, createRun, eventsOf, findRun, openRuns } from '../../store/runs/runs.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { planDigest } from '../state/plan-digest.ts';
import { readState, stateOf } from '../state/plan-run.ts';
import { newRunId } from '../state/run-id.ts';
import type { RunState } from '../state/state.ts';
import { applyAuditEntries, planAuditEntry } from './audit-entries.ts';

type Request = Input<'runs.start'>;

/** Loads the plan that an apply refers to, and checks that it can be applied. */
export async function planFor(
  { database, blobs }: Pick<Services, 'database' | 'blobs'>,
  request: Request,
): Promise<RunState> {
  const { plan, bundle, expects } = request;
  const state = plan === null ? undefined : await readState(database, plan);
  if (plan !== null && (await findRun(database, plan)) === undefined) throw unknownPlan(plan);
  if (plan === null || state?.created?.mode !== 'plan') {
    throw new ControllerError('no_plan', 'an apply requires a plan', {
      hint: 'create a plan first',
    });
  }
  refuseDriftCheck(state.created);
  if (state.finished === null) throw new ControllerError('no_plan', `plan ${plan} has not finished yet`);
  if (state.finished.outcome === 'failed')
    throw new ControllerError('no_plan', `plan ${plan} failed, so it cannot be applied`);
  const planned = state.created.bundle;
  if (planned !== bundle && !((await blobs.has(planned)) && (await partsOfBundle({ blobs }, planned)).code === bundle))
    throw new ControllerError('no_plan', `plan ${plan} was created for a different version of the site`);
  if (expects !== null && planDigest((await eventsOf(database, plan)).map(({ body }) => body)) !== expects) {
    throw new ControllerError('no_plan', `the saved plan does not match plan ${plan} on this controller`, {
      hint: 'create and save a new plan',
    });
  }
  return state;
}

const unknownPlan = (plan: RunId): ControllerError =>
  new ControllerError('no_plan', `plan ${plan} is not in this controller's history. It may have been pruned.`, {
    hint: 'plan again',
  });

/** @throws ControllerError `no_plan` */
export function refuseDriftCheck({ run, intent }: RunEventOf<'created'>): void {
  if (intent.is !== 'check') return;
  throw new ControllerError('no_plan', `run ${run} is a drift check, and cannot be applied`, {
    hint: 'to correct the drift, apply the site',
  });
}

/** Creates the run record for a plan. */
export async function createPlan(
  database: Database,
  request: Request & { readonly unapproved?: boolean } & Pick<
      RunEventOf<'created'>,
      'codeFrom' | 'returnsTo' | 'cause' | 'acceptWarnings'
    >,
  site: string,
  operator: string,
  { within, scopes = [] }: Pick<ApplyOrigin, 'within' | 'scopes'> = {},
): Promise<RunId> {
  const run = newRunId();
  const { intent, bundle, limit, resumes, simulate, skips, restarts, tags, skipTags, parameters } = request;
  const created: RunEventOf<'created'> = {
    event: 'created',
    run,
    mode: 'plan',
    intent,
    site,
    bundle,
    operator,
    term: 0,
    limit,
    plan: null,
    resumes,
    strict: false,
    simulate,
    ...(within === undefined ? {} : { within: [...within] }),
    ...(scopes.length === 0 ? {} : { scopes: [...scopes] }),
    ...(request.unapproved === true ? { unapproved: true } : {}),
    ...(skips === undefined ? {} : { skips }),
    ...(request.allowDowntime === true ? { allowDowntime: true } : {}),
    ...(restarts === undefined ? {} : { restarts }),
    ...(tags === undefined ? {} : { tags }),
    ...(skipTags === undefined ? {} : { skipTags }),
    ...(request.rollout === undefined ? {} : { rollout: request.rollout }),
    ...(request.overrideWindow === undefined ? {} : { overrideWindow: request.overrideWindow }),
    ...(parameters === undefined ? {} : { parameters }),
    ...(request.codeFrom && { codeFrom: request.codeFrom }),
    ...(request.returnsTo && { returnsTo: request.returnsTo }),
    ...(request.cause && { cause: request.cause }),
    ...(request.git && { git: request.git }),
    ...(request.review && { review: request.review }),
    ...(request.acceptWarnings && { acceptWarnings: request.acceptWarnings }),
  };
  await commit(database, createRun(created), planAuditEntry(created));
  return run;
}

/** The operator who starts an apply, and the limits that apply to them. */
export interface ApplyOrigin {
  readonly operator: string;
  /** The operator who approved the plan, if approval was requested. */
  readonly approvedBy?: string | undefined;
  /** The hosts to which the operator is limited, as expressions. */
  readonly within?: readonly string[] | undefined;
  readonly needsApproval?: boolean;
  readonly repeats?: RunId | undefined;
  readonly unattended?: Unattended | undefined;
  /** Limits for the site's code. */
  readonly scopes?: readonly RunScope[] | undefined;
  /** Whether to reject the apply if the hosts have changed since the plan. */
  readonly strict?: boolean;
  /** The steps of the operator's command, and the `performance.now()` at which its request arrived. */
  readonly command?: { readonly steps: readonly CommandStep[]; readonly receivedAt: number } | undefined;
  /** For an automatic rollback: the run that it undoes. That run ends with this event, and hands over its lease. */
  readonly follows?: { readonly run: RunId; readonly finished: RunEventOf<'finished'>; isCancelled(): boolean };
}

/** Returns the audit log subject for an approval request. */
export const titleOfApproval = (
  { run, site }: { readonly run: RunId; readonly site: string },
  operator: string,
): string => `plan ${run} of ${site}, for ${operator}`;

/**
 * Applies are created one at a time, so that none can claim a host between another's checks and its commit. The checks
 * read blobs and whole run logs, which must not happen inside a transaction.
 */
const creationLocks = new WeakMap<Database, Mutex>();

export function creationLockOf(database: Database): Mutex {
  const lock = creationLocks.get(database) ?? new Mutex();
  creationLocks.set(database, lock);
  return lock;
}

/**
 * Creates an apply and takes the site's lease. Throws if another run is changing one of its hosts, or if another site
 * has claimed one of its instances or resources since the plan.
 *
 * @param admit - A last check. No other apply starts between it and this one.
 */
export async function createApply(
  { database, blobs }: Pick<Services, 'database' | 'blobs'>,
  planned: RunState,
  {
    operator,
    approvedBy,
    within,
    needsApproval,
    repeats,
    unattended,
    scopes = [],
    strict = false,
    command,
    follows,
  }: ApplyOrigin,
  admit?: () => Promise<void>,
): Promise<RunId> {
  const run = newRunId();
  const plan = planned.created;
  if (plan === null) throw new ControllerError('no_plan', 'an apply requires a plan');
  const leaseFrom = async (reader: Reader) => {
    if ((await findRun(reader, plan.run)) === undefined) throw unknownPlan(plan.run);
    return nextLease(reader, plan.site, run, follows?.run);
  };
  const limits = { ...(within && { within: [...within] }), ...(scopes.length > 0 && { scopes: [...scopes] }) };
  const applyFields = { mode: 'apply' as const, plan: plan.run, simulate: false };
  const by = {
    ...(approvedBy && { approvedBy }),
    ...(needsApproval && { needsApproval }),
    ...(repeats && { repeats }),
    ...(unattended?.overrideWindow && { overrideWindow: unattended.overrideWindow }),
    // An operator who applies the controller's plan makes it their own.
    cause: unattended || approvedBy ? plan.cause : undefined,
  };
  // The plan may be pruned, or a host may report a higher term, while the checks run.
  const create = decideWrites(async (reader) => {
    const lease = await leaseFrom(reader);
    if (follows?.isCancelled()) throw new ControllerError('cancelled', 'the run was cancelled');
    const created = { ...plan, ...limits, run, operator, ...by, strict, ...applyFields, term: lease.term };
    return [
      ...(unattended === undefined
        ? approvalChanges(plan, run, operator, approvedBy)
        : (unattended.claim?.(run) ?? [])),
      ...(follows ? [appendEvents(follows.run, [{ ...follows.finished, rollback: run }])] : []),
      setLease(lease),
      createRun({ ...created, ...(command && { commandSteps: withAdmission(command) }) }),
      ...applyAuditEntries(created),
    ];
  });
  await creationLockOf(database).run(async () => {
    // Report a busy site rather than one of its busy hosts.
    await leaseFrom(database);
    await admit?.();
    await refuseBusyHosts(database, new Set(planned.instances.values().flatMap(hostsOf)), follows?.run);
    await refuseOthers({ database, blobs }, { name: plan.site, uses: [] }, planned.instances.values());
    await commit(database, create);
  });
  return run;
}

const withAdmission = ({ steps, receivedAt }: NonNullable<ApplyOrigin['command']>): CommandStep[] => [
  ...steps,
  { name: 'starting the apply', ms: Math.round(performance.now() - receivedAt) },
];

/** These changes throw if someone else settled the request first, in which case no run is created. */
const approvalChanges = (
  plan: RunEventOf<'created'>,
  run: RunId,
  operator: string,
  approvedBy: string | undefined,
): readonly StoreWrite[] => {
  if (approvedBy === undefined) return [];
  const subject = `${titleOfApproval(plan, operator)} (run ${run})`;
  return [
    settleApproval(plan.run, { state: 'approved', settledBy: approvedBy, run }),
    recordAuditEntry({ operator: approvedBy, verb: 'approvals.approve', subject }),
  ];
};

/** Another run is changing one of an apply's hosts. */
export class HostBusy extends ControllerError {
  readonly run: RunId;

  constructor(host: HostName, { operator, run, site }: RunRow) {
    super('host_busy', `${operator} is currently changing ${host} in run ${run} of ${site}`, {
      hint: `follow it with: controller runs show ${run} --follow`,
    });
    this.run = run;
  }
}

export async function refuseBusyHosts(database: Database, hosts: ReadonlySet<HostName>, except?: RunId): Promise<void> {
  for (const open of await openRuns(database)) {
    if (open.mode !== 'apply' || open.run === except) continue;
    // A run that has just started has no instances yet, so use its plan's.
    const { created, instances } = await stateOf(database, open.run);
    const nodes = instances.size === 0 && created?.plan ? (await stateOf(database, created.plan)).instances : instances;
    const shared = nodes
      .values()
      .flatMap(hostsOf)
      .find((host) => hosts.has(host));
    if (shared !== undefined) throw new HostBusy(shared, open);
  }
}

/** Returns an instance's host, or the hosts on which a job may run. */
export const hostsOf = ({ job, host }: Pick<InstanceState, 'job' | 'host'>): readonly HostName[] =>
  job?.hosts ?? [host];

/** Returns the changes that move a site's records from the old names of renamed uses to the new ones. */
export const renamedUseChanges = ({ name, moved }: SiteDocument): readonly StoreWrite[] =>
  Object.entries(moved.uses).flatMap(([former, use]): readonly StoreWrite[] => [
    forgetCluster(name, former),
    renameJobs(name, former, use),
  ]);

/** Throws `no_run` unless the run exists. */
export async function existing(database: Database, run: RunId): Promise<void> {
  if ((await findRun(database, run)) !== undefined) return;
  throw new ControllerError('no_run', `run ${run} not found`, { hint: 'list runs with: controller runs' });
}
