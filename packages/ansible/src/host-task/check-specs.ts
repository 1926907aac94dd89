import { secretsIn } from '@rolecall/protocol/secret-marker';
import type { Dict } from '../jinja/values.ts';
import type { CheckSpec, TaskSpec } from './spec.ts';

interface Candidate {
  readonly spec: TaskSpec;
  readonly sets: readonly string[];
  readonly mayCheck: boolean;
}

export const hasSecrets = (spec: TaskSpec): boolean => spec.noLog || secretsIn(JSON.stringify(spec)).length > 0;

const pathsOf = ({ calls }: TaskSpec): readonly unknown[] =>
  calls.flatMap(({ args }) => (args as Dict).dest ?? (args as Dict).path ?? []);

/** Returns the variables that a task reads from earlier tasks. */
export function needsOf({ calls, loop, register, flags }: TaskSpec): readonly string[] {
  // `failed_when` reads the task's own result, but anywhere else that name means an earlier one.
  const inputs = JSON.stringify([loop?.over, calls.map(({ facts: _, ...call }) => call)]);
  const own = [loop?.variable, loop?.index, inputs.match(/\w+/g)?.includes(register ?? '') ? undefined : register];
  const read = calls.flatMap(({ facts }) => facts).filter((name) => !own.includes(name));
  return [...new Set([...read, ...Object.keys(flags).filter((flag) => flags[flag])])];
}

/** Decides which of a play's host tasks a plan can check. All their inputs must come from checked tasks. */
export function checkSpecs(tasks: readonly Candidate[]): readonly (CheckSpec | undefined)[] {
  const [known, sensitive] = [new Set<string>(), new Set<string>()];
  const secretPaths = new Set(tasks.flatMap(({ spec }) => (hasSecrets(spec) ? pathsOf(spec) : [])));
  return tasks.map(({ spec, sets, mayCheck }) => {
    const needs = needsOf(spec);
    const isChecked = mayCheck && needs.every((name) => known.has(name));
    // The agent hides secrets, but not the values that are derived from them.
    const isSensitive =
      hasSecrets(spec) ||
      pathsOf(spec).some((path) => secretPaths.has(path)) ||
      needs.some((name) => sensitive.has(name));
    for (const name of sets) {
      known[isChecked ? 'add' : 'delete'](name);
      if (isSensitive) sensitive.add(name);
    }
    return isChecked ? { needs, sets, showsDiff: !isSensitive } : undefined;
  });
}
