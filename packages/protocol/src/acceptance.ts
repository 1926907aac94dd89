import { z } from 'zod';

/** A site's decision to live with a warning. */
export const Acceptance = z.strictObject({
  code: z.string().max(64),
  reason: z.string().trim().min(1, 'say why the warning is acceptable').max(500),
  /** Limits it to the warnings with this subject, such as `redis` or `file /etc/motd`. */
  subject: z.string().min(1).max(4200).optional(),
});
export type Acceptance = z.infer<typeof Acceptance>;

export const Acceptances = z.array(Acceptance).max(200);
