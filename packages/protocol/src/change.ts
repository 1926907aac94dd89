import { z } from 'zod';
import { KindName } from './ids.ts';
import { Json } from './json.ts';
import { Source } from './source.ts';

/** A property that differs from its desired value. Secret values are never included, and appear as `secret`. */
export const Difference = z.discriminatedUnion('how', [
  /** A plain value. `null` means absent. */
  z.strictObject({ how: z.literal('value'), property: z.string().max(4096), from: Json, to: Json }),
  /** Multi-line text, as a unified diff without the file header. `cut` is true if it was truncated at 16 KiB. */
  z.strictObject({
    how: z.literal('text'),
    property: z.string().max(4096),
    diff: z.string().max(20_000),
    cut: z.boolean(),
  }),
  /** The old or new value contains a secret. */
  z.strictObject({
    how: z.literal('secret'),
    property: z.string().max(4096),
    /** Set by the controller instead of the values, for a reader who may not read file contents. */
    withheld: z.literal(true).optional(),
  }),
]);
export type Difference = z.infer<typeof Difference>;

/**
 * The action on a resource. `run` is for stateless actions such as commands, `keep` leaves an undeclared resource in
 * place, and `restore` reverts to the state before a run.
 */
export const Action = z.enum(['create', 'update', 'remove', 'keep', 'restore', 'run']);
export type Action = z.infer<typeof Action>;

/** A notice about a resource that needs no change, such as a key that expires soon. */
export const Warning = z.strictObject({
  kind: KindName,
  key: z.string().max(4096),
  sentence: z.string().max(500),
  /** A stable code, which `controller explain` describes. Earlier releases and users' roles may omit it. */
  code: z.string().max(64).optional(),
  /** A suggested fix that is more specific than the code's own hint. */
  hint: z.string().max(500).optional(),
});
export type Warning = z.infer<typeof Warning>;

/** A warning and the hosts that reported it. It concerns a resource or, if `kind` is `use`, a use whose probes passed. */
export const RunWarning = z.strictObject({
  kind: z.string(),
  key: z.string(),
  sentence: z.string(),
  code: z.string().optional(),
  hint: z.string().optional(),
  hosts: z.array(z.string()),
});
export type RunWarning = z.infer<typeof RunWarning>;

/** A planned or applied change to one resource of a catalog. */
export const Change = z.strictObject({
  /** The resource's zero-based index in its catalog. */
  index: z.int().min(0),
  kind: KindName,
  key: z.string().max(4096),
  action: Action,
  differences: z.array(Difference).max(200),
  /** The reason, if the resource is kept. In a result, a warning about the write. */
  reason: z.string().max(1024).optional(),
  /** The plan was not approved yet, so it could not check whether this change is needed. `reason` says why. */
  unknown: z.literal(true).optional(),
  source: Source,
});
export type Change = z.infer<typeof Change>;
