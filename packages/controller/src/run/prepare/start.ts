import type { HostName, Input, RunEventOf, RunId, RunScope, SiteDocument } from '@rolecall/protocol';
import type { Services } from '../../contract/services.ts';
import { ControllerError } from '../../error.ts';
import { refuseOthers } from '../../plan/index.ts';
import { type Change, commit } from '../../store/commit.ts';
import type { Database } from '../../store/database.ts';
import { nextLease } from '../../store/leases.ts';
import { eventsOf, findRun, openRuns } from '../../store/runs.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { planDigest } from '../state/plan-digest.ts';
import { readState, stateOf } from '../state/plan-run.ts';
import { newRunId } from '../state/run-id.ts';
import type { RunState } from '../state/state.ts';

type Request = Input<'runs.start'>;

/** The plan that an apply names, once it is one that can be carried out. */
export async function planFor(database: Database, request: Request): Promise<RunState> {
  const { plan, bundle, expects } = request;
  const state = plan === null ? undefined : await readState(database, plan);
  if (plan !== null && findRun(database, plan) === undefined) throw unknownPlan(plan);
  if (plan === null || state?.created?.mode !== 'plan') {
    throw new ControllerError('no_plan', 'an apply carries out a plan, and names it', {
      hint: 'start a run of mode plan first',
    });
  }
  refuseDriftCheck(state.created);
  if (state.finished === null) throw new ControllerError('no_plan', `plan ${plan} has not finished yet`);
  if (state.finished.outcome === 'failed')
    throw new ControllerError('no_plan', `plan ${plan} failed, so it cannot be applied`);
  if (state.created.bundle !== bundle)
    throw new ControllerError('no_plan', `plan ${plan} was made for another state of the site`);
  if (expects !== null && planDigest(eventsOf(database, plan).map(({ body }) => body)) !== expects) {
    throw new ControllerError('no_plan', `the saved plan is not what this controller planned as ${plan}`, {
      hint: 'plan again, and save that',
    });
  }
  return state;
}

const unknownPlan = (plan: RunId): ControllerError =>
  new ControllerError('no_plan', `Plan ${plan} is not in this controller's history. It may have been pruned.`, {
    hint: 'plan again',
  });

/** @throws ControllerError `no_plan` */
export function refuseDriftCheck({ run, intent }: RunEventOf<'created'>): void {
  if (intent.is !== 'check') return;
  throw new ControllerError('no_plan', `Run ${run} is a drift check, and cannot be applied`, {
    hint: 'to correct the drift, apply the site',
  });
}

/** Begins the row of a plan. */
export function createPlan(
  database: Database,
  request: Request & { readonly unapproved?: boolean },
  site: string,
  operator: string,
  { within, scopes = [] }: Pick<Begun, 'within' | 'scopes'> = {},
): RunId {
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
    ...(parameters === undefined ? {} : { parameters }),
  };
  commit(database, ['createRun', created]);
  return run;
}

/** Who begins an apply. */
export interface Begun {
  readonly operator: string;
  /** The colleague who approved the plan: the operator had asked for that. */
  readonly approvedBy?: string | undefined;
  /** The hosts to which the operator is limited, as expressions. */
  readonly within?: readonly string[] | undefined;
  readonly needsApproval?: boolean;
  readonly repeats?: RunId | undefined;
  /** Limits for the site's code. */
  readonly scopes?: readonly RunScope[] | undefined;
  /** Refused where the hosts are not as the plan saw them. */
  readonly strict?: boolean;
}

/** How the audit chain names what was asked for. */
export const titleOfApproval = (
  { run, site }: { readonly run: RunId; readonly site: string },
  operator: string,
): string => `plan ${run} of ${site}, for ${operator}`;

/**
 * Begins an apply: takes the site's lease, and refuses while another run changes one of its hosts, or where another site has come to one of them since
 * it was planned.
 */
export function createApply(
  { database, blobs }: Pick<Services, 'database' | 'blobs'>,
  planned: RunState,
  { operator, approvedBy, within, needsApproval, repeats, scopes = [], strict = false }: Begun,
): RunId {
  const run = newRunId();
  const plan = planned.created;
  if (plan === null) throw new ControllerError('no_plan', 'an apply carries out a plan, and names it');
  // Nothing else runs between these looks and the commit.
  if (findRun(database, plan.run) === undefined) throw unknownPlan(plan.run);
  const lease = nextLease(database, plan.site, run);
  refuseBusyHosts(database, planned);
  refuseOthers({ database, blobs }, { name: plan.site, uses: [] }, planned.instances.values());
  const limits = { ...(within && { within: [...within] }), ...(scopes.length > 0 && { scopes: [...scopes] }) };
  const more = { mode: 'apply' as const, term: lease.term, plan: plan.run, simulate: false };
  const by = {
    ...(approvedBy && { approvedBy }),
    ...(needsApproval && { needsApproval }),
    ...(repeats && { repeats }),
  };
  commit(
    database,
    ...approvalChanges(plan, run, operator, approvedBy),
    ['setLease', lease],
    ['createRun', { ...plan, ...limits, run, operator, ...by, strict, ...more }],
  );
  return run;
}

/** Where somebody else was faster to settle the request, they throw: then there is no run either. */
const approvalChanges = (
  plan: RunEventOf<'created'>,
  run: RunId,
  operator: string,
  approvedBy: string | undefined,
): readonly Change[] => {
  if (approvedBy === undefined) return [];
  const subject = `${titleOfApproval(plan, operator)} (run ${run})`;
  return [
    ['settleApproval', plan.run, { state: 'approved', settledBy: approvedBy, run }],
    ['recordDeed', { operator: approvedBy, verb: 'approvals.approve', subject }],
  ];
};

function refuseBusyHosts(database: Database, planned: RunState): void {
  const wanted = new Set(planned.instances.values().flatMap(hostsOf));
  for (const open of openRuns(database)) {
    if (open.mode !== 'apply') continue;
    // One that has only just begun says in its plan which hosts it will change.
    const { created, instances } = stateOf(database, open.run);
    const meant = instances.size === 0 && created?.plan ? stateOf(database, created.plan).instances : instances;
    const shared = meant
      .values()
      .flatMap(hostsOf)
      .find((host) => wanted.has(host));
    if (shared === undefined) continue;
    throw new ControllerError(
      'host_busy',
      `${open.operator} is changing ${shared} right now, in run ${open.run} of ${open.site}`,
      {
        hint: `look at it with: controller runs show ${open.run} --follow`,
      },
    );
  }
}

/** Where it is, or may be done. */
export const hostsOf = ({ job, host }: Pick<InstanceState, 'job' | 'host'>): readonly HostName[] =>
  job?.hosts ?? [host];

/** What happens to the site's own records when an apply begins: those of what moved are carried over. */
export const renamedUseChanges = ({ name, moved }: SiteDocument): readonly Change[] =>
  Object.entries(moved.uses).flatMap(([former, use]): readonly Change[] => [
    ['forgetCluster', name, former],
    ['renameJobs', name, former, use],
  ]);

/** A run that is there, or an error that says where to look. */
export function existing(database: Database, run: RunId): void {
  if (findRun(database, run) !== undefined) return;
  throw new ControllerError('no_run', `there is no run ${run}`, { hint: 'controller runs lists them' });
}
