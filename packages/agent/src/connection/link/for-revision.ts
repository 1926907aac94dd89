import type { FromAgent } from '@rolecall/protocol';
import { REVISION_OF_CODES } from '@rolecall/protocol/limits';

const MAX_SENTENCE = 500;

/** Strips the fields that a controller of this revision would reject. */
export function messageForRevision(revision: number, message: FromAgent): FromAgent {
  if (revision >= REVISION_OF_CODES || message.type !== 'planned' || message.warnings === undefined) return message;
  const warnings = message.warnings.map(({ kind, key, sentence, hint }) => ({
    kind,
    key,
    sentence: (hint === undefined ? sentence : `${sentence}; ${hint}`).slice(0, MAX_SENTENCE),
  }));
  return { ...message, warnings };
}
