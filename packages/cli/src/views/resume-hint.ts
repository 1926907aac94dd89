import type { RecipeRequest } from '@rolecall/protocol';
import { commandOf } from '@rolecall/protocol/recipe-title';
import type { RunView } from '@rolecall/protocol/run-view';
import { quoteIfNeeded } from '@rolecall/protocol/shell-quote';
import type { GivenParameters } from '@rolecall/roles/evaluator';
import { isPlaybook } from '../is-playbook.ts';
import { printable } from './printable.ts';

/** Returns the advice for continuing a failed run. `site` is the argument as the user typed it, if it is known. */
export function resumeHint({ created }: RunView, id: string, site: string | undefined): string {
  const file = quote(site ?? 'SITE');
  const limit = created?.limit == null ? '' : ` --limit ${quote(created.limit)}`;
  if (created?.returnsTo !== undefined)
    return `Fix the cause, then run: controller rollback ${created.site} --to ${created.returnsTo}${limit}`;
  switch (created?.intent.is) {
    case 'ansible':
      return 'Fix the cause, then run the same command again.';
    case 'patch':
      return 'Fix the cause, then run the same command again to patch the remaining hosts.';
    case 'recipe':
      if (created.intent.recipe === 'runbook')
        return `Fix the cause, then run: controller ${printable(commandOf(created.intent))} --site-name ${created.site}`;
      return recipeHint(created.intent, site, created.parameters);
    // Resuming a destroy or a rollback with `apply` would recreate the removed resources.
    case 'destroy':
      // A guessed file could belong to another site.
      if (site === undefined)
        return `Fix the cause, then destroy the site ${created.site} again${limit && ` with${limit}`}`;
      return `Fix the cause, then run: controller destroy ${file}${limit}`;
    case 'undo':
      return `Fix the cause, then run: controller rollback ${created.intent.run}`;
    default:
      // The run does not record the playbook's inventory, variables and tags.
      if (isPlaybook(site)) return 'Fix the cause, then run the same command again.';
      return `resume with: controller apply ${file} --resume ${id}`;
  }
}

/** Without `--site`, a recipe uses the last applied site, so an upgrade could succeed with the old version. */
function recipeHint(spec: RecipeRequest, site: string | undefined, parameters: GivenParameters = {}): string {
  const line = `Fix the cause, then run: controller ${printable(commandOf(spec))}`;
  if (site === undefined) return `${line}\nIf the failed command had --site, pass it again with the same parameters.`;
  const settings = Object.entries(parameters).map(([name, value]) => `--set ${quote(`${name}=${value}`)}`);
  return [line, `--site ${quote(site)}`, ...settings].join(' ');
}

const quote = (word: string): string => quoteIfNeeded(printable(word));
