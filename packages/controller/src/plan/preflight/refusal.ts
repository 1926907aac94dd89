import type { PreflightCheck, PreflightFinding } from '@rolecall/protocol';
import type { FaultCode } from '@rolecall/protocol/codes/errors';
import { ControllerError } from '@rolecall/protocol/controller-error';

/** Maximum number of findings in one error message. `controller preflight` lists them all. */
const MAX_SHOWN = 8;

/** Formats a finding as one sentence. */
export function sentenceOf({ host, use, what, measured, wanted }: PreflightFinding): string {
  const about = [use, host].filter((part) => part !== null).join(' on ');
  return `${about === '' ? '' : `${about}: `}${what}: ${measured}; expected: ${wanted}`;
}

/** Whether the operator chose to skip this finding's check. The mode check cannot be skipped. */
export const isSkipped = ({ check }: PreflightFinding, skips: readonly PreflightCheck[]): boolean =>
  check !== 'mode' && skips.includes(check);

/** Builds the hint for multiple errors. */
type Hint = (errors: readonly PreflightFinding[]) => string;
const preflightCommandHint: Hint = () => 'for suggested fixes, run: controller preflight SITE';
/** Lists each fix inline. For hosts that are not in the site yet, which `controller preflight` would not show. */
export const inlineFixesHint: Hint = (errors) => {
  const todos = [...new Set(errors.map(({ todo }) => todo))];
  return todos.length > MAX_SHOWN ? `${todos.slice(0, MAX_SHOWN).join('; ')}; and more` : todos.join('; ');
};

/** Combines the findings that block an apply into one error. Returns undefined if there are none. */
export function refusalOf(
  findings: readonly PreflightFinding[],
  skips: readonly PreflightCheck[],
  hint: Hint = preflightCommandHint,
): ControllerError | undefined {
  const errors = findings.filter((finding) => finding.severity === 'error' && !isSkipped(finding, skips));
  const [first] = errors;
  if (first === undefined) return undefined;
  const rest = errors.length > MAX_SHOWN ? `; and ${errors.length - MAX_SHOWN} more` : '';
  const checks = [...new Set(errors.map(({ check }) => check))].filter((check) => check !== 'mode');
  return new ControllerError(
    errors.length === 1 ? (first.code as FaultCode) : 'preflight',
    `preflight: ${errors.slice(0, MAX_SHOWN).map(sentenceOf).join('; ')}${rest}`,
    {
      hint: errors.length === 1 ? hintFor(first) : `${hint(errors)}${skippable(checks)}`,
      at: first.at ?? undefined,
    },
  );
}

const hintFor = ({ check, todo }: PreflightFinding): string =>
  check === 'mode' ? todo : `${todo}${skippable([check])}`;

const skippable = (checks: readonly string[]): string =>
  checks.length === 0 ? '' : ` (or ignore this: --skip-preflight ${checks.join(',')})`;
