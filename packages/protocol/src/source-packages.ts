import { z } from 'zod';

const name = z.string().regex(/^[!-~]{1,200}$/);

/** The installed packages that advisories refer to by one name. */
export const SourcePackage = z.strictObject({
  name,
  versions: z.array(name).min(1).max(100),
  binaries: z.array(name).max(1_000),
  /** The version of the running kernel, if this is its package. Only the newest of `versions` matters then. */
  kernel: name.optional(),
  /** A process still uses a file that an upgrade has replaced. */
  replaced: z.literal(true).optional(),
});
export type SourcePackage = z.infer<typeof SourcePackage>;

/** A host's source packages, or the reason why they are unknown. */
export const SourcePackages = z.union([
  z.array(SourcePackage).max(20_000),
  z.strictObject({ unknown: z.string().max(1_000) }),
]);
export type SourcePackages = z.infer<typeof SourcePackages>;
