import type { Suggestion } from '../../parts/combobox.tsx';

/** `facts.paths` lists neither the everyday names, nor the groups in which any name is valid. */
const UNLISTED = ['memory', 'cpus', 'package.', 'local.', 'cve.'];

/** Returns the names that start with `word`, followed by those with a later segment that does. */
function matching(word: string, names: readonly string[]): readonly string[] {
  const indexIn = (name: string): number => `.${name}`.toLowerCase().indexOf(`.${word.toLowerCase()}`);
  return [...names.filter((name) => indexIn(name) === 0), ...names.filter((name) => indexIn(name) > 0)];
}

/** Completes text that is a single fact name. */
export const completePath = (text: string, paths: readonly string[]): readonly Suggestion[] =>
  matching(text.trim(), [...paths, ...UNLISTED]).map((label) => ({ label, text: label, caret: label.length }));

/** Completes the word at the caret, if the expression can have a fact name there. */
export function completeExpression(text: string, caret: number, paths: readonly string[]): readonly Suggestion[] {
  const before = text.slice(0, caret).replace(/[\w.-]+$/, '');
  const after = text.slice(caret).replace(/^[\w.-]+/, '');
  return matching(text.slice(before.length, caret), namesAfter(before, paths)).map((label) => ({
    label,
    text: `${before}${label}${after}`,
    caret: before.length + label.length,
  }));
}

function namesAfter(before: string, paths: readonly string[]): readonly string[] {
  const code = before.replace(/"(\\.|[^"\\])*"|'[^']*'/g, '_');
  const isValue = /["']|\bin\s*[([][^)\]]*$/i.test(code);
  if (isValue || !/(^|[(,]|\b(and|or|not)\s)\s*$/i.test(code)) return [];
  // Inside `any(mounts, …)`, names are relative to the list.
  const lists: string[] = [];
  for (const [token, list] of code.matchAll(/\b(?:any|all|count)\s*\(\s*([\w.]+)\s*,|[()]/gi)) {
    if (token === ')') lists.pop();
    else lists.push(list === undefined ? '' : `${list}.`);
  }
  const prefix = lists.join('');
  return [...paths, ...UNLISTED].filter((path) => path.startsWith(prefix)).map((path) => path.slice(prefix.length));
}
