import type { RunEventOf, SiteDocument } from '@rolecall/protocol';
import { appliedStates } from '../../store/applied/applied-state.ts';
import type { Database } from '../../store/core/database.ts';
import type { RunState } from '../state/state.ts';

const NOTE = 'this runbook will be published from this version of the site';

/** A new version of a runbook changes nothing on its hosts, so a plan would not show it otherwise. */
export async function runbookNotes(
  database: Database,
  { created, instances }: RunState,
  { name, roles, uses }: SiteDocument,
): Promise<readonly RunEventOf<'noted'>[]> {
  if (created?.intent.is !== 'converge') return [];
  const runbooks = uses.filter((use) => roles.find((role) => role.name === use.role)?.recipes?.includes('runbook'));
  if (runbooks.length === 0) return [];
  const applied = new Map((await appliedStates(database, name)).map(({ instance, bundle }) => [instance, bundle]));
  return runbooks
    .filter(({ use }) => instances.ofUse(use).some(({ instance }) => applied.get(instance) !== created.bundle))
    .map(({ use }) => ({ event: 'noted', about: use, note: NOTE }));
}
