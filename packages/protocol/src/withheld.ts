/** Replaces the facts of a host that the run's operator may not see. */
export const WITHHELD_FACTS = { withheld: true } as const;

/** Replaces the address of such a host. Its labels are then withheld too. */
export const WITHHELD_ADDRESS = '';

/** The error code for a site that reads something that is withheld. */
export const WITHHELD = 'facts_withheld';

export const areWithheld = (facts: unknown): boolean =>
  typeof facts === 'object' && facts !== null && 'withheld' in facts;

/** Reports that a site needs `what` (for example `facts`) of a host that its operator may not see. */
export const withheldMessage = (host: string, what: string): string =>
  `the site needs the ${what} of ${host}, which the operator may not view. An admin can allow it with \`controller tokens update\` and its --view-on option`;
