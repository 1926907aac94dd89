import type { Handlers } from '../contract/handler.ts';
import type { Parts } from './parts.ts';

/** API methods for the CA that signs service certificates. */
export const authorityHandlers = ({
  serviceCa,
  audit,
}: Pick<Parts, 'serviceCa' | 'audit'>): Handlers<'authority.show' | 'authority.change'> => ({
  'authority.show': () => ({
    trusted: serviceCa.bundle,
    generations: serviceCa.generations.map(({ number, is, notAfter }) => ({ number, is, notAfter })),
  }),
  'authority.change': async ({ step }, { operator }) => {
    await serviceCa[step]();
    await audit.record({ operator, verb: 'authority.change', subject: step });
    return {};
  },
});
