import { z } from 'zod';
import { HostName } from '../ids.ts';

export const RemovalRequest = z.strictObject({
  host: HostName,
  /** Changes nothing, and returns the `report`. */
  dryRun: z.boolean().optional(),
  /** First reissues the host's service certificates for this many days, or until their CA expires. Returns the `report`. */
  certificateDays: z.int().min(1).max(3_650).optional(),
});

/** Something that stops working at a certain time, unless someone acts. */
export const Deadline = z.strictObject({
  /** Milliseconds since the epoch, or null if the time is unknown. */
  at: z.number().nullable(),
  what: z.string(),
});
export type Deadline = z.infer<typeof Deadline>;

/** The consequences of removing a host's agent. */
export const RemovalReport = z.strictObject({
  /** Certificates that expire, and services that still use an earlier one. */
  deadlines: z.array(Deadline),
  /** The features that stop immediately. */
  stops: z.array(z.string()),
  /** The things that stay on the host. */
  stays: z.array(z.strictObject({ title: z.string(), items: z.array(z.string()) })),
  /** The parts of the report that could not be determined. */
  unknown: z.array(z.string()),
});
export type RemovalReport = z.infer<typeof RemovalReport>;
