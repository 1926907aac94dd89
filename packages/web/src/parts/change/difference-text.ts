import type { Difference, Json, Source } from '@rolecall/protocol';
import { transactionIn, transactionSummary } from '@rolecall/protocol/package-transaction';
import { printable } from '@rolecall/protocol/printable';
import { hasPendingRestart, pendingActionsIn } from '@rolecall/protocol/service-change';

/** A line of a unified diff, including its marker. */
export interface DiffLine {
  readonly is: 'added' | 'removed' | 'place' | 'same';
  readonly text: string;
}

const SIGNS: Readonly<Record<string, DiffLine['is']>> = { '+': 'added', '-': 'removed', '@': 'place' };

/** Splits a unified diff into classified lines. */
export const diffLines = (diff: string): readonly DiffLine[] =>
  diff
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => ({ is: SIGNS[line[0] ?? ''] ?? 'same', text: printable(line) }));

/** Formats a value for comparison. Strings are quoted to distinguish `"80"` from `80`. */
export function valueText(value: Json): string {
  if (value === null) return '(none)';
  if (Array.isArray(value))
    return value.length === 0 ? 'none' : value.map((item) => valueText(item as Json)).join(', ');
  return printable(JSON.stringify(value));
}

function owedText(difference: Difference): string {
  const change = { differences: [difference] };
  if (hasPendingRestart(change)) return 'restart';
  return pendingActionsIn(change).length > 0 ? 'reload' : 'pending restart or reload';
}

/** Summarises a difference, e.g. `content +1 −2` or `mode`. */
export function summarizeDifference(difference: Difference): string {
  const transaction = transactionIn(difference);
  if (transaction !== undefined) return transactionSummary(transaction);
  if (difference.property === 'owed') return owedText(difference);
  const name = printable(difference.property);
  if (difference.how !== 'text') return name;
  const lines = diffLines(difference.diff);
  const count = (is: DiffLine['is']): number => lines.filter((line) => line.is === is).length;
  if (difference.property === 'outdated') return packagesText(count('removed'), difference.cut);
  return `${name} +${count('added')} −${count('removed')}`;
}

/** Formats the number of packages to upgrade. */
export const packagesText = (count: number, cut: boolean): string =>
  `${count}${cut ? ' or more' : ''} ${count === 1 ? 'package' : 'packages'}`;

/** Describes a pending action such as `restart: file:/etc/x`. */
export function pendingActionText(pending: Json): string {
  const [action = '', ...because] = String(pending).split(': ');
  return `${action}, because ${printable(because.join(': '))} changed`;
}

/** Formats a source location, keeping the last two path segments. */
export const sourceText = ({ file, line, column }: Source): string =>
  `${printable(file.split('/').slice(-2).join('/'))}:${line}:${column}`;
