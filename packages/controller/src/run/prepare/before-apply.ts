import type { Input, PreflightFinding, RecipeRequest, SiteDocument } from '@rolecall/protocol';
import type { ControllerError } from '@rolecall/protocol/controller-error';
import { formatDiagnostic } from '@rolecall/protocol/diagnostic';
import { filterAsync } from '../../async-arrays.ts';
import type { Part, PlanDeps, Prepared } from '../../plan/index.ts';
import { warned } from '../../plan/notes.ts';
import {
  addsRepository,
  inlineFixesHint,
  preflightJoiningHosts,
  refusalOf,
  runPreflight,
  sentenceOf,
} from '../../plan/preflight/index.ts';
import { withLimitsOf } from '../../plan/scope/confined.ts';
import { recipeRequestOf } from '../state/intent.ts';
import type { RunLog } from '../state/run-log.ts';

/** The plan already reports missing hosts, so these findings are not repeated. */
const REPORTED_BY_PLAN = ['not_enrolled', 'away'];

/** Returns a filter for the findings that affect a run. Problems with hosts outside `--limit` do not block it. */
async function concerns(
  { services }: PlanDeps,
  site: SiteDocument,
  { limit }: { readonly limit: string | null },
): Promise<(finding: PreflightFinding) => boolean> {
  const limited = limit === null ? undefined : new Set(await services.selectHosts(limit, site));
  return ({ host }) => host === null || limited === undefined || limited.has(host);
}

/**
 * Runs preflight on stored facts before planning. Only hosts with an unsynchronised clock are queried.
 * @throws ControllerError if a check fails
 */
export async function checkStoredPreflight(
  planning: PlanDeps,
  { intent, bundle, skips = [], ...about }: Pick<Input<'runs.start'>, 'intent' | 'bundle' | 'limit' | 'skips'> & Part,
): Promise<void> {
  if (intent.is !== 'converge') return;
  const { site, findings } = await runPreflight(planning, planning.evaluatorOf(bundle), 'stored', about);
  const refusal = refusalOf(findings.filter(await concerns(planning, site, about)), skips);
  if (refusal !== undefined) throw refusal;
}

/** A resumed recipe skips preflight, because it must continue with the host that it started with. */
const findingsFor = async (planning: PlanDeps, prepared: Prepared, request: RecipeRequest) =>
  request.former === 'none' ? preflightJoiningHosts(planning, prepared, request) : [];

/**
 * Runs preflight on the hosts that a recipe adds, querying them and the remaining members. Returns the non-blocking
 * findings as plan notes.
 * @throws ControllerError if a check fails
 */
export async function checkJoiningHosts(
  planning: PlanDeps,
  prepared: Prepared,
  { intent, skips = [] }: Pick<Input<'runs.start'>, 'intent' | 'skips'>,
): Promise<Prepared['notes']> {
  if (intent.is !== 'recipe') return [];
  const request = recipeRequestOf(intent);
  const findings = await findingsFor(planning, prepared, request);
  const refusal = refusalOf(findings, skips, inlineFixesHint);
  if (refusal !== undefined) throw refusal;
  return findings.map((finding) =>
    warned(
      finding.host ?? request.use,
      formatDiagnostic({ code: finding.code, message: sentenceOf(finding), hint: finding.todo }),
    ),
  );
}

/**
 * Runs preflight with live queries at the start of an apply, and records the findings in the run. Returns an error if
 * the apply must not proceed.
 */
export async function livePreflight(
  planning: PlanDeps,
  log: RunLog,
  prepared: Prepared,
): Promise<ControllerError | undefined> {
  const { created } = log.state;
  if (created?.intent.is === 'recipe') return recipePreflight(planning, log, prepared, recipeRequestOf(created.intent));
  if (created === null) return undefined;
  const findings: PreflightFinding[] = [];
  if (created.intent.is === 'converge') findings.push(...(await liveFindings(planning, prepared, created)));
  for (const part of prepared.restores ?? []) {
    findings.push(...(await liveFindings(withLimitsOf(planning, part.version), prepared, part)));
  }
  if (findings.length > 0) await log.append({ event: 'preflight', findings });
  return refusalOf(findings, created.skips ?? []);
}

async function liveFindings(
  planning: PlanDeps,
  prepared: Prepared,
  part: Pick<Input<'runs.start'>, 'bundle' | 'limit'> & Part,
): Promise<readonly PreflightFinding[]> {
  const found = await runPreflight(planning, planning.evaluatorOf(part.bundle), 'live', part);
  const concerned = await concerns(planning, found.site, part);
  // A rollback's own catalogs are empty.
  const instances = prepared.restores
    ? prepared.instances.map((node) => ({ ...node, catalog: node.becomes }))
    : prepared.instances;
  const isFixedByApply = async ({ code, host }: PreflightFinding): Promise<boolean> =>
    code === 'package_old' && host !== null && (await addsRepository(planning.services.blobs, instances, host));
  return filterAsync(
    found.findings,
    async (finding) =>
      !REPORTED_BY_PLAN.includes(finding.code) && concerned(finding) && !(await isFixedByApply(finding)),
  );
}

async function recipePreflight(
  planning: PlanDeps,
  log: RunLog,
  prepared: Prepared,
  request: RecipeRequest,
): Promise<ControllerError | undefined> {
  const findings = await findingsFor(planning, prepared, request);
  if (findings.length > 0) await log.append({ event: 'preflight', findings: [...findings] });
  return refusalOf(findings, log.state.created?.skips ?? [], inlineFixesHint);
}
