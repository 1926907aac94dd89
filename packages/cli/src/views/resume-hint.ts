import type { RecipeWish } from '@rolecall/protocol';
import { commandOf } from '@rolecall/protocol/recipe-title';
import type { RunView } from '@rolecall/protocol/run-view';
import type { GivenParameters } from '@rolecall/roles/evaluator';
import { printable } from './printable.ts';

/** Returns the advice for continuing a failed run. `site` is the argument as the user typed it, if it is known. */
export function resumeHint({ created }: RunView, id: string, site: string | undefined): string {
  const file = shellQuote(site ?? 'SITE');
  switch (created?.intent.is) {
    case 'patch':
      return 'Fix the cause, then run the same command again to patch the remaining hosts.';
    case 'recipe':
      // A runbook's `--site` is a name, and its `--set` is for its own parameters.
      if (created.intent.recipe === 'runbook') return recipeHint(created.intent, created.site);
      return recipeHint(created.intent, site, created.parameters);
    // Resuming a destroy or a rollback with `apply` would bring back what it removed.
    case 'destroy':
      return `Fix the cause, then run: controller destroy ${file}${created.limit == null ? '' : ` --limit ${shellQuote(created.limit)}`}`;
    case 'undo':
      return `Fix the cause, then run: controller rollback ${created.intent.run}`;
    default:
      return `resume with: controller apply ${file} --resume ${id}`;
  }
}

/** Without `--site`, a recipe uses the last applied site, so an upgrade could succeed with the old version. */
function recipeHint(spec: RecipeWish, site: string | undefined, parameters: GivenParameters = {}): string {
  const line = `Fix the cause, then run: controller ${commandOf(spec)}`;
  if (site === undefined) return `${line}\nIf the failed command had --site, pass it again with the same parameters.`;
  const settings = Object.entries(parameters).map(([name, value]) => `--set ${shellQuote(`${name}=${value}`)}`);
  return [line, `--site ${shellQuote(site)}`, ...settings].join(' ');
}

/** Quotes a shell argument if necessary. */
const shellQuote = (word: string): string =>
  /^[\w@%+=:,./-]+$/.test(word) ? word : `'${printable(word).replaceAll("'", "'\\''")}'`;
