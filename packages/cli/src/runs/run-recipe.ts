import type { HostName, RecipeName, RecipeRequest, Sha256, UseName } from '@rolecall/protocol';
import { withBackup } from '@rolecall/protocol/backups/choose-backup';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { recipeTitle } from '@rolecall/protocol/recipe-title';
import { type Command, InvalidArgumentError } from 'commander';
import { type Client, RefusedError } from '../client/client.ts';
import type { Context } from '../context.ts';
import { EXIT } from '../exit.ts';
import { gitOriginOf } from '../git-origin.ts';
import { openClient } from '../open.ts';
import { type ApplyOptions, applyOptions, overridesOf } from '../options/plan-options.ts';
import { siteFileOption } from '../options/site-options.ts';
import { type ParameterOptions, parameterOptions, parametersOf } from '../options/site-parameters.ts';
import { printFindings, siteFile, uploadSite } from '../site.ts';
import { confirmAndApply } from './confirm-and-apply.ts';
import { planRun } from './plan-run.ts';

type RecipeArguments = Readonly<Record<string, string>>;

/** Command-line options of a recipe. */
export interface RecipeOptions extends ApplyOptions, ParameterOptions {
  readonly site?: string;
  readonly with?: RecipeArguments;
  readonly from?: string;
  readonly to?: string;
  readonly on?: readonly HostName[];
}

/** Collects repeated `NAME=VALUE` options. */
export function collectValues(text: string, previous: RecipeArguments = {}): RecipeArguments {
  const [, name, value] = /^([a-z][a-zA-Z0-9-]{0,62})=([\s\S]*)$/.exec(text) ?? [];
  if (name === undefined || value === undefined) throw new InvalidArgumentError('expected NAME=VALUE');
  return { ...previous, [name]: value };
}

/** Adds the options that all recipes share. */
export const recipeOptions = (command: Command): Command =>
  siteFileOption(parameterOptions(applyOptions(command)), 'the last applied version').option(
    '-w, --with <name=value>',
    'set a recipe parameter; may be repeated',
    collectValues,
  );

/** A recipe's positional arguments. */
interface Positionals {
  readonly what: string;
  readonly to?: string | undefined;
  readonly more?: readonly string[];
}

/** Returns an action that plans a recipe, asks for confirmation, and runs it. */
export const runRecipe =
  (recipe: RecipeName, context: Context) => async (args: Positionals, options: RecipeOptions) => {
    process.exitCode = await executeRecipe(context, buildRequest(recipe, args, options), options);
  };

/** Returns the recipe's options, with the backup that `--from` selects. */
async function givenFor(
  client: Client,
  { recipe, use, host, given }: RecipeRequest,
  bundle: Sha256,
  { from, site }: RecipeOptions,
): Promise<RecipeArguments> {
  if (from === undefined || (recipe !== 'restore' && recipe !== 'drill')) return given;
  const { artifacts } = await client.call('artifacts.list', {});
  const list = async () =>
    site === undefined
      ? client.call('backups.list', { use, site: (await client.call('site.applied', { use, host })).site })
      : client.call('backups.ofSite', { use, bundle });
  return withBackup({ artifacts, list }, use, from, given);
}

function buildRequest(recipe: RecipeName, { what, to, more = [] }: Positionals, options: RecipeOptions): RecipeRequest {
  const [use = '', host] = what.split('@');
  if (more.length > 0) {
    const message = `${recipe} changes one member at a time, because ${use} could otherwise lose quorum`;
    throw new ControllerError('one_at_a_time', message, {
      hint: `start with ${what}, and wait for it to finish before the next`,
    });
  }
  const { from, to: destination, on } = options;
  const given = {
    ...options.with,
    ...(from === undefined ? {} : { from }),
    ...(destination === undefined ? {} : { to: destination }),
  };
  return {
    recipe,
    use: use as UseName,
    host: (host ?? null) as HostName | null,
    to: (to ?? null) as HostName | null,
    given,
    ...(on === undefined ? {} : { on: [...on] }),
    ticket: null,
    former: 'none',
  };
}

async function executeRecipe(context: Context, spec: RecipeRequest, options: RecipeOptions): Promise<number> {
  const client = openClient(context);
  const bundle = await bundleFor(client, context, spec, options);
  if (bundle === undefined) return EXIT.refused;
  const git = options.site === undefined ? undefined : await gitOriginOf(siteFile(options.site), context);
  const request = { bundle, git, limit: null, resumes: null, simulate: false, ...overridesOf(options) };
  const planned = await planRun(client, context, {
    intent: { is: 'recipe', ...spec, given: await givenFor(client, spec, bundle, options) },
    ...request,
    ...parametersOf(options),
  });
  const question = `Do you want to ${recipeTitle(spec)}?`;
  return (await confirmAndApply(client, context, planned, { ...options, question })).code;
}

async function bundleFor(
  client: Client,
  context: Context,
  { recipe, use, host, to, on = [] }: RecipeRequest,
  options: RecipeOptions,
) {
  const { site } = options;
  if (site === undefined && (options.set ?? options.env) !== undefined) {
    throw new ControllerError('no_site', 'cannot change the parameters of the last applied site', {
      hint: 'to use different parameters, specify the site file with --site',
    });
  }
  const joining = [...(to === null ? [] : [to]), ...on];
  const request = { use, host, ...(joining.length > 0 && { joining }) };
  if (site === undefined) {
    const applied = await client.call('site.applied', { ...request, recipe }).catch((error: unknown) => {
      // The controller of release 0.3.0 does not know `recipe`.
      if (error instanceof RefusedError && error.code === 'malformed') return client.call('site.applied', request);
      throw error;
    });
    return applied.bundle;
  }
  const loaded = await uploadSite(client, context, site, options);
  if (loaded.ok) return loaded.bundle;
  printFindings(loaded.findings, context);
  return undefined;
}
