import { z } from 'zod';
import { AssignmentId } from './ids.ts';
import { MAX_DOWNLOADS, MAX_EARLY_PACKAGES, MAX_PREPARATIONS } from './limits.ts';

const [name, version] = [z.string().max(250), z.string().max(200)];

/** The share of one assignment in a merged transaction. */
export const EarlyInstall = z.strictObject({
  assignment: AssignmentId,
  /** The planned steps. `start` is that of the resource that needs the package. */
  packages: z.array(z.strictObject({ name, version, start: z.boolean() })).max(MAX_EARLY_PACKAGES),
});
export type EarlyInstall = z.infer<typeof EarlyInstall>;

/** The work that a host does for an instance ahead of its turn. */
export const Preparation = z.strictObject({
  /** The packages to download. */
  packages: z.array(z.strictObject({ name, version: version.optional() })).max(MAX_DOWNLOADS),
  /** The resources whose artifacts or images to download, as indexes into the catalog that is being prepared. */
  resources: z.array(z.int().min(0)).max(MAX_DOWNLOADS),
  /** The assignments whose catalogs to install in one transaction, starting with this one. */
  installs: z.array(EarlyInstall).max(MAX_PREPARATIONS).optional(),
});
export type Preparation = z.infer<typeof Preparation>;
