import { z } from 'zod';
import { Ask } from './ask.ts';
import { Declared } from './declared.ts';
import { HostName, InstanceId, JobName, RunId, Sha256, UseName } from './ids.ts';
import { JsonObject } from './json.ts';
import { LockRequest } from './lock.ts';
import { Source } from './source.ts';

/** The operations that a role can implement as recipes, for a cluster or one of its members. */
export const RecipeName = z.enum([
  'move',
  'replace',
  'decommission',
  'upgrade',
  'backup',
  'restore',
  'drill',
  'runbook',
]);
export type RecipeName = z.infer<typeof RecipeName>;

/** Recipes that target a single member. */
export const SINGLE_MEMBER_RECIPES: readonly RecipeName[] = ['move', 'replace', 'decommission'];

/**
 * Operations that a role can declare unsupported: a recipe, or `successor`, which replaces a member with a differently
 * named host.
 */
export const UnsupportedOperation = z.enum([...RecipeName.options, 'successor']);
export type UnsupportedOperation = z.infer<typeof UnsupportedOperation>;

/** Extra arguments for a recipe, such as the backup to use: `from=etcd-20261121T140000Z.db`. */
export const Given = z.record(
  z.string().regex(/^[a-z][a-zA-Z0-9-]{0,62}$/, 'a recipe argument name may only contain letters, digits and "-"'),
  z.string().max(1024),
);
export type Given = z.infer<typeof Given>;

/** A request to run a recipe. */
export const RecipeRequest = z.strictObject({
  recipe: RecipeName,
  use: UseName,
  /** The target member, or null for the whole cluster. */
  host: HostName.nullable(),
  /** The replacement host. */
  to: HostName.nullable(),
  given: Given,
  /** A drill's throwaway hosts. Other recipes don't use this. */
  on: z.array(HostName).max(256).optional(),
  /** Identifies one execution across all the runs that resume it. Assigned by the controller. */
  ticket: RunId.nullable(),
  /** How far the resumed run got. Past the point of no return, preconditions that were met aren't checked again. */
  former: z.enum(['none', 'begun', 'passed']),
});
export type RecipeRequest = z.infer<typeof RecipeRequest>;

/** Returns the ID under which a recipe holds its locks: `USE.RECIPE@HOST`, or `USE.RECIPE@-` for a whole cluster. */
export const recipeHolder = ({ use, recipe, host }: Pick<RecipeRequest, 'use' | 'recipe' | 'host'>): InstanceId =>
  `${use}.${recipe}@${host ?? '-'}` as InstanceId;

/** A sentence that describes a step, without a full stop. */
const Title = z.string().min(1).max(300);
const common = { title: Title, source: Source } as const;
/** A step's timeout in milliseconds. The maximum is 30 days, as for commands. */
const limitMs = z
  .int()
  .min(1_000)
  .max(30 * 86_400_000);
/** Members that may run the step. The first connected one is used. */
const on = z.array(HostName).min(1).max(256);
/** Describes what becomes irreversible once this step starts. */
const noReturn = Title.nullable();

/** A step of a recipe, as declared by its role. */
export const StepDocument = z.discriminatedUnion('does', [
  /** A precondition. It is checked for the preview, and again while the locks are held. */
  z.strictObject({ does: z.literal('require'), name: JobName, ...common, on, ask: Ask, limitMs }),
  /** Runs commands on one member. */
  z.strictObject({
    does: z.literal('run'),
    name: JobName,
    ...common,
    on,
    run: z.array(Declared).min(1).max(64),
    done: Ask.nullable(),
    limitMs,
    noReturn,
    /** The name of a file that the host may upload to the controller, or download if an earlier step uploaded it. */
    keeps: z.string().max(200).nullable(),
    /** Blobs that the host may fetch from the controller. */
    fetches: z.array(Sha256).max(16),
    /** Runs at the same time as the previous step. */
    concurrent: z.boolean().optional(),
  }),
  /** Waits for an operator. */
  z.strictObject({ does: z.literal('confirm'), name: JobName, ...common, on }),
  /** Polls until a condition holds. */
  z.strictObject({ does: z.literal('wait'), name: JobName, ...common, on, ask: Ask, limitMs }),
  /** Applies the instances on these hosts in cluster order, with one-off parameters. */
  z.strictObject({
    does: z.literal('apply'),
    ...common,
    hosts: z.array(HostName).min(1).max(10_000),
    params: JsonObject,
    /** The member whose identity files these hosts take over. Missing in bundles from the first release. */
    becomes: HostName.nullable().default(null),
    noReturn,
  }),
  /** Removes an instance's resources from its host. Skipped if the host is offline. */
  z.strictObject({ does: z.literal('remove'), ...common, host: HostName, noReturn }),
]);
export type StepDocument = z.infer<typeof StepDocument>;
export type StepDocumentOf<D extends StepDocument['does']> = Extract<StepDocument, { does: D }>;

/** A recipe, evaluated for one execution. */
export const RecipeDocument = z.strictObject({
  steps: z.array(StepDocument).min(1).max(1_000),
  /** Steps that always run at the end, provided that any step has started. */
  finally: z.array(StepDocument).max(500),
  locks: z.array(LockRequest).max(8),
  /** Notes to show before the operator confirms. */
  notes: z.array(z.string().max(1_024)).max(32),
});
export type RecipeDocument = z.infer<typeof RecipeDocument>;

/** A recipe step as a node in a run, with everything that the scheduler needs. */
export const StepNode = z.strictObject({
  does: z.enum(['require', 'run', 'wait', 'apply', 'remove', 'confirm']),
  /** The 1-based position in the recipe. */
  number: z.int().min(1),
  title: Title,
  noReturn,
  /** True if the step runs even after earlier steps have failed. */
  always: z.boolean(),
  /** The lock holder: `USE.RECIPE@HOST`. */
  holder: InstanceId,
  limitMs: z.int(),
  /** The name under which the host may upload a file to the controller. */
  keeps: z.string().nullable(),
});
export type StepNode = z.infer<typeof StepNode>;
