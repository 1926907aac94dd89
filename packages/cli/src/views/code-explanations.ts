import type { CodeEntry } from '@rolecall/protocol/codes/entry';
import { ERRORS } from '@rolecall/protocol/codes/errors';
import { errorEntry } from '@rolecall/protocol/codes/lookup';
import { WARNINGS } from '@rolecall/protocol/codes/warnings';
import type { Diagnostic } from '@rolecall/protocol/run-diagnostics';

/** The meaning of a code at one severity. A few codes are a warning in some cases and an error in others. */
export interface Explanation {
  readonly code: string;
  readonly severity: Diagnostic['severity'];
  readonly meaning: string;
  readonly hint: string;
  /** A page of the manual, as in `CodeEntry`. */
  readonly manual: string | null;
}

const explained = (code: string, severity: Explanation['severity'], entry: CodeEntry): Explanation => ({
  code,
  severity,
  meaning: entry.meaning,
  hint: entry.hint,
  manual: entry.manual ?? null,
});

/** Sorted by code. */
export const EXPLANATIONS: readonly Explanation[] = [
  ...Object.entries<CodeEntry>(ERRORS).map(([code, entry]) => explained(code, 'error', entry)),
  ...Object.entries<CodeEntry>(WARNINGS).map(([code, entry]) =>
    explained(code, entry.isNote ? 'note' : 'warning', entry),
  ),
].sort((a, b) => Number(a.code > b.code) - Number(a.code < b.code));

export const acceptanceOf = (code: string): string => `acceptWarnings: [{ code: '${code}', reason: '…' }]`;

/** Returns the path of a page's source, relative to `docs/`. */
export const manualFile = (page: string): string => page.replace(/#|$/, '.md$&');

function acceptanceLines({ code, severity }: Explanation): readonly string[] {
  if (severity === 'error') return ['A site cannot accept an error or a refusal.'];
  if (severity === 'note') return ['Only --diff shows a note. It never fails a run, so there is no need to accept it.'];
  return [
    'To accept this warning, add to the site:',
    `  ${acceptanceOf(code)}`,
    'Add `subject` to accept it for one use or resource only.',
    ...(errorEntry(code) ? ['Accepting it has no effect on the error with the same code.'] : []),
  ];
}

export const showExplanation = (explanation: Explanation): string =>
  [
    `${explanation.code} (${explanation.severity})`,
    '',
    explanation.meaning,
    '',
    `What to do: ${explanation.hint}`,
    ...(explanation.manual === null ? [] : [`Manual: docs/${manualFile(explanation.manual)}`]),
    '',
    ...acceptanceLines(explanation),
    '',
  ].join('\n');

/** One line for each code, so that the list can be searched with grep. */
export function listExplanations(explanations: readonly Explanation[]): string {
  const width = Math.max(...explanations.map(({ code }) => code.length));
  return explanations
    .map(({ code, severity, meaning }) => `${code.padEnd(width)}  ${severity.padEnd('warning'.length)}  ${meaning}\n`)
    .join('');
}
