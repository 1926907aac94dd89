import type { Ask, Json, LiveAnswer } from '@rolecall/protocol';
import { wholeAt } from '../facts/values-at.ts';
import { evaluate } from '../query/evaluate.ts';
import type { Expression } from '../query/expression.ts';
import { missingIn } from './check-fields.ts';
import { rowsOf } from './rows.ts';

type WithoutHost<T> = T extends unknown ? Omit<T, 'host'> : never;

/**
 * The rows of an answer that fit a condition, and what is selected of them. Where none does, the host has no such thing; unless it has
 * more than it could answer, since nobody knows about the rest.
 * @throws Error where it is no answer to this question
 */
export function fittingRows(
  ask: Ask,
  value: Json,
  condition: Expression | undefined,
  select: readonly string[],
): WithoutHost<LiveAnswer> {
  const { rows, cut } = rowsOf(ask, value);
  const [first] = rows;
  const missing = condition === undefined || first === undefined ? undefined : missingIn(first, condition);
  if (missing !== undefined) return { is: 'unknown', reason: missing };
  const verdicts = rows.map((row) => condition === undefined || evaluate(condition, () => row));
  if (verdicts.includes(undefined)) return { is: 'unknown', reason: 'a value of --where does not suit its field' };
  const fitting = rows.filter((_, index) => verdicts[index]);
  if (fitting.length === 0) {
    return cut
      ? { is: 'unknown', reason: 'it has more than one answer takes, and nothing in its beginning fits' }
      : { is: 'absent', reason: rows.length === 0 ? 'there is none' : 'nothing there fits' };
  }
  const shown =
    select.length === 0
      ? fitting
      : fitting.map((row) => Object.fromEntries(select.map((path) => [path, wholeAt(row, path.split('.'))])));
  return { is: 'value', rows: shown.map((row) => ({ ...row })), ...(cut ? { cut } : {}) };
}
