import { z } from 'zod';
import type { UseBackupsInput } from './backups/input.ts';
import type { ClusterInput, Definition, ErasedDefinition } from './definition.ts';
import { RoleError } from './error.ts';
import type { Job } from './job.ts';
import { clusterOutput, hostOutput, hostOutputs, jobOutput, type LaterParams, type Ref } from './later.ts';
import type { NeedsInput } from './needs.ts';
import { placeOf } from './place.ts';
import { plainAt } from './plain.ts';
import type { RolloutInput } from './rollout.ts';
import { type KnownRole, register, type Where } from './use.ts';

/** A job of a use. Pass it to `after` to depend on this job only, or read its outputs. */
export interface UsedJob<Output> {
  readonly name: string;
  /** Available once the job has succeeded. */
  readonly outputs: Ref<Output>;
}

type UsedJobs<Jobs extends readonly Job[]> = {
  readonly [J in Jobs[number] as J['name']]: UsedJob<J extends Job<string, infer Output> ? Output : never>;
};

/** The result of `role.on(…)`: a handle to the use and its outputs. */
export interface Used<Output, ClusterOutput, Jobs extends readonly Job[] = readonly []> {
  readonly name: string;
  /** The host selector, for applying another role to the same hosts. */
  readonly members: Where;
  /** The outputs of all hosts, sorted by host name. Passing them as a parameter creates a dependency. */
  readonly outputs: Ref<readonly Output[]>;
  /** The output of the only host, for a use with exactly one. */
  readonly output: Ref<Output>;
  /** The output of the cluster as a whole. */
  readonly cluster: Ref<ClusterOutput>;
  /** The use's jobs, by name. */
  readonly jobs: UsedJobs<Jobs>;
}

/** Options for one use of a role: the third argument of `role.on(…)`. */
export interface UseOptions {
  /** Name of this use. Required if a site uses a role twice. Defaults to the role's name. */
  readonly as?: string;
  /** Explicit dependencies that no output implies: whole uses, including their jobs, or single jobs. */
  readonly after?: readonly { readonly name: string; readonly outputs: unknown }[];
  /** Tags that select this use in `controller apply --tags`, in addition to its own name and its role's name. */
  readonly tags?: readonly string[];
  /** Canaries, batches and soak for this use. Overrides the `rollout` of the role and the site, setting by setting. */
  readonly rollout?: RolloutInput;
  /** Overrides the site's `backups`, setting by setting. False declares that this use needs no backups. */
  readonly backups?: UseBackupsInput | false;
  /**
   * Lets the run continue without a host that fails here, as Ansible does. The run stops once more than `failures` hosts
   * have failed in the uses with the same `group`. The hosts in `except` block dependents as usual.
   */
  readonly tolerate?: { readonly group: string; readonly failures: number; readonly except?: readonly string[] };
  /** Plans this use during the apply, so that its `observe` sees what its dependencies have done. */
  readonly plansLate?: boolean;
}

type Rest<Input> =
  Record<string, never> extends Input
    ? [params?: LaterParams<Input>, options?: UseOptions]
    : [params: LaterParams<Input>, options?: UseOptions];

/** A named, typed set of resources that a site applies to hosts. */
export interface Role<Input, Output, ClusterOutput, Jobs extends readonly Job[] = readonly []> {
  readonly name: string;
  /** Applies the role to one or more hosts, selected by name or label. Must be called inside a site's `use`. */
  on(where: Where | string, ...rest: Rest<Input>): Used<Output, ClusterOutput, Jobs>;
}

function requireOutputs(definition: ErasedDefinition, part: 'outputs' | 'clusterOutputs'): void {
  if (definition[part] === undefined) {
    throw new RoleError(
      'bad_site',
      `the role ${definition.name} has no ${part === 'outputs' ? 'outputs' : 'cluster value'}`,
    );
  }
}

/** Job names are not known until the role is evaluated, so any name is accepted here and checked later. */
function usedJobs({ definition }: KnownRole, use: string): UsedJobs<readonly []> {
  if (definition.jobs === undefined) throw new RoleError('bad_site', `the role ${definition.name} has no jobs`);
  const get = (_: object, job: string | symbol): unknown =>
    typeof job === 'symbol'
      ? undefined
      : Object.freeze({
          name: `${use}.${job}`,
          get outputs() {
            return jobOutput<unknown>(use as never, job as never);
          },
        });
  return new Proxy(Object.freeze({}), { get });
}

function createUse(known: KnownRole, name: string, members: Where): Used<unknown, unknown> {
  return Object.freeze({
    name,
    members,
    get outputs() {
      requireOutputs(known.definition, 'outputs');
      return hostOutputs<readonly unknown[]>(name as never);
    },
    get output() {
      requireOutputs(known.definition, 'outputs');
      if (Array.isArray(members) && members.length !== 1) {
        throw new RoleError(
          'bad_site',
          `${name} runs on ${members.length} hosts: use \`outputs\`, which has one value per host`,
        );
      }
      return hostOutput(name as never);
    },
    get cluster() {
      requireOutputs(known.definition, 'clusterOutputs');
      return clusterOutput<unknown>(name as never);
    },
    get jobs() {
      return usedJobs(known, name);
    },
  });
}

/**
 * Defines a role. The context of each function is typed from `params` and from the return types of the functions before
 * it.
 *
 * @example
 *   export const motd = defineRole({
 *     name: 'motd',
 *     params: z.object({ text: z.string() }),
 *     resources: ({ params }) => [file('/etc/motd', { content: params.text })],
 *   });
 */
export function defineRole<
  Params extends z.ZodObject = z.ZodObject<Record<never, never>>,
  Observed extends Record<string, unknown> = Record<never, never>,
  Decision extends object = Record<never, never>,
  Output = never,
  ClusterOutput = never,
  const Jobs extends readonly Job[] = readonly [],
>(
  definition: Definition<Params, Observed, Decision, Output, ClusterOutput, Jobs>,
): Role<z.input<Params>, Output, ClusterOutput, Jobs> {
  const erased = { params: z.object({}), ...definition } as unknown as ErasedDefinition;
  const known: KnownRole = { definition: erased, source: placeOf(defineRole) };
  return createRole(known) as unknown as Role<z.input<Params>, Output, ClusterOutput, Jobs>;
}

/** A role that only declares host requirements and connectivity. It manages nothing, and every plan notes that. */
export interface PlaceholderInput {
  readonly name: string;
  readonly needs?: NeedsInput;
  readonly cluster?: ClusterInput;
}

/**
 * Declares a placeholder role for a service that is not managed yet. Preflight checks its hosts, and apply leaves them
 * untouched.
 */
export function placeholderRole({ name, needs, cluster }: PlaceholderInput): Role<Record<string, never>, never, never> {
  const definition: ErasedDefinition = {
    name,
    params: z.strictObject({}),
    ...(needs === undefined ? {} : { needs }),
    ...(cluster === undefined ? {} : { cluster }),
    declaredOnly: true,
    resources: () => [],
  };
  return createRole({ definition, source: placeOf(placeholderRole) }) as unknown as Role<
    Record<string, never>,
    never,
    never
  >;
}

/** Maps each role object to its definition. */
const definitions = new WeakMap<object, KnownRole>();

/** Returns the role that `instead` selects for these parameters, or the role itself. */
function resolveInstead(known: KnownRole, params: object): KnownRole {
  const instead = known.definition.instead?.(params as Readonly<Record<string, unknown>>);
  if (instead === undefined) return known;
  const other = definitions.get(instead);
  if (other !== undefined) return other;
  throw new RoleError('bad_role', '`instead` must return a role or undefined', { at: known.source });
}

export function createRole(known: KnownRole): Role<object, unknown, unknown> {
  const { name: role } = known.definition;
  const on = (hosts: Where | string, params: object = {}, options: UseOptions = {}): Used<unknown, unknown> => {
    const where = typeof hosts === 'string' ? [hosts] : hosts;
    const source = placeOf(on);
    const name = options.as ?? role;
    const after = (options.after ?? []).map((use) => use.name);
    const effective = resolveInstead(known, params);
    const { tags, rollout, backups, tolerate, plansLate } = options;
    register(effective, {
      name,
      role: effective.definition.name,
      where,
      params: plainAt(params, source),
      after,
      tags,
      rollout,
      backups,
      tolerate,
      plansLate,
      source,
    });
    return createUse(effective, name, where);
  };
  const roleObject = Object.freeze({ name: role, on });
  definitions.set(roleObject, known);
  return roleObject;
}
