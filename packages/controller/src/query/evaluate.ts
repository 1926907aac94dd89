import type { Json } from '@rolecall/protocol';
import { elementsAt, isUnknown, type Plain, type ValuesAt, valuesAt, valuesBelow } from '../facts/values-at.ts';
import { compares } from './compare.ts';
import type { Expression } from './expression.ts';

/** `undefined` means unknown: a host could not read the fact, or its value cannot be compared. Such a host is not selected, by `not` neither. */
export type Verdict = boolean | undefined;

/** The document in which a path is looked up. */
export type DocumentFor = (path: string) => Json;

/** Whether a host fits. A path with several values fits if one of them does; one with none is not equal to anything. */
export function evaluate(expression: Expression, documentFor: DocumentFor): Verdict {
  const valuesOf = (path: string) => valuesAt(documentFor(path), path.split('.'));
  switch (expression.is) {
    case 'all':
      return true;
    case 'and':
      return all(expression.parts.map((part) => evaluate(part, documentFor)));
    case 'or':
      return any(expression.parts.map((part) => evaluate(part, documentFor)));
    case 'not':
      return not(evaluate(expression.part, documentFor));
    case 'exists':
      return some(valuesBelow(documentFor(expression.path), expression.path.split('.')), () => true);
    case 'in':
      return some(valuesOf(expression.path), (value) => any(expression.values.map((one) => compares(value, '=', one))));
    case 'compare': {
      const { how, value: wanted } = expression;
      if (how === '!=') return not(evaluate({ ...expression, how: '=' }, documentFor));
      return some(valuesOf(expression.path), (value) => compares(value, how, wanted));
    }
    case 'elements': {
      const verdicts = ofElements(expression.path, expression.part, documentFor);
      if (verdicts === undefined || expression.which === 'all') return verdicts && all(verdicts);
      return any(verdicts);
    }
    case 'count': {
      const verdicts = ofElements(expression.path, expression.part ?? { is: 'all' }, documentFor);
      if (verdicts === undefined) return undefined;
      const { how, value } = expression;
      const isSo = compares(verdicts.filter(Boolean).length, how, value);
      // There may be more than is known, and never fewer.
      const isSettled = isSo ? how.startsWith('>') : how.startsWith('<');
      return verdicts.includes(undefined) && !isSettled ? undefined : isSo;
    }
  }
}

/** Of each element of a list whether it fits; nothing where the host could not read the list. */
function ofElements(path: string, part: Expression, documentFor: DocumentFor): readonly Verdict[] | undefined {
  const elements = elementsAt(documentFor(path), path.split('.'));
  return elements === 'unknown'
    ? undefined
    : elements.map((element) => (isUnknown(element) ? undefined : evaluate(part, () => element)));
}

/** A list that is not whole may hold a value that fits, or none. */
const some = ({ values, isWhole }: ValuesAt, test: (value: Plain) => Verdict): Verdict =>
  any([...values.map(test), isWhole ? false : undefined]);

const any = (verdicts: readonly Verdict[]): Verdict => not(all(verdicts.map(not)));

const not = (verdict: Verdict): Verdict => (verdict === undefined ? undefined : !verdict);

function all(verdicts: readonly Verdict[]): Verdict {
  if (verdicts.includes(false)) return false;
  return verdicts.includes(undefined) ? undefined : true;
}
