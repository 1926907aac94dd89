import { type Ask, type Change, type HostName, partsOfInstance, type RunEventOf } from '@rolecall/protocol';
import { shellLine } from '@rolecall/protocol/shell-quote';
import type { Services } from '../../contract/services.ts';
import type { QuestionSource } from '../../contract/unapproved.ts';
import type { Prepared, PreparedInstance } from '../prepared.ts';

/** The error code of a use that cannot be evaluated until its plan is approved. */
export const UNAPPROVED = 'unapproved';

/** In characters. Programs are often whole scripts. */
const MAX_COMMAND = 200;

/** Returns the reason why an unapproved plan may not send this query to the host, or undefined if it may. */
export async function whyWithheld(
  { unapproved }: Pick<Services, 'unapproved'>,
  source: QuestionSource,
  host: HostName,
  ask: Ask,
): Promise<string | undefined> {
  if (unapproved === undefined || (await unapproved.mayAsk(source, host, ask))) return undefined;
  const command = ('argv' in ask ? shellLine(ask.argv) : ask.ask).replace(/\s+/g, ' ').slice(0, MAX_COMMAND);
  return `unknown until approval: the command \`${command}\` has not been applied on ${host} yet`;
}

/**
 * Returns a single placeholder change for a role whose decisions depend on a query that the plan was not allowed to
 * run.
 */
export function unknownRole({ site }: Prepared, { instance, why }: PreparedInstance): RunEventOf<'planned'> {
  const { use } = partsOfInstance(instance);
  const change: Change = {
    index: 0,
    kind: 'role' as Change['kind'],
    key: use,
    action: 'update',
    differences: [],
    unknown: true,
    reason: `${why?.message}. The role's changes depend on its result, so approving applies them without review`,
    source: site.uses.find((document) => document.use === use)?.source ?? { file: 'site', line: 1, column: 1 },
  };
  const defaults = { okCount: 0, drains: false, simulated: null, warnings: [], fault: null };
  return { event: 'planned', instance, outcome: 'changed', changes: [change], ...defaults };
}
