import type { Input, PreflightFinding, RecipeWish, RunId, SiteDocument } from '@rolecall/protocol';
import type { Audit } from '../../audit/audit.ts';
import type { ControllerError } from '../../error.ts';
import { withLimitsOf } from '../../plan/confined.ts';
import { chosenIn, type Part, type PlanDeps, type Prepared, titleOfWish } from '../../plan/index.ts';
import {
  bringsRepository,
  lookAtComing,
  oneByOne,
  refusalOf,
  runPreflight,
  sentenceOf,
} from '../../preflight/index.ts';
import { wishOf } from '../state/intent.ts';
import type { RunLog } from '../state/run-log.ts';
import type { RunState } from '../state/state.ts';

/** A host that is not there is in the plan with its word; it is not said twice. */
const IN_THE_PLAN = ['not_enrolled', 'away'];

/** A run over some hosts or uses is not stopped by what is wrong with others. */
function concerns(
  { services }: PlanDeps,
  site: SiteDocument,
  { limit, ...part }: Part & { readonly limit: string | null },
): (finding: PreflightFinding) => boolean {
  const isChosen = chosenIn(site, part);
  const limited = limit === null ? undefined : new Set(services.selectHosts(limit, site));
  return ({ host, use }) =>
    (host === null || limited === undefined || limited.has(host)) && (use === null || isChosen(use));
}

/** The first stage of a plan: what is stored must fit. Only a host whose clock was not kept is asked how that is now. @throws ControllerError with what does not */
export async function refuseUnfit(
  planning: PlanDeps,
  { intent, bundle, skips = [], ...about }: Pick<Input<'runs.start'>, 'intent' | 'bundle' | 'limit' | 'skips'> & Part,
): Promise<void> {
  if (intent.is !== 'converge') return;
  const { site, findings } = await runPreflight(planning, planning.evaluatorOf(bundle), 'stored');
  const refusal = refusalOf(findings.filter(concerns(planning, site, about)), skips);
  if (refusal !== undefined) throw refusal;
}

/** What was refused before a recipe began is not refused in its middle: one that goes on does so with the host that it began with. */
const findingsFor = async (planning: PlanDeps, prepared: Prepared, wish: RecipeWish) =>
  wish.former === 'none' ? lookAtComing(planning, prepared, wish) : [];

/**
 * The preview of a recipe: the hosts that it brings in must fit, as hosts of a site must. They and those that stay are asked. Answers what is only to be
 * said, as notes of the plan.
 * @throws ControllerError with what does not fit
 */
export async function refuseUnfitComing(
  planning: PlanDeps,
  prepared: Prepared,
  { intent, skips = [] }: Pick<Input<'runs.start'>, 'intent' | 'skips'>,
): Promise<Prepared['notes']> {
  if (intent.is !== 'recipe') return [];
  const wish = wishOf(intent);
  const findings = await findingsFor(planning, prepared, wish);
  const refusal = refusalOf(findings, skips, oneByOne);
  if (refusal !== undefined) throw refusal;
  return findings.map((one) => ({ event: 'noted', about: one.host ?? wish.use, note: sentenceOf(one) }));
}

/** The first stage of an apply: hosts are asked as well, and what they answer stands in the run. What is wrong stops it before anything is touched. */
export async function livePreflight(
  planning: PlanDeps,
  log: RunLog,
  prepared: Prepared,
): Promise<ControllerError | undefined> {
  const { created } = log.state;
  if (created?.intent.is === 'recipe') return lookAtRecipe(planning, log, prepared, wishOf(created.intent));
  if (created === null) return undefined;
  const findings: PreflightFinding[] = [];
  if (created.intent.is === 'converge') findings.push(...(await liveFindings(planning, prepared, created)));
  for (const part of prepared.restores ?? []) {
    findings.push(...(await liveFindings(withLimitsOf(planning, part.version), prepared, part)));
  }
  if (findings.length > 0) log.append({ event: 'preflight', findings });
  return refusalOf(findings, created.skips ?? []);
}

async function liveFindings(
  planning: PlanDeps,
  prepared: Prepared,
  part: Pick<Input<'runs.start'>, 'bundle' | 'limit'> & Part,
): Promise<readonly PreflightFinding[]> {
  const found = await runPreflight(planning, planning.evaluatorOf(part.bundle), 'live');
  const concerned = concerns(planning, found.site, part);
  // A rollback's own catalogs are empty.
  const instances = prepared.restores
    ? prepared.instances.map((node) => ({ ...node, catalog: node.becomes }))
    : prepared.instances;
  const isBrought = ({ code, host }: PreflightFinding): boolean =>
    code === 'package_old' && host !== null && bringsRepository(planning.services.blobs, instances, host);
  return found.findings.filter((one) => !IN_THE_PLAN.includes(one.code) && concerned(one) && !isBrought(one));
}

async function lookAtRecipe(
  planning: PlanDeps,
  log: RunLog,
  prepared: Prepared,
  wish: RecipeWish,
): Promise<ControllerError | undefined> {
  const findings = await findingsFor(planning, prepared, wish);
  if (findings.length > 0) log.append({ event: 'preflight', findings: [...findings] });
  return refusalOf(findings, log.state.created?.skips ?? [], oneByOne);
}

function auditedAs(created: RunState['created']): { readonly verb: string; readonly what: string } {
  if (created?.intent.is === 'patch') return { verb: 'patch', what: created.limit ?? 'all hosts' };
  if (created?.intent.is !== 'recipe') return { verb: 'apply', what: created?.site ?? '' };
  return { verb: created.intent.recipe, what: `${created.site}: ${titleOfWish(created.intent)}` };
}

/** Records who made a plan, because it runs guards and questions on hosts. */
export function auditPlan(
  audit: Pick<Audit, 'record'>,
  created: RunState['created'],
  run: RunId,
  operator: string,
): void {
  const { verb, what } = auditedAs(created);
  audit.record({ operator, verb: 'plan', subject: `${verb === 'apply' ? '' : `${verb} `}${what} (run ${run})` });
}

/** Who began an apply, and in spite of which checks. */
export function auditApply(audit: Pick<Audit, 'record'>, { created }: RunState, run: RunId, operator: string): void {
  const { verb, what } = auditedAs(created);
  audit.record({ operator, verb, subject: `${what} (run ${run})` });
  if (created?.allowDowntime) audit.record({ operator, verb: 'downtime.allow', subject: `${what} (run ${run})` });
  const skips = created?.skips ?? [];
  if (skips.length > 0) audit.record({ operator, verb: 'preflight.skip', subject: `${skips.join(', ')} (run ${run})` });
}
