import type { ToAgent } from '@rolecall/protocol';
import { REVISION_OF_PACKS, REVISION_OF_STREAMING } from '@rolecall/protocol/limits';

/** Messages that the hub does not send to agents of an older revision, which would close the link. */
export const MIN_REVISION: Readonly<Partial<Record<ToAgent['type'], number>>> = {
  packs: REVISION_OF_PACKS,
  outputRead: REVISION_OF_STREAMING,
};
