import { z } from 'zod';
import { Acceptances } from './acceptance.ts';
import { ControllerBackupSettings } from './backups/controller-backup.ts';
import { HostName, Tag, UseName, UseOrJob } from './ids.ts';
import { Json, JsonObject } from './json.ts';
import { Needs } from './needs.ts';
import { CustomKind } from './pack.ts';
import { RecipeName, UnsupportedOperation } from './recipe.ts';
import { RolloutSettings } from './rollout.ts';
import { SecretName } from './secret.ts';
import { SiteRequirements } from './site-requirements.ts';
import { Source } from './source.ts';

/**
 * A reference to another use's output, written in parameters as `{ "$output": { use, scope, path } }`. `path` selects
 * within the value that `scope` chooses:
 * - `hosts`: a list with one value per host, sorted by host name
 * - `host`: the value of the only host
 * - `cluster`: the cluster's single value
 * - `job`: the outputs of its jobs, by name
 */
export const OutputReference = z.strictObject({
  $output: z.strictObject({
    use: UseName,
    scope: z.enum(['hosts', 'host', 'cluster', 'job']),
    path: z.array(z.string().max(256)).max(16),
  }),
});
export type OutputReference = z.infer<typeof OutputReference>;

/**
 * A reference to a host property that is known before any run, such as its address: `{ "$host": { name, path } }`. It
 * doesn't create a dependency.
 */
export const HostReference = z.strictObject({
  $host: z.strictObject({ name: HostName, path: z.array(z.string().max(256)).max(16) }),
});
export type HostReference = z.infer<typeof HostReference>;

/** A reference to the addresses of the site's hosts that have these labels. It doesn't create a dependency. */
export const AddressesReference = z.strictObject({
  $addresses: z.strictObject({
    labels: z.record(z.string().max(63), z.string().max(255)),
    network: z.string().max(256).optional(),
  }),
});
export type AddressesReference = z.infer<typeof AddressesReference>;

/** A string with embedded references: `{ "$text": ["http://", { "$host": … }, ":80"] }`. */
export const TextWithValues = z.strictObject({
  $text: z.array(z.union([z.string(), OutputReference, HostReference])).max(1_000),
});
export type TextWithValues = z.infer<typeof TextWithValues>;

/** Selects hosts by name, by labels (all must match), or by facts. */
export const Selector = z.discriminatedUnion('by', [
  z.strictObject({ by: z.literal('name'), hosts: z.array(z.string().max(255)).max(20_000) }),
  z.strictObject({ by: z.literal('label'), labels: z.record(z.string().max(63), z.string().max(255)) }),
  /** A fact query expression. */
  z.strictObject({ by: z.literal('facts'), query: z.string().max(4096) }),
]);
export type Selector = z.infer<typeof Selector>;

/** The functions that a role can define. The evaluator is only called for those that the role lists. */
export const RolePart = z.enum([
  'observe',
  'decide',
  'order',
  'frozen',
  'stage',
  'drain',
  'undrain',
  'resources',
  'warnings',
  'probe',
  'clusterProbe',
  'jobs',
  'drillParams',
  'outputs',
  'clusterOutputs',
]);
export type RolePart = z.infer<typeof RolePart>;

export const RoleDocument = z.strictObject({
  name: UseName,
  needs: Needs,
  cluster: z.strictObject({
    /** The allowed cluster sizes. Empty allows any. */
    sizes: z.array(z.int().min(1)).max(64),
    /** The number of hosts in a drill, if `sizes` does not apply to it. */
    drillSize: z.int().min(1).optional(),
    /** Members must have different values for this label. */
    apartBy: z.string().max(63).optional(),
    /** The number of members that may be down at the same time during a change. */
    maxUnavailable: z.int().min(1),
    /** All members change at the same time or not at all, and only after all of them are staged. */
    together: z.boolean(),
    /** Resources (`KIND:KEY`) that make all members change at the same time if they trigger a restart. */
    togetherOn: z.array(z.string().max(4160)).max(64).optional(),
    /** The minimum cluster size in a `production` site. */
    leastInProduction: z.int().min(1).optional(),
  }),
  rollout: RolloutSettings.optional(),
  /** Files that a member generates once and that hold its identity. They are backed up, and their loss is detected. */
  identity: z.array(z.string().max(4096)).max(64).optional(),
  /** New software may rewrite the role's data, so such a change is never rolled back automatically. */
  storesData: z.literal(true).optional(),
  /** Other roles' packages and downloads do not depend on anything that this role does. */
  selfContained: z.literal(true).optional(),
  /** The role only declares requirements and doesn't manage anything on its hosts. */
  declaredOnly: z.literal(true).optional(),
  /** Drift is repaired automatically when it is detected. */
  repairsDrift: z.literal([true, 'immediately']).optional(),
  /** A note for plans that are limited to some of the role's hosts. */
  limitWarning: z.string().max(500).optional(),
  /** The parameters whose secrets can be rotated, and the cluster output that clients must take user names from. */
  rotation: z
    .strictObject({ secrets: z.array(z.string().max(256)).max(64), loginOutput: z.string().max(256).optional() })
    .optional(),
  has: z.array(RolePart),
  /** The role's recipes. Omitted if there are none. */
  recipes: z.array(RecipeName).optional(),
  /** For each unsupported operation, the reason and the alternative, as a sentence without a full stop. */
  cannot: z.partialRecord(UnsupportedOperation, z.string().min(1).max(500)).optional(),
  /** Resource kinds that the role provides. Omitted if there are none. */
  kinds: z.array(CustomKind).max(32).optional(),
  source: Source,
});
export type RoleDocument = z.infer<typeof RoleDocument>;

/** One use of a role in a site, created by `role.on(where, params)`. */
export const UseDocument = z.strictObject({
  use: UseName,
  role: UseName,
  select: Selector,
  /**
   * The parameters as written, with output references and secret markers. They haven't been validated against the
   * role's schema yet.
   */
  params: JsonObject,
  /** Explicit dependencies on other uses or their jobs. */
  after: z.array(UseOrJob).max(256),
  /** Tags that select this use, in addition to its own name and its role's. */
  tags: z.array(Tag).max(64).optional(),
  rollout: RolloutSettings.optional(),
  /** How many hosts may fail in the uses of a group before the run stops. Those in `except` may not. */
  tolerate: z
    .strictObject({ group: UseName, failures: z.int().min(0), except: z.array(HostName).max(20_000).optional() })
    .optional(),
  /** The use is planned during the apply, once its dependencies have finished. */
  plansLate: z.boolean().optional(),
  source: Source,
});
export type UseDocument = z.infer<typeof UseDocument>;

/** A site's parameters as entered, by name. */
export const SiteParameters = z.record(z.string().max(255), z.string().max(100_000));

/** A site in serialized form. */
export const SiteDocument = z.strictObject({
  name: z
    .string()
    .max(63)
    .regex(/^[a-z0-9][a-z0-9-]*$/, 'a site name may only contain lowercase letters, digits and "-"'),
  hosts: z.record(
    HostName,
    z.strictObject({
      labels: z.record(z.string().max(63), z.string().max(255)),
      address: z.string().max(255).optional(),
      source: Source,
    }),
  ),
  /** Queries for more hosts. A plan adds the enrolled hosts that match to `hosts`. */
  enrolled: z
    .array(z.strictObject({ query: z.string().max(4096), automatic: z.boolean(), source: Source }))
    .max(64)
    .optional(),
  roles: z.array(RoleDocument).max(1_000),
  uses: z.array(UseDocument).max(1_000),
  /** Renames, from old name to new. The new name takes over whatever was written under the old one. */
  moved: z.strictObject({ uses: z.record(UseName, UseName), hosts: z.record(HostName, HostName) }),
  secrets: z
    .array(
      z.strictObject({
        name: SecretName,
        generate: z.int().min(16).max(1024).optional(),
        /** In characters. */
        minLength: z.int().min(1).max(32_768).optional(),
        /** Example values from documentation or templates, which aren't secret. */
        samples: z.array(z.string().max(1024)).max(64).optional(),
        source: Source,
      }),
    )
    .max(1_000),
  wants: SiteRequirements.optional(),
  acceptWarnings: Acceptances.optional(),
  controllerBackup: ControllerBackupSettings.optional(),
  rollout: RolloutSettings.optional(),
  source: Source,
});
export type SiteDocument = z.infer<typeof SiteDocument>;

/** A host as seen by a role. */
export const Member = z.strictObject({
  name: HostName,
  address: z.string().max(255),
  labels: z.record(z.string(), z.string()),
  /** The stored facts, without volatile metrics, and without services and packages, which roles change. */
  facts: Json,
});
export type Member = z.infer<typeof Member>;
