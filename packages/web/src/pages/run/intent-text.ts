import type { RunEventOf } from '@rolecall/protocol';
import { printable } from '@rolecall/protocol/printable';
import { kindOf } from '@rolecall/protocol/run-kind';
import { shellLine } from '@rolecall/protocol/shell-quote';

/** Returns a short title for a run, e.g. `apply of shop` or `upgrade of redis`. */
export function intentText(created: RunEventOf<'created'>): string {
  const { mode, intent } = created;
  const description = describeIntent(created);
  return mode === 'plan' && intent.is !== 'converge' && intent.is !== 'check' ? `plan: ${description}` : description;
}

function describeIntent(created: RunEventOf<'created'>): string {
  const { intent, site } = created;
  switch (intent.is) {
    case 'converge':
      return `${kindOf(created)} of ${site}${created.returnsTo ? ` to version ${created.returnsTo}` : ''}`;
    case 'destroy':
      return `removal of ${site}`;
    case 'undo':
      return `rollback of ${intent.run}`;
    case 'recipe':
      if (intent.recipe === 'runbook') return `runbook ${intent.use}`;
      return `${intent.recipe} of ${intent.host === null ? intent.use : `${intent.use}@${intent.host}`}`;
    case 'ansible':
      return printable(intent.title);
    case 'patch':
      return 'host patching';
    case 'check':
      return `drift check of ${site}`;
  }
}

/** The end of the sentence "Fix the cause, then …", and the text to paste. */
interface ResumeHint {
  readonly action: string;
  readonly code?: string;
}

const commandHint = (...args: readonly string[]): ResumeHint => ({
  action: 'run:',
  code: printable(shellLine(['controller', ...args])),
});

/** Returns how to continue a failed run, or undefined if that is shown elsewhere. */
export function resumeHintOf(created: RunEventOf<'created'>): ResumeHint | undefined {
  const { run, mode, intent, limit, site, returnsTo, codeFrom, cause, repeats } = created;
  if (mode === 'plan') return undefined;
  if (returnsTo !== undefined)
    return commandHint('rollback', site, '--to', `${returnsTo}`, ...(limit === null ? [] : ['--limit', limit]));
  if (intent.is === 'undo') return commandHint('rollback', intent.run);
  if (intent.is !== 'converge' && intent.is !== 'destroy') return undefined;
  // A run does not record the path of its site file, and a guess could apply or destroy another site.
  const isFromCommandLine = (codeFrom ?? cause ?? repeats) === undefined;
  return intent.is === 'converge' && isFromCommandLine
    ? { action: 'retry the run. If you change the site, apply it with:', code: `--resume ${run}` }
    : { action: 'retry the run.' };
}
