import type { RunEventOf } from '@rolecall/protocol';
import { recipeTitle } from '../../plan/index.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import type { StoreWrite } from '../../store/core/commit.ts';

type Created = RunEventOf<'created'>;

function auditedAs(created: Created): { readonly verb: string; readonly what: string } {
  if (created.intent.is === 'patch') return { verb: 'patch', what: created.limit ?? 'all hosts' };
  if (created.intent.is !== 'recipe') return { verb: 'apply', what: created.site };
  return { verb: created.intent.recipe, what: `${created.site}: ${recipeTitle(created.intent)}` };
}

const entry = ({ operator, run }: Created, verb: string, subject: string): StoreWrite =>
  recordAuditEntry({ operator, verb, subject: `${subject} (run ${run})` });

/** Records who made a plan, because planning runs guards and queries on hosts. */
export function planAuditEntry(created: Created): StoreWrite {
  const { verb, what } = auditedAs(created);
  return entry(created, 'plan', verb === 'apply' ? what : `${verb} ${what}`);
}

/** Records who started an apply, and which checks were overridden. */
export function applyAuditEntries(created: Created): readonly StoreWrite[] {
  const { verb, what } = auditedAs(created);
  const { allowDowntime, overrideWindow, skips = [] } = created;
  return [
    entry(created, verb, what),
    ...(allowDowntime ? [entry(created, 'downtime.allow', what)] : []),
    ...(overrideWindow ? [entry(created, 'window.override', overrideWindow)] : []),
    ...(skips.length > 0 ? [entry(created, 'preflight.skip', skips.join(', '))] : []),
  ];
}
