import { isDeepStrictEqual } from 'node:util';
import {
  type Given,
  type HostName,
  type InstanceId,
  jobId,
  type RecipeDocument,
  type RecipeRequest,
  type StepDocumentOf,
} from '@rolecall/protocol';

/** An earlier run of the restore that is being resumed. */
export interface RestoreAttempt {
  readonly given: Given;
  /** Its hosts, unless they have been revoked or enrolled again since. */
  readonly hosts: ReadonlySet<HostName>;
  /** Its requirements, and whether each one was met. */
  readonly requirements: ReadonlyMap<InstanceId, boolean>;
}

type Requirement = StepDocumentOf<'require'>;
type Evaluate = (given: Given) => Promise<RecipeDocument>;

/** Returns the attempt that vouches for a requirement, or undefined if the requirement was tried and never met. */
function attemptThatMet(attempts: readonly RestoreAttempt[], id: InstanceId): RestoreAttempt | undefined {
  const tried = attempts.filter(({ requirements }) => requirements.has(id));
  return tried.length === 0 ? attempts[0] : tried.findLast(({ requirements }) => requirements.get(id));
}

/** Whether an earlier attempt has met this requirement, on the same host and for the same backup. */
async function isMet(
  requirement: Requirement,
  { use, given }: RecipeRequest,
  attempts: readonly RestoreAttempt[],
  evaluate: Evaluate,
): Promise<boolean> {
  const attempt = attemptThatMet(attempts, jobId(use, requirement.name));
  if (attempt === undefined || !requirement.on.some((host) => attempt.hosts.has(host))) return false;
  if (isDeepStrictEqual(attempt.given, given)) return true;
  // Evaluating the earlier options now separates their effect from that of the half-restored cluster.
  const earlier = await evaluate(attempt.given).catch(() => undefined);
  return earlier?.steps.some((step) => isDeepStrictEqual(step, requirement)) ?? false;
}

/**
 * Past its point of no return, a recipe has broken requirements such as "the host has no data", so this removes them.
 * A restore keeps the requirements for a new host or another backup. Other recipes have no `attempts`.
 */
export async function withoutMetRequirements(
  document: RecipeDocument,
  request: RecipeRequest,
  attempts: readonly RestoreAttempt[],
  evaluate: Evaluate,
): Promise<RecipeDocument> {
  if (request.former !== 'passed') return document;
  const steps = [];
  for (const step of document.steps) {
    const isSkipped =
      step.does === 'require' && (attempts.length === 0 || (await isMet(step, request, attempts, evaluate)));
    if (!isSkipped) steps.push(step);
  }
  return { ...document, steps };
}
