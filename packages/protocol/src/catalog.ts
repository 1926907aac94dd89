import { z } from 'zod';
import { InstanceId, KindName, ResourceId, RunId, Sha256 } from './ids.ts';
import { JsonObject } from './json.ts';
import { SecretVersion } from './secret.ts';
import { Source } from './source.ts';

/**
 * What happens to a resource once it is no longer declared. `always` removes it even if it holds data, `keep` leaves it
 * in place, and `made` removes it, including its data, unless it was pre-existing. By default, a resource is kept if it
 * holds data or was pre-existing, and removed otherwise.
 */
export const Removal = z.enum(['always', 'keep', 'made']);
export type Removal = z.infer<typeof Removal>;

/**
 * A resource's position in a group that may be applied concurrently. `first` starts a group, and `next` joins the
 * previous resource's group.
 */
export const Parallel = z.enum(['first', 'next']);
export type Parallel = z.infer<typeof Parallel>;

/** A guard command as an argv array. The resource is skipped unless it exits with 0 when the resource is reached. */
export const OnlyIf = z.array(z.string().min(1).max(65_536)).min(1).max(64);

const paths = z.array(z.string().min(1).max(4096)).max(100).readonly().optional();

/** The absolute paths that a resource uses. Rolecall refuses to delete them while the resource is declared. */
export const KindPaths = z.strictObject({
  /** Files and links that it owns. Removing the resource deletes them. */
  files: paths,
  /** Directories that removing the resource deletes with their contents. */
  trees: paths,
  /** Files and directories that it changes, and that outlive it. */
  edits: paths,
  /** Directories in which its programs keep data, such as a container's volumes. */
  data: paths,
  /** Other paths that it depends on, such as a file with a password. */
  needs: paths,
  /** Paths that applying the resource deletes. */
  clears: paths,
});
export type KindPaths = z.infer<typeof KindPaths>;

/** A resource to manage on one host. `params` depend on the kind, and contain markers in place of secrets. */
export const CatalogResource = z.strictObject({
  kind: KindName,
  key: z.string().min(1).max(4096),
  params: JsonObject,
  remove: Removal.optional(),
  parallel: Parallel.optional(),
  onlyIf: OnlyIf.optional(),
  /** Its guards run with write access. */
  guardWrites: z.literal(true).optional(),
  /** The pack that provides the kind. Omitted for built-in kinds. */
  pack: Sha256.optional(),
  /** The paths that a custom kind declares. A built-in kind's paths follow from `params`. */
  paths: KindPaths.optional(),
  source: Source,
});
export type CatalogResource = z.infer<typeof CatalogResource>;

/**
 * The desired resources of one instance, in the order in which they are applied. Addressed by the SHA-256 of its JSON.
 */
export const Catalog = z.strictObject({
  schema: z.literal('rolecall/catalog/1'),
  instance: InstanceId,
  /** The instance's previous names. It takes over whatever was written under them. */
  formerly: z.array(InstanceId).max(8),
  /** If set, restores the state from before this run instead of applying resources. */
  undo: RunId.nullable(),
  resources: z.array(CatalogResource).max(20_000),
  /**
   * Resources that have moved from this instance to another. They change owner and are left untouched.
   */
  elsewhere: z
    .array(z.strictObject({ id: ResourceId, instance: InstanceId }))
    .max(20_000)
    .optional(),
  /**
   * When staging, the catalog that will be applied next. Its resources don't count as pre-existing if staging creates
   * them.
   */
  prepares: Sha256.optional(),
  /** The secrets that the resources refer to. Their values are sealed and sent separately. */
  secrets: z.array(SecretVersion).max(1_000),
});
export type Catalog = z.infer<typeof Catalog>;
