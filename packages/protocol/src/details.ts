import { z } from 'zod';
import { orUnknown, text, unknown } from './facts.ts';
import { Json } from './json.ts';
import { Transport } from './needs.ts';

/** A list of a host may be longer than there is room for: its last entry says then how many are missing. */
const list = <T extends z.ZodType>(entry: T) => z.array(z.union([entry, unknown]));

/**
 * Facts that people ask about and that no role depends on. They change more often than those of `Facts`, so they travel by themselves.
 * What a later agent says beyond this is left out.
 */
export const Details = z.object({
  /** Whether the host waits for a reboot: a package asked for one, or a newer kernel is installed than the one that runs. */
  reboot: orUnknown(z.object({ required: z.boolean(), packages: z.array(text), kernel: text.nullable() })).optional(),
  /** What apt would bring up to date, by lists of the day `lists`. */
  updates: orUnknown(
    z.object({
      lists: text,
      count: z.int().min(0),
      security: z.int().min(0),
      packages: list(z.object({ name: text, installed: text, candidate: text, security: z.boolean() })),
    }),
  ).optional(),
  /** What listens, and for whom: the unit is `null` where it cannot be told, as for the kernel's own. */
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
        /** `set`; `locked`, which keeps nobody from logging in by a key; `none`, which is asked for none. */
        password: text,
        /** Who logs in by a key. */
        keys: orUnknown(list(z.object({ type: text, fingerprint: text, comment: text }))),
      }),
    ),
  ).optional(),
  groups: orUnknown(list(z.object({ name: text, gid: z.number(), members: z.array(text) }))).optional(),
  /** Of the kernel. */
  modules: orUnknown(list(text)).optional(),
  containers: orUnknown(
    list(z.object({ engine: z.enum(['docker', 'podman']), name: text, image: text, running: z.boolean() })),
  ).optional(),
  /** As cloud-init names it: `aws`, its region and zone, and the id of the machine there. */
  cloud: orUnknown(
    z.object({ name: text.nullable(), region: text.nullable(), zone: text.nullable(), instance: text.nullable() }),
  ).optional(),
  /** Of servers; `expires` as `2027-01-31T08:00:00Z`. */
  certificates: orUnknown(
    list(z.object({ path: text, subject: text, names: z.array(text), issuer: text, expires: text })),
  ).optional(),
  /** What the owners of the host say of it, by the name of the file that says so. */
  local: orUnknown(z.record(z.string(), Json)).optional(),
  /** The groups of facts that are unknown or incomplete, and why. */
  gaps: orUnknown(z.array(z.object({ fact: text, reason: text }))).optional(),
});
export type Details = z.infer<typeof Details>;

/** What a host says, group by group: one that this side does not understand is unknown and takes no other with it. */
export const detailsIn = (said: { readonly [group: string]: Json }): Details =>
  Object.fromEntries(
    Object.entries(Details.shape)
      .filter(([group]) => Object.hasOwn(said, group))
      .map(([group, schema]) => {
        const read = schema.safeParse(said[group]);
        return [group, read.success ? read.data : { unknown: NOT_UNDERSTOOD }];
      }),
  );

const NOT_UNDERSTOOD = 'the host says this in a way that its controller does not understand: one of the two is too old';
