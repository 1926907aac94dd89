import { z } from 'zod';
import type { FaultCode } from './codes/errors.ts';

/**
 * The final status of a host, instance or resource. `unknown` is for a job whose host was lost while it ran, and for an
 * instance whose health a rollout could not judge.
 */
export const Outcome = z.enum(['ok', 'changed', 'removed', 'failed', 'skipped', 'unreachable', 'cancelled', 'unknown']);
export type Outcome = z.infer<typeof Outcome>;

/** A user-facing error, optionally with the failed command, its last output and a hint. */
export const Fault = z.strictObject({
  /** A stable, machine-readable code, such as `command_failed`. */
  code: z.string().max(64) as unknown as z.ZodType<FaultCode, string>,
  /** One sentence that states what failed and where. */
  message: z.string().max(4096),
  /** The command line, with secrets redacted. Agents before 0.3.0 do not quote its arguments. */
  command: z.string().max(4096).optional(),
  /** Up to 20 of the command's last output lines. */
  lastLines: z.array(z.string().max(2048)).max(20).optional(),
  /** A suggested fix. */
  hint: z.string().max(2048).optional(),
});
export type Fault = z.infer<typeof Fault>;
