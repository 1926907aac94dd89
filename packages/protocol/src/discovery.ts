import { z } from 'zod';
import { Source } from './source.ts';

export const FINDING_KINDS = [
  'package',
  'repository',
  'file',
  'unit',
  'cron',
  'sudo',
  'sysctl',
  'program',
  'user',
  'group',
  'key',
  'listener',
  'container',
  'mount',
  'drift',
] as const;

/** A resource that reproduces a finding. `call` is the name of its SDK function. */
export const DiscoveredResource = z.strictObject({
  call: z.enum(['group', 'user', 'pkg', 'directory', 'file', 'link', 'absent', 'authorizedKey', 'sysctl', 'service']),
  key: z.string(),
  params: z.record(z.string(), z.union([z.string(), z.number(), z.boolean(), z.array(z.string())])),
});
export type DiscoveredResource = z.infer<typeof DiscoveredResource>;

/** Something on a host that neither its distribution nor a site accounts for. */
export const Discovered = z.strictObject({
  kind: z.enum(FINDING_KINDS),
  name: z.string(),
  detail: z.string(),
  /** Distinguishes findings whose contents differ. It is never shown, because it may be the hash of a password. */
  digest: z.string().optional(),
  /** The mode of the file, or of a directory above it, keeps other users from reading it. */
  isPrivate: z.boolean().optional(),
  /** The reason that a site gives for accepting it. */
  accepted: z.string().optional(),
  /** Only sent on request. A file's `content` is base64. Omitted if the finding cannot be turned into code. */
  resources: z.array(DiscoveredResource).optional(),
  /** For drift: the declaration, and the edit unless the file is private. */
  source: Source.optional(),
  diff: z.string().optional(),
});
export type Discovered = z.infer<typeof Discovered>;

/** The output of `agent discover`. `gaps` lists what could not be read. */
export const Discovery = z.strictObject({ findings: z.array(Discovered), gaps: z.array(z.string()) });
export type Discovery = z.infer<typeof Discovery>;
