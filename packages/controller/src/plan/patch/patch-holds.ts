import { ControllerError } from '@rolecall/protocol/controller-error';
import { z } from 'zod';
import type { Carried } from '../prepared.ts';

const patchHolds = z
  .array(z.strictObject({ host: z.string(), packages: z.array(z.string()), reason: z.string().max(1000) }))
  .default([]);

/**
 * Returns the packages that a role's `decide` holds back on an instance's host, for example to avoid a major upgrade.
 * @throws ControllerError if the list is malformed
 */
export function patchHoldsOf({ one: { context, host, instance } }: Carried): z.output<typeof patchHolds> {
  const parsed = patchHolds.safeParse(context?.decided.patchHolds);
  if (parsed.success) return parsed.data.filter((hold) => hold.host === host);
  throw new ControllerError('bad_site', `the role of ${instance} returned invalid patchHolds from decide.`, {
    hint: 'Return a list of { host, packages, reason }.',
  });
}
