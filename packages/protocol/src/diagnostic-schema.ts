import { z } from 'zod';

/** A refusal, warning or note, as users see it. */
export const Diagnostic = z.strictObject({
  code: z.string(),
  severity: z.enum(['error', 'warning', 'note']),
  /** The site, a use, an instance, a host, a place in the source, or a resource as `KIND KEY`. */
  subject: z.string(),
  /** The hosts that reported it, if it came from hosts. */
  hosts: z.array(z.string()).readonly(),
  message: z.string(),
  hint: z.string(),
  /** The site's reason for accepting this warning. */
  accepted: z.string().optional(),
});
export type Diagnostic = Readonly<z.infer<typeof Diagnostic>>;
