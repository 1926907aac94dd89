import type { Difference, Json } from '@rolecall/protocol';
import { transactionIn, transactionLines } from '@rolecall/protocol/package-transaction';
import { isStatement } from '@rolecall/protocol/shown-differences';
import { printable } from './printable.ts';
import type { Style } from './style.ts';

/** Formats one difference. Text diffs are summarized unless `full` is set. */
export function describeDifference(difference: Difference, style: Style, full: boolean): readonly string[] {
  const transaction = transactionIn(difference);
  if (transaction !== undefined) return transactionLines(transaction, full);
  const name = printable(difference.property);
  switch (difference.how) {
    case 'secret':
      return [
        `${name}: changed (${difference.withheld ? 'hidden: no permission to read files on this host' : 'secret'})`,
      ];
    case 'value':
      if (difference.property === 'owed' && Array.isArray(difference.from))
        return difference.from.map(describePendingAction);
      return [`${name}: ${show(difference.from)} → ${show(difference.to)}`];
    case 'text': {
      const lines = difference.diff.split('\n').filter((line) => line !== '');
      if (isStatement(difference)) return statementLines(name, lines.map(printable));
      if (difference.property === 'outdated') return outdated(lines, full, difference.cut);
      if (!full) return [`${name}: ${countLines(lines)} (use --diff to show)`];
      const cut = difference.cut ? [style.dim('… truncated at 16 KiB')] : [];
      return [`${name}:`, ...lines.map((line) => paintLine(style, printable(line))), ...cut];
    }
  }
}

const statementLines = (name: string, lines: readonly string[]): readonly string[] =>
  lines.length === 1 ? [`${name}: ${lines[0]}`] : [`${name}:`, ...lines.map((line) => `  ${line}`)];

/** Formats a pending action such as `restart: file:/etc/x` as "restart, because file:/etc/x changed". */
const describePendingAction = (entry: Json): string => {
  const [action = '', ...because] = String(entry).split(': ');
  return `${action}, because ${printable(because.join(': '))} changed`;
};

function show(value: Json): string {
  if (value === null) return '(none)';
  if (Array.isArray(value)) return value.length === 0 ? 'none' : value.map((item) => show(item as Json)).join(', ');
  return typeof value === 'string' ? JSON.stringify(value) : printable(JSON.stringify(value));
}

/** Maximum number of packages to name. `--diff` shows all of them, with versions. */
const MAX_PACKAGE_NAMES = 8;

/** Formats pending package upgrades, as in `61 packages: libc6, openssl, …`. */
function outdated(lines: readonly string[], full: boolean, cut: boolean): readonly string[] {
  const updates = lines.filter((line) => line.startsWith('-')).map((line) => printable(line.slice(1)));
  const count = `${updates.length}${cut ? ' or more' : ''} ${updates.length === 1 ? 'package' : 'packages'}`;
  if (full) return [`${count}:`, ...updates.map((update) => `  ${update}`)];
  const names = updates.slice(0, MAX_PACKAGE_NAMES).map((update) => update.split(' ', 1).join());
  return [
    `${count}: ${[...names, ...(updates.length > MAX_PACKAGE_NAMES ? ['… (use --diff to show all)'] : [])].join(', ')}`,
  ];
}

function countLines(lines: readonly string[]): string {
  const added = lines.filter((line) => line.startsWith('+')).length;
  const removed = lines.filter((line) => line.startsWith('-')).length;
  return `+${added} -${removed} lines`;
}

function paintLine(style: Style, line: string): string {
  if (line.startsWith('+')) return style.green(line);
  if (line.startsWith('-')) return style.red(line);
  return line.startsWith('@@') ? style.cyan(line) : line;
}
