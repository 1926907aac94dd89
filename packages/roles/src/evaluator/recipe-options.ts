import type { Given, RecipeRequest } from '@rolecall/protocol';
import { RoleError } from '../error.ts';

/** Roles do not declare their options, but recipes are pure, so evaluating one again shows which options matter. */
export interface RecipeTrial {
  /** Evaluates the recipe, and returns a text that differs whenever its steps do. */
  render(given: Given, begun: boolean): string;
  /** The code of the recipe and of its steps' callbacks, for reads that planning does not reach. */
  readonly code: string;
}

/** The further files of a backup, which `--from` adds. */
const PART = /^part-\d+$/;
const NONSENSE = 'no-such-option';

/** Returns the names that a recipe looked up, and its result. That is undefined if the recipe rejected the options. */
function attempt({ render }: RecipeTrial, given: Given, begun: boolean) {
  const names = new Set<string | symbol>();
  const recording =
    <T>(lookUp: (target: Given, name: string | symbol) => T) =>
    (target: Given, name: string | symbol): T => {
      names.add(name);
      return lookUp(target, name);
    };
  const watched = new Proxy(given, {
    get: recording(Reflect.get),
    has: recording(Reflect.has),
    getOwnPropertyDescriptor: recording(Reflect.getOwnPropertyDescriptor),
  });
  try {
    return { names, result: render(watched, begun) };
  } catch {
    return { names, result: undefined };
  }
}

const without = (given: Given, name: string): Given =>
  Object.fromEntries(Object.entries(given).filter(([key]) => key !== name && !(name === 'from' && PART.test(key))));

/** The first attempt omits the option, because a loop over all options looks each one up without using it. */
function isUsed(trial: RecipeTrial, given: Given, name: string, begun: boolean): boolean {
  const omitted = attempt(trial, without(given, name), begun);
  if (omitted.names.has(name)) return true;
  const { result } = attempt(trial, given, begun);
  return omitted.result !== result || attempt(trial, { ...given, [name]: NONSENSE }, begun).result !== result;
}

/** Whether the code reads this property of `given`, or of a copy. A bundler may append a digit to the variable's name. */
function isMentioned(code: string, name: string): boolean {
  const owner = /\.\.\.(\w+\.)?given/.test(code) ? '\\w' : '\\bgiven\\d*';
  const property = `${owner}(\\??\\.${name}\\b|\\[["'\`]${name}["'\`]\\])`;
  const destructured = `\\{[^{}]*\\b${name}\\b[^{}]*\\}\\s*=\\s*(\\w+\\.)?given`;
  return new RegExp(`${property}|${destructured}`).test(code);
}

/** Whether the recipe would use the option in another situation, or has checked its name itself. */
const isKnown = (trial: RecipeTrial, given: Given, name: string): boolean =>
  isMentioned(trial.code, name) ||
  isUsed(trial, given, name, true) ||
  Object.keys(given).some((other) => attempt(trial, without(without(given, name), other), false).names.has(name)) ||
  attempt(trial, { ...given, [NONSENSE]: NONSENSE }, false).result === undefined;

/** Returns a warning for an option that the recipe did not use, or throws if the operator must leave it out. */
function reportUnused(trial: RecipeTrial, { recipe, use, given, former }: RecipeRequest, name: string): string {
  const subject = `the ${recipe} of ${use}`;
  if (recipe === 'backup' && name === 'to')
    throw new RoleError('unused_option', `${subject} has no other destination: omit --to (or --with to)`);
  if (recipe === 'restore' && name === 'from')
    throw new RoleError('unused_option', `${subject} does not use a backup from the controller: omit --from`);
  // A drill cannot be started without --from.
  if (recipe === 'drill' && name === 'from') return `warning: ${subject} ignores --from, and does not test that backup`;
  // A resumed recipe sees a changed cluster, and may skip the steps that used the option.
  if (former !== 'none' || isKnown(trial, given, name)) return `warning: --with ${name} may have no effect on this run`;
  throw new RoleError('unused_option', `${subject} does not use --with ${name}: check its spelling, or omit it`);
}

/**
 * Checks that a recipe uses the operator's options, and returns warnings for any that it reads conditionally.
 * @throws RoleError `unused_option`
 */
export function checkOptions(trial: RecipeTrial, request: RecipeRequest): readonly string[] {
  const { recipe, given, former } = request;
  // A runbook has a schema for its parameters.
  if (recipe === 'runbook') return [];
  return Object.keys(given)
    .filter((name) => !(PART.test(name) && given.from !== undefined))
    .filter((name) => !isUsed(trial, given, name, false) && !(former !== 'none' && isUsed(trial, given, name, true)))
    .map((name) => reportUnused(trial, request, name));
}
