import type { InstanceId, RecipeRequest } from '@rolecall/protocol';
import { quoteIfNeeded, shellQuote } from './shell-quote.ts';

/** Returns a recipe's display title, e.g. `replace etcd@kv-2 by kv-4` or `backup etcd`. */
export function recipeTitle({ recipe, use, host, to, on }: RecipeRequest): string {
  const what = host === null ? use : `${use}@${host}`;
  if (on !== undefined) return `${recipe} ${what} on ${on.join(', ')}`;
  if (to === null) return `${recipe} ${what}`;
  return `${recipe} ${what} ${recipe === 'move' ? 'to' : 'by'} ${to}`;
}

/** Returns the display title of a recipe from its lock holder, e.g. `replace etcd@kv-2`. */
export function titleOfHolder(holder: InstanceId): string {
  const [, use, recipe, host] = /^([^.]+)\.([^@]+)@(.*)$/.exec(holder) ?? [];
  return use === undefined ? holder : `${recipe} ${host === '-' ? use : `${use}@${host}`}`;
}

/** Returns the command-line arguments that request this recipe. */
export function commandOf({ recipe, use, host, to, given, on }: RecipeRequest): string {
  if (recipe === 'runbook')
    return ['runbook', use, ...Object.entries(given).map(([name, value]) => `--set ${name}=${shellQuote(value)}`)].join(
      ' ',
    );
  const options = Object.entries(given).map(([name, value]) =>
    name === 'from' ? `--from ${quoteIfNeeded(value)}` : `--with ${name}=${quoteIfNeeded(value)}`,
  );
  const hosts = on === undefined ? [] : [`--on ${on.join(',')}`];
  return [recipe, host === null ? use : `${use}@${host}`, ...(to === null ? [] : [to]), ...options, ...hosts].join(' ');
}
