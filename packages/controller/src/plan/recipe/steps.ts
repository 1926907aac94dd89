import {
  ALL_AT_ONCE,
  type Fault,
  type HostName,
  type InstanceId,
  instanceId,
  type JobNode,
  jobId,
  type RecipeDocument,
  type RecipeRequest,
  recipeHolder,
  type StepDocument,
  type StepDocumentOf,
  type StepNode,
} from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Packs } from '../../agents/packs/site-packs.ts';
import type { Services } from '../../contract/services.ts';
import { storeCatalog } from '../catalog/catalog.ts';
import type { Claims } from '../conflicts/conflicts.ts';
import type { Evaluator } from '../evaluator/evaluator.ts';
import type { Graph } from '../graph/graph.ts';
import { storeJob } from '../jobs/jobs.ts';
import { prepareInstance } from '../prepare.ts';
import type { Prepared, PreparedInstance, PreparedStep, PreparedUse, UseContext } from '../prepared.ts';
import { drillUse } from './drill.ts';

/** Shared context for preparing a recipe's steps. */
export interface RecipeContext {
  readonly services: Services;
  readonly evaluator: Evaluator;
  readonly site: Prepared['site'];
  readonly graph: Graph;
  readonly packs: Packs;
  readonly claims: Claims;
  readonly request: RecipeRequest;
  /** Its context lists all affected hosts as peers. */
  readonly use: PreparedUse;
  /** The context used to apply instances. Its peers are the final members. */
  readonly afterwards: UseContext;
  readonly document: RecipeDocument;
}

interface Place {
  readonly number: number;
  readonly after: readonly InstanceId[];
  readonly always: boolean;
}

/** Creates a node for each step, in sequence. `finally` steps run last, regardless of how the other steps ended. */
export async function prepareSteps(
  recipe: RecipeContext,
): Promise<{ readonly instances: readonly PreparedInstance[]; readonly notes: Prepared['notes'] }> {
  const { request, document, use } = recipe;
  const instances: PreparedInstance[] = [];
  const notes: Prepared['notes'][number][] = [];
  const { steps } = document;
  let after: readonly InstanceId[] = [];
  let beforeBatch = after;
  for (const [index, step] of [...steps, ...document.finally].entries()) {
    const always = index >= steps.length;
    if (index === steps.length) after = instances.map(({ instance }) => instance);
    if (step.does === 'remove' && request.recipe !== 'drill' && !recipe.services.hub.isLinked(step.host)) {
      notes.push({
        event: 'noted',
        about: instanceId(use.use, step.host),
        note: `${step.host} is offline, so nothing on it will be changed`,
      });
      continue;
    }
    const isConcurrent = step.does === 'run' && step.concurrent === true && index !== steps.length;
    if (!isConcurrent) beforeBatch = after;
    const made = await nodesOf(recipe, step, { number: index + 1, after: beforeBatch, always });
    instances.push(...made);
    const own = made.map(({ instance }) => instance);
    after = always || isConcurrent ? [...after, ...own] : own;
  }
  return { instances, notes };
}

async function nodesOf(recipe: RecipeContext, step: StepDocument, place: Place): Promise<readonly PreparedInstance[]> {
  switch (step.does) {
    case 'apply':
      return Promise.all(step.hosts.map((host) => applyNode(recipe, step, host, place)));
    case 'remove':
      return [await removeNode(recipe, step, place)];
    default:
      return [await jobNode(recipe, step, place)];
  }
}

function stepOf({ request }: RecipeContext, document: StepDocument, { number, always }: Place): PreparedStep {
  const node: StepNode = {
    does: document.does,
    number,
    title: document.title,
    noReturn: 'noReturn' in document ? document.noReturn : null,
    always,
    holder: recipeHolder(request),
    limitMs: 'limitMs' in document ? document.limitMs : 0,
    keeps: document.does === 'run' ? document.keeps : null,
  };
  return { node, document, request };
}

/** Orders the members of a later step after those of an earlier step. */
const globalPosition = ({ number }: Place, position: number): number => number * 1_000_000 + position;

async function applyNode(
  recipe: RecipeContext,
  document: StepDocumentOf<'apply'>,
  host: HostName,
  place: Place,
): Promise<PreparedInstance> {
  const { services, evaluator, use, site, graph, claims, packs } = recipe;
  const context = { ...recipe.afterwards, params: { ...recipe.afterwards.params, ...document.params } };
  const former = { gone: [], notes: [], names: new Map() };
  // A replaced member has lost its identity files.
  const throwaway = recipe.request.recipe === 'drill';
  const successorOf = document.becomes === null ? undefined : instanceId(use.use, document.becomes);
  const where = { site, graph, claims, former, packs };
  const scope = { ...where, restarts: [], like: null, observes: false, throwaway, successorOf };
  const made = await prepareInstance(
    { services, evaluatorOf: () => evaluator },
    evaluator,
    scope,
    { ...use, context },
    host,
  );
  if (made.catalog === null) {
    const why: Fault = made.why ?? { code: 'not_known', message: `cannot evaluate ${made.instance}` };
    throw new ControllerError(why.code, why.message, { hint: why.hint });
  }
  return {
    ...made,
    after: place.after,
    parts: stagesFirst(recipe) ? made.parts : made.parts.filter((part) => part !== 'stage'),
    position: globalPosition(place, made.position),
    locks: recipe.document.locks,
    step: stepOf(recipe, document, place),
  };
}

/**
 * Whether to stage every serving member before the first one is taken down. Other recipes stage as part of the apply
 * step, because joining members are not serving yet and the members of a later step cannot be waited for.
 */
const stagesFirst = ({ request, document }: RecipeContext): boolean =>
  request.recipe === 'upgrade' && document.steps.filter(({ does }) => does === 'apply').length === 1;

async function removeNode(
  recipe: RecipeContext,
  document: StepDocumentOf<'remove'>,
  place: Place,
): Promise<PreparedInstance> {
  const { services, use, request } = recipe;
  const { host } = document;
  const member = instanceId(use.use, host);
  // An instance can appear only once in a run, so a drill removes its resources under another name that inherits them.
  const drill = request.recipe === 'drill';
  const instance = drill ? instanceId(drillUse(use.use), host) : member;
  const formerly = drill ? [member] : [];
  return {
    ...NODE_DEFAULTS,
    instance,
    host,
    after: place.after,
    position: globalPosition(place, 0),
    ...(await storeCatalog(services, { host, instance, formerly }, [])),
    parts: [],
    context: null,
    gone: true,
    formerly,
    locks: recipe.document.locks,
    job: null,
    step: stepOf(recipe, document, place),
  };
}

/** Defaults for nodes that do not apply a member. */
const NODE_DEFAULTS = {
  outcome: null,
  why: null,
  position: 0,
  maxUnavailable: ALL_AT_ONCE,
  together: false,
  formed: true,
  frozen: null,
  formerly: [],
  becomes: null,
} as const;

async function jobNode(
  recipe: RecipeContext,
  document: Exclude<StepDocument, { does: 'apply' | 'remove' }>,
  place: Place,
): Promise<PreparedInstance> {
  const { services, use, request } = recipe;
  const [first] = document.on;
  const run = document.does === 'run' ? document.run : [];
  const done = document.does === 'run' ? document.done : 'ask' in document ? document.ask : null;
  const job: JobNode = {
    name: document.name,
    use: use.use,
    form: 'step',
    hosts: [...document.on],
    // A step without a done-probe runs once per execution of the recipe.
    key: done === null ? request.ticket : null,
    asks: done !== null,
    gives: false,
    source: document.source,
  };
  return {
    ...NODE_DEFAULTS,
    instance: jobId(use.use, document.name),
    host: first as HostName,
    after: place.after,
    ...(await storeJob(services, use.use, { job: document.name, run }, first as HostName)),
    parts: [],
    context: use.context,
    gone: false,
    locks: recipe.document.locks,
    job,
    step: stepOf(recipe, document, place),
  };
}
