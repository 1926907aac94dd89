import type { Host } from '@rolecall/resources';
import { workId } from '../../state/work.ts';
import type { WorkDeps } from './deps.ts';

/** An assignment's own commands, such as downloads, run under an index that no resource has. */
export const OWN_INDEX = 999_999;

/** Provides a host for commands that belong to no resource. Their output is not kept. */
export async function withOwnCommands<T>(
  assignment: string,
  hide: readonly string[],
  { commands, binding, ran }: WorkDeps,
  use: (host: Host) => Promise<T>,
): Promise<T> {
  const id = workId(assignment, OWN_INDEX);
  // A previous agent's command may still be running.
  for (const command of await commands.startedFor(id)) await commands.settle(command, () => {});
  try {
    return await use(binding.hostFor({ id, hide, onOutput: () => {} }));
  } finally {
    ran?.take(id);
    await commands.forget(id);
  }
}
