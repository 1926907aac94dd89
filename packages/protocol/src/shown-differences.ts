import type { Change, Difference } from './change.ts';
import type { Json } from './json.ts';
import { transactionsOf } from './package-transaction.ts';
import { PSEUDO_PROPERTIES, type PseudoProperty } from './pseudo-properties.ts';

/** A difference in words. Its `diff` has a few lines of prose, which are always shown. */
type Statement = Extract<Difference, { readonly how: 'text' }> & { readonly isStatement: true };

export const isStatement = (difference: Difference): boolean => 'isStatement' in difference;

const statement = (property: string, lines: readonly string[]): readonly Statement[] =>
  lines.length === 0 ? [] : [{ how: 'text', property, diff: lines.join('\n'), cut: false, isStatement: true }];

const textOf = (value: Json): string => {
  if (Array.isArray(value)) return value.map((item) => textOf(item as Json)).join(', ');
  return typeof value === 'string' ? value : JSON.stringify(value);
};

function pseudoPropertyOf(kind: string, difference: Difference): PseudoProperty | undefined {
  const ofKind = Object.hasOwn(PSEUDO_PROPERTIES, kind) ? PSEUDO_PROPERTIES[kind] : undefined;
  if (difference.how !== 'value' || ofKind === undefined || !Object.hasOwn(ofKind, difference.property))
    return undefined;
  const pseudo = ofKind[difference.property];
  return pseudo?.goal === undefined || JSON.stringify(pseudo.goal) === JSON.stringify(difference.to)
    ? pseudo
    : undefined;
}

function reworded(kind: string, difference: Difference, isUnread: boolean): readonly Difference[] {
  if (difference.how !== 'value') return [difference];
  const { property, from, to } = difference;
  const pseudo = pseudoPropertyOf(kind, difference);
  // "(none)" would claim that the host has no value.
  if (pseudo === undefined)
    return isUnread && from === null ? statement(property, [`set to ${JSON.stringify(to)}`]) : [difference];
  const { label = property, say, whenNew } = pseudo;
  if (from === null) return statement(label, whenNew === undefined ? [] : [whenNew(to)]);
  const lines = say?.(textOf(from), to);
  return lines === undefined ? [difference] : statement(label, lines);
}

/** Returns a change's differences as a reader should see them. JSON documents keep the original ones. */
export function shownDifferences(change: Pick<Change, 'kind' | 'differences'>): readonly Difference[] {
  const { kind, differences } = change;
  const isUnread = differences.some(
    (it) => it.how === 'value' && it.from !== null && pseudoPropertyOf(kind, it)?.isUnreadable === true,
  );
  // A transaction lists the same packages, with both versions and without being truncated.
  const repeated = transactionsOf(change).some(({ steps }) => steps.length > 0)
    ? ['outdated', 'newer', 'installed']
    : [];
  // A command's `done` is hidden even from a reader who may not see its value.
  const hidden = kind === 'command' || kind === 'ansible.task' ? ['done'] : repeated;
  return differences.flatMap((it) => (hidden.includes(it.property) ? [] : reworded(kind, it, isUnread)));
}
