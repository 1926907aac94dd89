import { changeServiceCa } from '../auth/secrets/shared-keys.ts';
import type { Handlers } from '../contract/handler.ts';
import type { Parts } from './parts.ts';

/** API methods for the CA that signs service certificates. */
export const authorityHandlers = ({
  serviceCa,
  audit,
  database,
  data,
}: Pick<Parts, 'serviceCa' | 'audit' | 'database' | 'data'>): Handlers<'authority.show' | 'authority.change'> => ({
  'authority.show': () => ({
    trusted: serviceCa.bundle,
    generations: serviceCa.generations.map(({ number, is, notAfter }) => ({ number, is, notAfter })),
  }),
  'authority.change': async ({ step }, { operator }) => {
    await changeServiceCa(database, data, () => serviceCa[step]());
    await audit.record({ operator, verb: 'authority.change', subject: step });
    return {};
  },
});
