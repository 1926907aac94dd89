import { type Diagnostic, needsAttention } from '@rolecall/protocol/diagnostic-list';
import { foldNames } from '@rolecall/protocol/fold-names';
import { pasteable } from '../hints/pasteable.ts';
import { joinConnectionCounts } from './connection-counts.ts';
import { printable } from './printable.ts';
import type { Style } from './style.ts';

/** Messages that contain measurements differ for every host. */
const MAX_ALIKE = 20;

/** Whether to list a diagnostic. Notes and accepted warnings need `--diff`, and errors are shown where they happen. */
export const isListed = (diagnostic: Diagnostic, diff: boolean): boolean =>
  diff ? diagnostic.severity !== 'error' : needsAttention(diagnostic);

function headOf({ severity, accepted, subject, message, hosts, code }: Diagnostic, style: Style): string {
  const label = accepted === undefined ? severity : 'accepted';
  const paint = label === 'warning' ? style.yellow : label === 'error' ? style.red : style.dim;
  const text = printable(`${subject}: ${pasteable(message)}${hosts.length === 0 ? '' : ` (${foldNames(hosts)})`}`);
  return `${paint(label)}: ${text} ${style.dim(`[${printable(code)}]`)}`;
}

const adviceOf = ({ accepted, hint }: Diagnostic): string =>
  printable(accepted === undefined ? pasteable(hint) : `reason: ${accepted}`);

function limited(alike: readonly Diagnostic[]): readonly Diagnostic[] {
  const next = alike[MAX_ALIKE];
  // Each warning about an `exclusive` resource announces a removal.
  if (next === undefined || next.hosts.length === 0 || next.subject.startsWith('exclusive ')) return alike;
  const message = `${alike.length - MAX_ALIKE} more like these (use --json to show all)`;
  return [...alike.slice(0, MAX_ALIKE), { ...next, message, hosts: [] }];
}

/**
 * Formats diagnostics. Consecutive ones with the same hint share it.
 * @example
 *   warning: aptRepository docker: its key ends on 2026-12-13 (db-[1-3]) [key_expires]
 *     replace the key
 */
export function diagnosticLines(diagnostics: readonly Diagnostic[], style: Style): readonly string[] {
  const alike = Map.groupBy(joinConnectionCounts(diagnostics), ({ code, subject }) => `${code} ${subject}`);
  const shown = [...alike.values()].flatMap(limited);
  return shown.flatMap((diagnostic, i) => {
    const next = shown[i + 1];
    const isShared = next?.code === diagnostic.code && adviceOf(next) === adviceOf(diagnostic);
    return [headOf(diagnostic, style), ...(isShared ? [] : [`  ${adviceOf(diagnostic)}`])];
  });
}
