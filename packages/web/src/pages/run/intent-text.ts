import type { RunEventOf } from '@rolecall/protocol';

/** Returns a short title for a run, e.g. `apply of shop` or `upgrade of redis`. */
export function intentText({ mode, intent, site }: Pick<RunEventOf<'created'>, 'mode' | 'intent' | 'site'>): string {
  if (mode === 'plan' && intent.is === 'converge') return `plan of ${site}`;
  if (intent.is === 'check') return describeIntent(intent, site);
  const description = describeIntent(intent, site);
  return mode === 'plan' ? `plan: ${description}` : description;
}

function describeIntent(intent: RunEventOf<'created'>['intent'], site: string): string {
  switch (intent.is) {
    case 'converge':
      return `apply of ${site}`;
    case 'destroy':
      return `removal of ${site}`;
    case 'undo':
      return `rollback of ${intent.run}`;
    case 'recipe':
      if (intent.recipe === 'runbook') return `runbook ${intent.use}`;
      return `${intent.recipe} of ${intent.host === null ? intent.use : `${intent.use}@${intent.host}`}`;
    case 'patch':
      return 'host patching';
    case 'check':
      return `drift check of ${site}`;
  }
}

/** Returns the command that resumes a failed run, or undefined if that is shown elsewhere. */
export function resumeCommandOf({ run, mode, intent, limit }: RunEventOf<'created'>): string | undefined {
  if (mode === 'plan') return undefined;
  if (intent.is === 'converge') return `controller apply SITE --resume ${run}`;
  if (intent.is === 'destroy') return `controller destroy SITE${limit === null ? '' : ' --limit HOSTS'}`;
  return intent.is === 'undo' ? `controller rollback ${intent.run}` : undefined;
}
