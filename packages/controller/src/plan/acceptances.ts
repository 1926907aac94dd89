import { type Finding, nearestFirst, type SiteDocument } from '@rolecall/protocol';
import { errorEntry, warningEntry } from '@rolecall/protocol/codes/lookup';
import { WARNINGS } from '@rolecall/protocol/codes/warnings';

function problemWith(code: string): string | undefined {
  if (warningEntry(code) !== undefined || code.includes('.')) return undefined;
  if (errorEntry(code) !== undefined)
    return `${code} is a refusal, which cannot be accepted. For the way forward, run: controller explain ${code}`;
  return `there is no warning with the code "${code}". Did you mean ${nearestFirst(Object.keys(WARNINGS), code)[0]}?`;
}

/** Returns an error for each entry of `acceptWarnings` that could never match. Codes with a dot belong to users' roles. */
export const acceptanceFindings = ({ acceptWarnings = [], source }: SiteDocument): readonly Finding[] =>
  acceptWarnings
    .flatMap(({ code }) => problemWith(code) ?? [])
    .map((problem) => ({ code: 'bad_site', message: `acceptWarnings: ${problem}`, at: source }));
