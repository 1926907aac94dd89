import { z } from 'zod';
import { Change } from './change.ts';
import { AssignmentId, ResourceId } from './ids.ts';
import { Fault, Outcome } from './outcome.ts';
import { SideEffects } from './side-effects.ts';

const counts = z.strictObject({
  ok: z.int().min(0),
  changed: z.int().min(0),
  removed: z.int().min(0),
  failed: z.int().min(0),
  skipped: z.int().min(0),
});

/** A command that ran to change a resource, with its arguments joined by spaces, and its duration. */
export const RanCommand = z.strictObject({ command: z.string().max(500), durationMs: z.number().min(0) });
export type RanCommand = z.infer<typeof RanCommand>;

/**
 * A report of a host's progress. The agent writes it to disk before sending it, and keeps it until it is acknowledged.
 */
export const Report = z.discriminatedUnion('report', [
  z.strictObject({ report: z.literal('accepted'), assignment: AssignmentId }),
  /** A resource whose outcome wasn't `ok`. Unchanged resources are only counted. */
  z.strictObject({
    report: z.literal('resource'),
    assignment: AssignmentId,
    change: Change,
    outcome: Outcome,
    durationMs: z.number().min(0),
    fault: Fault.optional(),
    /** The first commands that ran. For a batch, they are all listed under its first resource. */
    commands: z.array(RanCommand).max(10).optional(),
  }),
  z.strictObject({
    report: z.literal('finished'),
    assignment: AssignmentId,
    outcome: Outcome,
    counts,
    /** True if a service was started, restarted or reloaded, which makes the probes necessary. */
    disturbed: z.boolean(),
    /** For a job, the tail of its last command's stdout: up to 16 KiB of UTF-8. */
    output: z.string().max(16_384).optional(),
    sideEffects: SideEffects.optional(),
    /** The resources that are as they were before the run, because a failed restart was undone. */
    undone: z.array(ResourceId).max(20_000).optional(),
    fault: Fault.optional(),
  }),
  /** An ad-hoc command has finished. */
  z.strictObject({
    report: z.literal('command'),
    command: z.string().max(64),
    exitCode: z.int().min(0).max(255).nullable(),
    signal: z.string().max(32).nullable(),
    /** The total output over all streams, so that a reader knows when it has everything. */
    bytes: z.int().min(0).optional(),
    /** The value of a secret was replaced with `***` in the output. */
    redacted: z.literal(true).optional(),
    fault: Fault.optional(),
  }),
]);
export type Report = z.infer<typeof Report>;
export type ReportOf<K extends Report['report']> = Extract<Report, { report: K }>;
