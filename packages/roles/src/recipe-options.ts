import type { Given, RecipeName } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { RoleError, refuse } from './error.ts';
import type { OptionValues, Recipe, RecipeOptions, Restoring } from './recipe.ts';

interface Subject {
  readonly recipe: RecipeName;
  readonly use: string;
}

interface Context extends Restoring {
  readonly given: Given;
  readonly begun: boolean;
  readonly backups?: unknown;
}

/** The further files of a backup, which `--from` adds. */
const PART = /^part-\d+$/;

/** Returns the option that has a flag of its own in a recipe's command. */
const flagOf = ({ recipe }: Subject): string | undefined =>
  recipe === 'backup' ? 'to' : recipe === 'restore' || recipe === 'drill' ? 'from' : undefined;

const optionOf = (given: Given, name: string): string => (PART.test(name) && given.from !== undefined ? 'from' : name);

/** Returns the options that the recipe must use. If `--from` names a backup in the repository, `stored` replaces it. */
const namesIn = ({ given, stored }: Context): readonly string[] =>
  Object.keys(given).filter((name) => optionOf(given, name) === name && !(name === 'from' && stored !== undefined));

function unusedOption(subject: Subject, name: string, declared: OptionValues = {}): RoleError {
  const flag = flagOf(subject);
  const valid = Object.entries(declared)
    .filter(([other]) => other !== flag)
    .map(([other, values]) => `${other}=${values === true ? '…' : values.join('|')}`);
  const advice = valid.length === 0 ? 'It takes no --with options' : `Its options are: ${valid.join(', ')}`;
  const problem =
    name !== flag
      ? `does not use --with ${name}. ${advice}`
      : flag === 'to'
        ? 'has no other destination: omit --to (or --with to)'
        : 'does not use a backup from the controller: omit --from';
  return new RoleError('unused_option', `the ${subject.recipe} of ${subject.use} ${problem}`);
}

/**
 * Checks the operator's options against a recipe's declaration.
 * @throws RoleError `unused_option` for an unknown name, `bad_params` for an invalid value
 */
export function checkOptions(subject: Subject, context: Context, declared: OptionValues): void {
  for (const name of namesIn(context)) {
    const values = Object.hasOwn(declared, name) ? declared[name] : undefined;
    const value = context.given[name] ?? '';
    if (values === undefined) throw unusedOption(subject, name, declared);
    if (values !== true && !values.includes(value))
      refuse(`invalid option --with ${name}=${value}: use ${values.join(' or ')}`);
  }
}

/** Calls a recipe, and returns it with the names of the options that it did not read. */
function recordReads<C extends Context>(subject: Subject, context: C, call: (context: C) => Recipe) {
  const unread = new Set(namesIn(context));
  const given = {};
  const values = { ...context.given };
  for (const name of Object.keys(values)) {
    const get = () => {
      unread.delete(optionOf(context.given, name));
      return values[name];
    };
    const set = (value: string) => Object.assign(values, { [name]: value });
    // A recipe that only loops over its options has no destination besides the repository and the controller.
    const isHidden = subject.recipe === 'backup' && name === 'to' && context.backups !== undefined;
    Object.defineProperty(given, name, { get, set, configurable: true, enumerable: !isHidden });
  }
  const recipe = call({ ...context, given });
  try {
    // A resumed recipe may skip the steps that used an option.
    if (context.begun && unread.size > 0) call({ ...context, given, begun: false });
  } catch {
    // It may refuse to start afresh on the changed cluster. Its reads until then still count.
  }
  return { recipe, unread: [...unread] };
}

/** Only warns about a `--with` option, because the recipe may read it in another situation, or in a step's `until`. */
function reportUnread(subject: Subject, name: string): string {
  const title = `the ${subject.recipe} of ${subject.use}`;
  if (name !== flagOf(subject))
    return diagnostic(
      'option_not_read',
      `${title} did not read --with ${name}, so it may have no effect`,
      'check its spelling',
    );
  // A drill cannot be started without --from.
  if (subject.recipe === 'drill')
    return diagnostic('option_not_read', `${title} ignores --from, and does not test that backup`);
  throw unusedOption(subject, name);
}

/**
 * Calls a role's recipe, and checks the operator's options. If the role declares none, reports the unread options.
 * @throws RoleError `unused_option`, `bad_params`
 */
export function callWithOptions<C extends Context>(
  subject: Subject,
  declared: RecipeOptions | undefined,
  context: C,
  call: (context: C) => Recipe,
): Recipe {
  // A runbook has a schema for its parameters.
  if (subject.recipe === 'runbook') return call(context);
  if (declared === undefined) {
    const { recipe, unread } = recordReads(subject, context, call);
    const warnings = unread.map((name) => reportUnread(subject, name));
    return { ...recipe, notes: [...(recipe?.notes ?? []), ...warnings] };
  }
  checkOptions(subject, context, declared[subject.recipe] ?? {});
  return call(context);
}
