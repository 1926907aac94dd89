import type { Handlers } from '../contract/handler.ts';
import type { Parts } from './parts.ts';

/** API methods for listing, admitting and revoking packs. */
export const packHandlers = ({
  admission,
}: Parts): Handlers<'packs.list' | 'packs.show' | 'packs.admit' | 'packs.revoke'> => ({
  'packs.list': async () => admission.list(),
  'packs.show': async ({ pack }) => admission.show(pack),
  'packs.admit': ({ pack }, { operator }) => admission.admit(pack, operator),
  'packs.revoke': ({ pack }, { operator }) => admission.revoke(pack, operator),
});
