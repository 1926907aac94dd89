import { z } from 'zod';
import { KindPaths, OnlyIf, Parallel, Removal } from './catalog.ts';
import { KindName } from './ids.ts';
import { OpaqueJson } from './json.ts';
import { Source } from './source.ts';

/** A resource as declared by a role. If a helper function of the role created it, `source` is that line. */
export const Declared = z.strictObject({
  kind: KindName,
  key: z.string().min(1).max(4096),
  params: z.record(z.string().max(4096), OpaqueJson),
  remove: Removal.optional(),
  parallel: Parallel.optional(),
  onlyIf: OnlyIf.optional(),
  guardWrites: z.literal(true).optional(),
  paths: KindPaths.optional(),
  source: Source,
});
export type Declared = z.infer<typeof Declared>;
