import type { Source } from '@rolecall/protocol';
import { fillStepOutputs, hasReservedCharacters, outputsIn, PLAIN_WORD } from '@rolecall/protocol/step-output';
import { RoleError } from './error.ts';
import { isStep, type Step } from './step.ts';

function stringsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.entries(value).flat().flatMap(stringsIn) : [];
}

/** An operator may be allowed to run nothing but this runbook, so their values must never become code or secrets. */
export function checkParameter(name: string, value: unknown, isFreeText: boolean, at: Source): void {
  const isValid = (text: string): boolean => (isFreeText ? !hasReservedCharacters(text) : PLAIN_WORD.test(text));
  if (stringsIn(value).every(isValid)) return;
  const rule = isFreeText
    ? 'it cannot contain NUL or private-use characters'
    : 'use only letters, digits and "_@%+=:,./-", and do not start with "-"';
  throw new RoleError('bad_params', `invalid value for parameter ${name}: ${rule}`, { at });
}

/** Counts the outputs that are passed as data: in a variable, or as a whole argument other than a program or script. */
function countSafeOutputs(step: Step): number {
  if (step.does !== 'run') return 0;
  return step.run.flatMap(({ params }) => {
    const argv = stringsOf(params.argv);
    const whole = argv.filter(
      (word, index) => index > 0 && fillStepOutputs(word, () => '') === '' && !/^-[a-z]*c$/.test(argv[index - 1] ?? ''),
    );
    return [...whole, ...stringsOf(params.environment)].flatMap(outputsIn);
  }).length;
}

const stringsOf = (collection: unknown): readonly string[] => Object.values(collection ?? {}).map(String);

/** Checks that each `step.output()` names an earlier step that always prints, and that a host's text stays data. */
export function checkOutputs(steps: readonly Step[]): void {
  const available = new Set<string>();
  for (const step of steps.filter(isStep)) {
    const invalid = (message: string) => new RoleError('bad_role', message, { at: step.source });
    if (step.does === 'apply' || step.does === 'remove') throw invalid(`a runbook cannot use step.${step.does}()`);
    const used = outputsIn(JSON.stringify({ ...step, on: [] }));
    const missing = used.find((name) => !available.has(name));
    if (missing !== undefined)
      throw invalid(`step.output('${missing}') must name an earlier step.run() without \`done\``);
    if (used.length > countSafeOutputs(step))
      throw invalid('pass step.output() to a command as a whole argument or in `environment`, and never as a script');
    if (step.does === 'run' && step.done === null && step.concurrent === undefined) available.add(step.name);
  }
}
