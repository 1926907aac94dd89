import type { RunId, StoredEvent } from '@rolecall/protocol';
import { diagnosticsOf } from '@rolecall/protocol/run-diagnostics';
import type { RunView } from '@rolecall/protocol/run-view';
import type { Client } from '../client/client.ts';
import { RefusedError } from '../client/client.ts';
import type { LiveView } from '../views/live.ts';
import { watchDisk } from '../watch-disk.ts';
import { debounceSignal } from './debounce-signal.ts';
import { JobOutput } from './job-output.ts';

/** How long to keep reconnecting. A controller restart takes much less than this. */
const RECONNECT_TIMEOUT_MS = 120_000;
const RETRY_MS = 1_000;

/**
 * Follows a run until it finishes, reconnecting if the controller restarts. The first Ctrl-C stops new work from
 * starting, the second cancels work in progress, and the third detaches immediately. The run itself lives on the
 * controller.
 */
export async function watchRun(
  client: Client,
  run: RunId,
  view: LiveView,
  stderr: NodeJS.WriteStream,
): Promise<RunView> {
  const detach = new AbortController();
  const output = new JobOutput(client, run, (line) => view.say(line));
  const see = (event: StoredEvent): void => {
    view.see(event);
    output.see(event);
  };
  const onInterrupt = interruptHandler(client, run, detach, stderr);
  process.on('SIGINT', onInterrupt);
  const stopWatchingDisk = watchDisk(client, (line) => stderr.write(`${line}\n`));
  try {
    await followEvents(client, run, see, detach.signal, stderr);
  } catch (error) {
    if (!detach.signal.aborted) throw error;
  } finally {
    process.off('SIGINT', onInterrupt);
    stopWatchingDisk();
    output.close(diagnosticsOf(view.end()));
  }
  // Ends the view again, because the jobs may have printed more.
  return view.end();
}

async function followEvents(
  client: Client,
  run: RunId,
  see: (event: StoredEvent) => void,
  signal: AbortSignal,
  stderr: NodeJS.WriteStream,
): Promise<void> {
  let after = 0;
  let isFinished = false;
  let lostAt: number | undefined;
  for (;;) {
    try {
      for await (const event of client.stream('runs.events', { run, after, follow: true }, signal)) {
        // The stream is about to end. Breaking out early would close the connection, which the next call can reuse.
        if (isFinished) continue;
        see(event);
        after = event.seq;
        lostAt = undefined;
        isFinished = event.body.event === 'finished';
      }
    } catch (error) {
      if (isFinished) return;
      if (signal.aborted || error instanceof RefusedError) throw error;
      if (lostAt !== undefined && performance.now() - lostAt > RECONNECT_TIMEOUT_MS) throw error;
    }
    if (isFinished) return;
    if (lostAt === undefined)
      stderr.write(
        'lost the connection to the controller; the run continues, and output will resume after reconnecting\n',
      );
    lostAt ??= performance.now();
    await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
  }
}

function interruptHandler(client: Client, run: RunId, detach: AbortController, stderr: NodeJS.WriteStream): () => void {
  let pressed = 0;
  return debounceSignal(() => {
    pressed += 1;
    if (pressed > 2) detach.abort();
    else {
      stderr.write(
        pressed === 1
          ? '\nwaiting for work in progress to finish; press Ctrl-C again to cancel it\n'
          : '\ncancelling; press Ctrl-C again to exit\n',
      );
      void client.call('runs.cancel', { run }).catch(() => detach.abort());
    }
  });
}
