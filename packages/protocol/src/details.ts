import { z } from 'zod';
import { orUnknown, text, unknown } from './facts.ts';
import { Json } from './json.ts';
import { Transport } from './needs.ts';

/** A list that may be truncated. If it is, its last entry gives the number of missing items. */
const list = <T extends z.ZodType>(entry: T) => z.array(z.union([entry, unknown]));

/**
 * Facts that operators query but no role depends on. They change more often than `Facts`, so they are sent separately.
 * Unknown fields from newer agents are dropped.
 */
export const Details = z.object({
  /** Whether a reboot is pending, because a package requested one or a newer kernel is installed. */
  reboot: orUnknown(z.object({ required: z.boolean(), packages: z.array(text), kernel: text.nullable() })).optional(),
  /** Available apt upgrades. `lists` is the last date on which the package lists are known to have been current. */
  updates: orUnknown(
    z.object({
      lists: text,
      count: z.int().min(0),
      security: z.int().min(0),
      /** Updates from dnf repositories without advisories, which may be security fixes too. */
      unclassified: z.int().min(0).optional(),
      packages: list(z.object({ name: text, installed: text, candidate: text, security: z.boolean() })),
    }),
  ).optional(),
  /** Listening sockets. `unit` is `null` if it can't be determined, as for kernel sockets. */
  ports: orUnknown(
    list(z.object({ transport: Transport, address: text, port: z.int(), unit: text.nullable() })),
  ).optional(),
  users: orUnknown(
    list(
      z.object({
        name: text,
        uid: z.number(),
        gid: z.number(),
        home: text,
        shell: text,
        /** `set`, `locked` (key login still works) or `none` (no password is required). */
        password: text,
        /** The user's authorized SSH keys. */
        keys: orUnknown(list(z.object({ type: text, fingerprint: text, comment: text }))),
      }),
    ),
  ).optional(),
  groups: orUnknown(list(z.object({ name: text, gid: z.number(), members: z.array(text) }))).optional(),
  /** Loaded kernel modules. */
  modules: orUnknown(list(text)).optional(),
  containers: orUnknown(
    list(z.object({ engine: z.enum(['docker', 'podman']), name: text, image: text, running: z.boolean() })),
  ).optional(),
  /** Cloud metadata from cloud-init: the provider (such as `aws`), region, zone and instance ID. */
  cloud: orUnknown(
    z.object({ name: text.nullable(), region: text.nullable(), zone: text.nullable(), instance: text.nullable() }),
  ).optional(),
  /** Server certificates. `expires` has the form `2027-01-31T08:00:00Z`. */
  certificates: orUnknown(
    list(z.object({ path: text, subject: text, names: z.array(text), issuer: text, expires: text })),
  ).optional(),
  /** Custom facts defined on the host, by file name. */
  local: orUnknown(z.record(z.string(), Json)).optional(),
  /** The groups of facts that are unknown or incomplete, and why. */
  gaps: orUnknown(z.array(z.object({ fact: text, reason: text }))).optional(),
});
export type Details = z.infer<typeof Details>;

/**
 * Parses a host's details group by group. A group that fails validation becomes unknown without affecting the others.
 */
export const detailsIn = (reported: { readonly [group: string]: Json }): Details =>
  Object.fromEntries(
    Object.entries(Details.shape)
      .filter(([group]) => Object.hasOwn(reported, group))
      .map(([group, schema]) => {
        const parsed = schema.safeParse(reported[group]);
        return [group, parsed.success ? parsed.data : { unknown: NOT_UNDERSTOOD }];
      }),
  );

const NOT_UNDERSTOOD = 'the host reported this in an unrecognised format: the agent or the controller is too old';
