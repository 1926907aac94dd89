import { z } from 'zod';
import type { NetworkedHost } from './context.ts';
import type { Lock } from './job.ts';
import { parametersOf } from './parameters.ts';
import { placeOf } from './place.ts';
import type { Recipe, RecipeContext } from './recipe.ts';
import { createRole, type Role } from './role.ts';
import { checkOutputs, checkParameter } from './runbook-checks.ts';
import type { Step } from './step.ts';

/** The argument of a runbook's `steps` and `finally`. */
export interface RunbookContext<Parameters, Params> {
  /** The operator's values. */
  readonly parameters: Parameters;
  /** The site's values. */
  readonly params: Params;
  /** The hosts that the site assigns the runbook to, sorted by name. */
  readonly hosts: readonly NetworkedHost[];
}

type Steps<Parameters, Params> = (
  context: RunbookContext<z.output<Parameters>, z.output<Params>>,
) => readonly (Step | readonly Step[])[];
type Empty = z.ZodObject<Record<never, never>>;

/** Definition of a runbook. */
export interface RunbookInput<Parameters extends z.ZodObject, Params extends z.ZodObject> {
  readonly name: string;
  /** Schema of the values that an operator sets with `--set`. They are recorded with the run. */
  readonly parameters?: Parameters;
  /**
   * Parameters that may contain any text. Never put them into a script. All others are limited to letters, digits and
   * `_@%+=:,./-`, and cannot start with `-`.
   */
  readonly freeText?: readonly (keyof z.output<Parameters>)[];
  /** Schema of the values that the site passes, such as secrets and the outputs of roles. */
  readonly params?: Params;
  /** Steps that run in order, stopping at the first failure. */
  readonly steps: Steps<Parameters, Params>;
  /** Steps that run at the end, even after a failure or a cancellation, provided that any command has started. */
  readonly finally?: Steps<Parameters, Params>;
  /** Locks to hold from the first step to the last. */
  readonly locks?: readonly Lock[];
}

/**
 * Defines a procedure for `controller runbook NAME`. A site assigns it to hosts like a role, with `.on(hosts)`. Applying
 * the site publishes the runbook, and does not run it.
 *
 * @example
 *   const flush = defineRunbook({
 *     name: 'flush',
 *     parameters: z.object({ cache: z.enum(['pages', 'sessions']) }),
 *     steps: ({ hosts, parameters }) => [
 *       step.each('flush', 'flush the cache', { on: hosts, run: () => [act.command(['shop-flush', parameters.cache])] }),
 *     ],
 *   });
 */
export function defineRunbook<Parameters extends z.ZodObject = Empty, Params extends z.ZodObject = Empty>(
  input: RunbookInput<Parameters, Params>,
): Role<z.input<Params>, never, never> {
  const source = placeOf(defineRunbook);
  const runbook = ({ given, params, peers }: RecipeContext<z.output<Params>, object, NetworkedHost>): Recipe => {
    const parameters = parametersOf(input.parameters, given, source, 'runbook') as z.output<Parameters>;
    for (const name of Object.keys(given))
      checkParameter(name, parameters[name], input.freeText?.includes(name) === true, source);
    const context = { parameters, params, hosts: peers };
    const steps = input.steps(context).flat();
    const last = input.finally?.(context).flat() ?? [];
    checkOutputs([...steps, ...last]);
    return { steps, finally: last, ...(input.locks && { locks: input.locks }) };
  };
  const definition = {
    name: input.name,
    params: input.params ?? z.object({}),
    resources: () => [],
    recipes: { runbook },
    runbookParameters: input.parameters,
  };
  return createRole({ definition, source }) as unknown as Role<z.input<Params>, never, never>;
}
