import type { RunEventOf } from '@rolecall/protocol';

const MAX_WARNINGS = 20;
const MAX_LENGTH = 1000;

/** Returns a note for each sentence that a role's `decide` returned in `warnings`. */
export const roleWarnings = (
  decisions: readonly Pick<RunEventOf<'decided'>, 'use' | 'decided'>[],
): readonly RunEventOf<'noted'>[] =>
  decisions.flatMap(({ use, decided: { warnings } }) =>
    (Array.isArray(warnings) ? warnings : [])
      .filter((warning) => typeof warning === 'string')
      .slice(0, MAX_WARNINGS)
      .map((warning) => ({ event: 'noted' as const, about: use, note: `warning: ${warning.slice(0, MAX_LENGTH)}` })),
  );
