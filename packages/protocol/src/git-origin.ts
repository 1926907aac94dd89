import { z } from 'zod';

const ObjectId = z.string().regex(/^([0-9a-f]{40}|[0-9a-f]{64})$/);

/** The commit that a run's site came from, as reported by the client. */
export const GitOrigin = z.strictObject({
  /** The remote's URL without credentials, or null if there is no remote named `origin`. */
  repository: z.string().max(2_000).nullable(),
  commit: ObjectId,
  /** Identifies the commit's files, so it survives a squash or a rebase. */
  tree: ObjectId,
  author: z.string().max(500),
  /** Whether the working tree differed from the commit. */
  dirty: z.boolean(),
});
export type GitOrigin = z.infer<typeof GitOrigin>;

/** `propose` submits a plan for review. With `require`, a plan fails unless it equals the submitted one. */
export const ReviewMode = z.enum(['propose', 'require']);
