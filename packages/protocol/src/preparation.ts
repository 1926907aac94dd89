import { z } from 'zod';
import { MAX_DOWNLOADS } from './limits.ts';

const [name, version] = [z.string().max(250), z.string().max(200)];
const indexes = z.array(z.int().min(0)).max(MAX_DOWNLOADS);

/** The conditions under which a host may apply the catalog of a preparation. */
export const EarlyInstall = z.strictObject({
  /** The resources that it may write, as indexes into that catalog. It stops at any other change. */
  writable: indexes,
  /** The host is not empty if one of these units exists, or one of these directories has contents. */
  units: z.array(name).max(100),
  directories: z.array(name).max(100),
  /** Whether the host must also run nothing but the services of its operating system. */
  mustBeIdle: z.boolean(),
});
export type EarlyInstall = z.infer<typeof EarlyInstall>;

/** The work that a host does for an instance ahead of its turn. */
export const Preparation = z.strictObject({
  /** The packages to download. */
  packages: z.array(z.strictObject({ name, version: version.optional() })).max(MAX_DOWNLOADS),
  /** The resources whose artifacts or images to download, as indexes into the catalog that is being prepared. */
  resources: indexes,
  install: EarlyInstall.optional(),
  /** The controller of 0.3.0 asks for a merged transaction with this. The agent only downloads. */
  installs: z.array(z.unknown()).max(16).optional(),
});
export type Preparation = z.infer<typeof Preparation>;
