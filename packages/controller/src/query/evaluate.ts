import type { Json } from '@rolecall/protocol';
import { familyOfOs } from '@rolecall/protocol/os-family';
import {
  elementsAt,
  isUnknown,
  type Plain,
  type ValuesAt,
  valuesAt,
  valuesBelow,
} from '../store/fact-values/values-at.ts';
import { compares } from './compare.ts';
import type { Expression } from './expression.ts';

/**
 * `undefined` means unknown: the host could not read the fact, or its value is not comparable. Such a host is never
 * selected, even under `not`.
 */
export type Verdict = boolean | undefined;

/** Returns the document in which to look up a path. */
export type DocumentFor = (path: string) => Json;

/**
 * Evaluates an expression for one host. A path with several values matches if any of them does. A path with no value
 * equals nothing.
 */
export function evaluate(
  expression: Expression,
  documentFor: DocumentFor,
  usesRpm = (): boolean => isRhel(documentFor),
): Verdict {
  const valuesOf = (path: string) => valuesAt(documentFor(path), path.split('.'));
  switch (expression.is) {
    case 'all':
      return true;
    case 'and':
      return all(expression.parts.map((part) => evaluate(part, documentFor, usesRpm)));
    case 'or':
      return any(expression.parts.map((part) => evaluate(part, documentFor, usesRpm)));
    case 'not':
      return not(evaluate(expression.part, documentFor, usesRpm));
    case 'exists':
      return some(valuesBelow(documentFor(expression.path), expression.path.split('.')), () => true);
    case 'in':
      return some(valuesOf(expression.path), (value) =>
        any(expression.values.map((option) => compares(value, '=', option, usesRpm))),
      );
    case 'compare': {
      const { how, value: expected } = expression;
      if (how === '!=') return not(evaluate({ ...expression, how: '=' }, documentFor, usesRpm));
      return some(valuesOf(expression.path), (value) => compares(value, how, expected, usesRpm));
    }
    case 'elements': {
      const verdicts = evaluateElements(expression.path, expression.part, documentFor, usesRpm);
      if (verdicts === undefined || expression.which === 'all') return verdicts && all(verdicts);
      return any(verdicts);
    }
    case 'count': {
      const verdicts = evaluateElements(expression.path, expression.part ?? { is: 'all' }, documentFor, usesRpm);
      if (verdicts === undefined) return undefined;
      const { how, value } = expression;
      const holds = compares(verdicts.filter(Boolean).length, how, value);
      // The known matches are a lower bound on the true count.
      const isSettled = holds ? how.startsWith('>') : how.startsWith('<');
      return verdicts.includes(undefined) && !isSettled ? undefined : holds;
    }
  }
}

/** Evaluates `part` for each element of a list. Returns undefined if the host could not read the list. */
function evaluateElements(
  path: string,
  part: Expression,
  documentFor: DocumentFor,
  usesRpm: () => boolean,
): readonly Verdict[] | undefined {
  const elements = elementsAt(documentFor(path), path.split('.'));
  return elements === 'unknown'
    ? undefined
    : elements.map((element) => (isUnknown(element) ? undefined : evaluate(part, () => element, usesRpm)));
}

const isRhel = (documentFor: DocumentFor): boolean =>
  valuesAt(documentFor('os.id'), ['os', 'id']).values.some((id) => familyOfOs(String(id)) === 'rhel');

/** If no value of an incomplete list matches, the result is unknown. */
const some = ({ values, isWhole }: ValuesAt, test: (value: Plain) => Verdict): Verdict =>
  any([...values.map(test), isWhole ? false : undefined]);

const any = (verdicts: readonly Verdict[]): Verdict => not(all(verdicts.map(not)));

const not = (verdict: Verdict): Verdict => (verdict === undefined ? undefined : !verdict);

function all(verdicts: readonly Verdict[]): Verdict {
  if (verdicts.includes(false)) return false;
  return verdicts.includes(undefined) ? undefined : true;
}
