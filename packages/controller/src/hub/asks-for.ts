import {
  type Answer,
  type Ask,
  REVISION_OF_GUARDS,
  REVISION_OF_LOOKING,
  REVISION_OF_READING,
  type ToAgentOf,
} from '@rolecall/protocol';
import type { PlanWanted } from '../contract/hub.ts';
import { ControllerError } from '../error.ts';

const OF_LOOKING: ReadonlySet<Ask['ask']> = new Set(['processes', 'sockets', 'journal']);

/** What stands in the place of an answer by an agent that does not know the question. */
export const TOO_OLD: Answer = { is: 'unknown', reason: 'its agent is too old for this question' };

/** Whether an agent of this revision may be sent a question: one that it does not know ends its link. */
export const isKnownAt = (revision: number, { ask }: Ask): boolean =>
  revision >= REVISION_OF_LOOKING || !OF_LOOKING.has(ask);

/** Questions as an agent of this revision knows them: an older one runs the program without reading what only root may. */
export const asksFor = ({ revision }: { readonly revision: number }, asks: readonly Ask[]): Ask[] =>
  asks.map((ask) => {
    if (revision >= REVISION_OF_READING || ask.ask !== 'command') return ask;
    const { reads: _, ...known } = ask;
    return known;
  });

/**
 * Returns a plan request as an agent of this revision knows it.
 * @throws ControllerError `older_agent` if the agent would run the programs of an unapproved plan
 */
export function planFor(
  { host, revision }: { readonly host: string; readonly revision: number },
  { sealed, applied, ...wanted }: PlanWanted,
): Omit<ToAgentOf<'plan'>, 'type' | 'id'> {
  const knowsGuards = revision >= REVISION_OF_GUARDS;
  if (wanted.unapproved && !knowsGuards) {
    throw new ControllerError(
      'older_agent',
      `The agent of ${host} is too old to plan for an operator who needs approval`,
      {
        hint: 'ask an admin to run: controller hosts upgrade',
      },
    );
  }
  return { ...wanted, sealed: [...sealed], ...(knowsGuards && applied !== undefined && { applied }) };
}
