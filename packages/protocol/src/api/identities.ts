import { z } from 'zod';
import { InstanceId, Sha256 } from '../ids.ts';
import { answers } from './route.ts';

const site = z.string().max(63);
const path = z.string().max(4096);

/** A cluster member's identity file, as first seen. */
export const IdentityRow = z.strictObject({
  site,
  instance: InstanceId,
  path,
  sha256: Sha256,
  at: z.number(),
  /** True if the next apply will restore the file. */
  restore: z.boolean(),
});
export type IdentityRow = z.infer<typeof IdentityRow>;

/** Methods for cluster members' identity files. */
export const identityRoutes = {
  /** Lists the identity files of cluster members. */
  'identity.list': answers('view', z.strictObject({}), z.array(IdentityRow)),
  /**
   * Resolves missing identity files. With `restore` the next apply puts them back, and with `forget` it accepts
   * whatever is there. A null `path` means all of the instance's files.
   */
  'identity.settle': answers(
    'operate',
    z.strictObject({
      instance: InstanceId,
      path: path.nullable(),
      site: site.nullable(),
      as: z.enum(['restore', 'forget']),
    }),
    z.strictObject({ site, paths: z.array(path) }),
  ),
} as const;
