import type { RunEventOf } from '@rolecall/protocol';
import { printable } from '@rolecall/protocol/printable';
import { kindOf } from '@rolecall/protocol/run-kind';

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

/** Returns the command that resumes a failed run, or undefined if that is shown elsewhere. */
export function resumeCommandOf({
  run,
  mode,
  intent,
  limit,
  site,
  returnsTo,
}: RunEventOf<'created'>): string | undefined {
  if (mode === 'plan') return undefined;
  if (returnsTo !== undefined)
    return `controller rollback ${site} --to ${returnsTo}${limit === null ? '' : ' --limit HOSTS'}`;
  if (intent.is === 'converge') return `controller apply SITE --resume ${run}`;
  if (intent.is === 'destroy') return `controller destroy SITE${limit === null ? '' : ' --limit HOSTS'}`;
  return intent.is === 'undo' ? `controller rollback ${intent.run}` : undefined;
}
