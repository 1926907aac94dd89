import type { EvaluatorAnswer, EvaluatorCallOf, RecipeDocument, RecipeName, StepDocument } from '@rolecall/protocol';
import { BACKUPS_PARAM } from '@rolecall/protocol/backups/settings';
import { RECIPE_PARAM } from '../backups/cluster-backups.ts';
import { isDerived } from '../backups/declaration.ts';
import { chooseRecipe, type OwnRecipe } from '../backups/recipes/choose.ts';
import type { Operation } from '../backups/recipes/tools.ts';
import type { Host } from '../context.ts';
import { RoleError } from '../error.ts';
import { type Lock, lockRequestsOf } from '../job.ts';
import type { Recipe } from '../recipe.ts';
import { callWithOptions } from '../recipe-options.ts';
import type { BuiltSite } from '../site.ts';
import { isStep, type Step } from '../step.ts';
import { definitionOf, forCluster, run } from './context.ts';
import { judged } from './questions.ts';

type Call = EvaluatorCallOf<'recipe' | 'judgeStep'>;

/** Returns the recipe-specific context: the departing, joining and remaining hosts. */
function subjectOf({ wish: request, peers }: Call): object {
  const { host, to } = request;
  const found = (name: string): Host => {
    const peer = peers.find((member) => member.name === name);
    if (peer === undefined) throw new RoleError('unknown_host', `${name} is not a member of ${request.use}`);
    return peer as Host;
  };
  if (host === null) return { members: [...peers] };
  const staying = peers.filter(({ name }) => name !== host && name !== to);
  if (request.recipe === 'decommission') return { leaving: found(host), staying };
  const joining = found(to ?? host);
  // Roles written for 0.2.0 read `coming`.
  return { leaving: found(host), staying, joining, coming: joining };
}

/** A placeholder until the controller has assigned a ticket. */
const NO_TICKET = '00000000-000000-00000';

function evaluate(site: BuiltSite, call: Call): Recipe {
  const { recipe, use, given, former, ticket } = call.wish;
  const definition = definitionOf(site, use);
  const context = { ...forCluster(call), given, begun: former !== 'none', ...subjectOf(call) };
  const own: OwnRecipe = (changes) =>
    callWithOptions(
      call.wish,
      definition.recipeOptions,
      { ...context, ...changes },
      (checked) => run(definition.recipes?.[recipe], checked, `recipes.${recipe}`) as Recipe,
    );
  if (definition.backup === undefined || !['backup', 'restore', 'drill', 'upgrade'].includes(recipe)) return own();
  return chooseRecipe({ ...context, recipe, definition, ticket: ticket ?? NO_TICKET } as unknown as Operation, own);
}

/** Evaluates and validates the recipe for one call. */
function recipeOf(site: BuiltSite, call: Call): Recipe {
  const { recipe: name } = call.wish;
  const result = evaluate(site, call);
  const all: readonly unknown[] = [...(result?.steps ?? []), ...(result?.finally ?? [])];
  if (all.length === 0 || !all.every(isStep)) {
    throw new RoleError('bad_role', `\`recipes.${name}\` must return { steps }, with steps such as step.run()`);
  }
  checkNames(result.steps.concat(result.finally ?? []));
  const misplaced = [...(name === 'runbook' ? [] : result.steps), ...(result.finally ?? [])].find(
    ({ does }) => does === 'confirm',
  );
  if (misplaced !== undefined)
    throw new RoleError('bad_role', "step.confirm() is only allowed in a runbook's `steps`", { at: misplaced.source });
  if (name === 'drill') checkFinalVerification(result.steps);
  return result;
}

/** Step names must be unique, and each host may be applied or removed only once. */
function checkNames(all: readonly Step[]): void {
  const seen = new Set<string>();
  for (const step of all) {
    for (const name of namesOf(step)) {
      if (seen.has(name)) throw new RoleError('bad_role', `a recipe has two steps for ${name}`, { at: step.source });
      seen.add(name);
    }
  }
}

/** A drill must end by verifying the restored data, or it proves nothing about the backup. */
function checkFinalVerification(steps: readonly Step[]): void {
  if (steps.at(-1)?.does === 'run') return;
  throw new RoleError('bad_role', '`recipes.drill` must end with a step.run() that verifies the restored data');
}

function namesOf(step: Step): readonly string[] {
  switch (step.does) {
    case 'apply':
      return step.hosts.map(({ name }) => `the instance on ${name}`);
    case 'remove':
      return [`the instance on ${step.host.name}`];
    default:
      return [step.name];
  }
}

/** Prefixes a step name with its recipe, so that two recipes of a role can use the same step name. */
const qualifiedName = (recipe: RecipeName, name: string) => `${recipe}-${name}` as never;

function asDocument({ wish: { recipe }, peers }: Call, step: Step): StepDocument {
  const { title, source } = step;
  switch (step.does) {
    case 'apply':
      return { ...step, hosts: namesIn(step.hosts), becomes: step.becomes?.name ?? null } as StepDocument;
    case 'remove':
      return { ...step, host: step.host.name } as StepDocument;
    case 'run': {
      const run = step.run.map(({ kind, key, params, source: at }) => ({ kind, key, params, source: at }));
      return {
        ...step,
        name: qualifiedName(recipe, step.name),
        on: namesIn(step.on),
        run,
        done: step.done?.ask ?? null,
      } as never;
    }
    case 'confirm':
      // It runs nothing, but every node of a run belongs to a host.
      return { ...step, name: qualifiedName(recipe, step.name), on: peers.slice(0, 256).map(({ name }) => name) };
    case 'require':
    case 'wait':
      return {
        does: step.does,
        name: qualifiedName(recipe, step.name),
        title,
        source,
        on: namesIn(step.on),
        ask: step.ask.ask,
        limitMs: step.limitMs,
      };
  }
}

const namesIn = (hosts: readonly Host[]) => hosts.map(({ name }) => name) as never;

const DEFAULT_LOCKS: Readonly<Record<RecipeName, readonly Lock[]>> = {
  move: ['topology'],
  replace: ['topology'],
  decommission: ['topology'],
  upgrade: ['topology'],
  backup: ['maintenance'],
  restore: ['topology'],
  drill: ['topology'],
  runbook: ['maintenance'],
};

function documentOf(call: Call, result: Recipe): RecipeDocument {
  const { recipe: name, use } = call.wish;
  return {
    steps: result.steps.map((step) => asDocument(call, step)),
    finally: (result.finally ?? []).map((step) => asDocument(call, step)),
    locks: lockRequestsOf({ locks: result.locks ?? DEFAULT_LOCKS[name] }, use),
    notes: [...(result.notes ?? [])],
  };
}

const questionOf = (step: Step) => (step.does === 'run' ? step.done : 'ask' in step ? step.ask : null);

export function recipe(site: BuiltSite, call: EvaluatorCallOf<'recipe'>): RecipeDocument {
  const document = documentOf(call, recipeOf(site, call));
  const hasBackups = Boolean(call.params[BACKUPS_PARAM]) || isDerived(definitionOf(site, call.use));
  const named = (step: StepDocument): StepDocument =>
    hasBackups && step.does === 'apply'
      ? { ...step, params: { ...step.params, [RECIPE_PARAM]: call.wish.recipe } }
      : step;
  return {
    ...document,
    steps: document.steps.map(named),
    finally: document.finally.map(named),
  };
}

export function judgeStep(site: BuiltSite, call: EvaluatorCallOf<'judgeStep'>): EvaluatorAnswer<'judgeStep'> {
  const { steps, finally: last = [] } = recipeOf(site, call);
  const { recipe: name } = call.wish;
  const found = [...steps, ...last].find((step) => 'name' in step && qualifiedName(name, step.name) === call.step);
  const question = found === undefined ? null : questionOf(found);
  return question === null ? { holds: false, why: 'it has no `done` probe' } : judged(question, call.answer);
}
