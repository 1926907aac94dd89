import { ResourceError } from '../contract/error.ts';
import type { Completed, Guard, GuardResult, Host } from '../contract/host.ts';

/** Whether the read-only file system may have caused a result that leads to a change. */
export const isObstructed = ({ actsOnSuccess }: Guard, { obstacle, exitCode }: GuardResult): boolean =>
  obstacle !== undefined && (exitCode !== 0 || actsOnSuccess === true);

/**
 * Runs a guard on a read-only file system.
 * @throws ResourceError `guard_read_only` if its result cannot be trusted because of that
 */
export async function runGuard(host: Host, guard: Guard): Promise<Completed> {
  const result: GuardResult = await (host.guard?.(guard) ?? host.query(guard.argv, guard.as));
  if (!isObstructed(guard, result)) return result;
  throw new ResourceError(
    'guard_read_only',
    `the guard failed on the read-only file system (${result.obstacle}). ` +
      'Make it write only to /tmp, or set `guardWrites: true` on the resource.',
  );
}
