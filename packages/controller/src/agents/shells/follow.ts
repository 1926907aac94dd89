import type { ShellEvent, ShellHeld } from '@rolecall/protocol';
import { advanceShellPosition } from '@rolecall/protocol/shell-held';
import type { Hub } from '../../contract/hub.ts';
import { shellOf } from '../../store/commands/shells.ts';
import type { Database } from '../../store/core/database.ts';
import type { OpenShell } from './open-shell.ts';
import { endOf, shellEventsAfter } from './shell-events.ts';

/** Heartbeat interval while idle, so that clients can detect a dead connection. */
const HEARTBEAT_MS = 10_000;

export interface Following {
  readonly database: Database;
  readonly hub: Pick<Hub, 'isLinked'>;
  readonly id: string;
  readonly held: ShellHeld;
  /** Omitted for a replay, which ends after the stored output. */
  readonly open?: OpenShell | undefined;
  readonly signal: AbortSignal;
}

/**
 * Streams a shell's events from the client's position. They all come from the store, so there are no gaps or
 * duplicates.
 */
export async function* follow({ database, hub, id, held, open, signal }: Following): AsyncIterable<ShellEvent> {
  const aborted = new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve(), { once: true }));
  const unfollow = open?.follow();
  let wasConnected = true;
  try {
    for (let position = held; !signal.aborted;) {
      const news = open?.news;
      // Check this before reading, so that the last output and the result are not missed.
      const isOver = open?.isOver(position);
      const shell = await shellOf(database, id);
      if (shell === undefined) return;
      const events = await shellEventsAfter(database, shell, position);
      for (const event of events) {
        yield event;
        position = advanceShellPosition(position, event);
      }
      if (events.length > 0) continue;
      if (open === undefined || news === undefined || isOver) {
        if (shell.ended !== null) yield endOf(shell);
        return;
      }
      const linked = hub.isLinked(shell.host);
      if (linked !== wasConnected) yield { is: 'host', linked };
      wasConnected = linked;
      if ((await updateOrHeartbeat(Promise.race([news, aborted]))) === 'beat') yield { is: 'beat' };
    }
  } finally {
    unfollow?.();
  }
}

async function updateOrHeartbeat(news: Promise<void>): Promise<'news' | 'beat'> {
  let timer: NodeJS.Timeout | undefined;
  const beat = new Promise<'beat'>((resolve) => {
    timer = setTimeout(() => resolve('beat'), HEARTBEAT_MS);
  });
  try {
    return await Promise.race([news.then(() => 'news' as const), beat]);
  } finally {
    clearTimeout(timer);
  }
}
