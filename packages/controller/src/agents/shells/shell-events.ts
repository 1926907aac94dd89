import type { OutputStream, ShellEvent, ShellHeld } from '@rolecall/protocol';
import { outputAfter } from '../../store/commands/output.ts';
import { type StoredShell, type StoredSize, sizesAfter } from '../../store/commands/shells.ts';
import type { Database } from '../../store/core/database.ts';

/** Number of output chunks read per query. */
const PAGE_SIZE = 32;

const streamsOf = ({ tty }: StoredShell): readonly OutputStream[] => (tty ? ['terminal'] : ['stdout', 'stderr']);

const sizeEvent = ({ at, columns, rows }: StoredSize): ShellEvent => ({ is: 'size', at, size: { columns, rows } });

/** Returns the next batch of a shell's output, interleaved with its resize events. Empty if there is nothing new. */
export async function shellEventsAfter(
  database: Database,
  shell: StoredShell,
  held: ShellHeld,
): Promise<readonly ShellEvent[]> {
  const sizes = await sizesAfter(database, shell.id, held.sizes);
  const events: ShellEvent[] = [];
  let hasMore = false;
  for (const stream of streamsOf(shell)) {
    const chunks = await outputAfter(database, { host: shell.host, of: shell.id, stream }, held[stream], PAGE_SIZE);
    hasMore ||= chunks.length === PAGE_SIZE;
    for (const { at, offset, bytes } of chunks) {
      while (sizes[0] !== undefined && sizes[0].at <= at) events.push(...sizes.splice(0, 1).map(sizeEvent));
      events.push({ is: 'output', at, stream, offset, bytes: Buffer.from(bytes).toString('base64') });
    }
  }
  return hasMore ? events : [...events, ...sizes.map(sizeEvent)];
}

export const endOf = ({ ended, exitCode, signal, fault }: StoredShell): ShellEvent => ({
  is: 'ended',
  at: ended ?? 0,
  exitCode,
  signal,
  fault,
});
