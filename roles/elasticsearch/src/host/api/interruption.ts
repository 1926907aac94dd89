import { ProgramError } from '@rolecall/roles/program';
import type { Reply, Transport } from './transport.ts';

const SIGNALS = ['SIGHUP', 'SIGINT', 'SIGTERM'] as const;

class Interrupted extends ProgramError {}

/** Starts a cleanup again if the signal strikes it, and only then reports the interruption. */
export const uninterrupted = (cleanUp: () => Promise<unknown>): Promise<unknown> =>
  cleanUp().catch(async (error: unknown) => {
    if (error instanceof Interrupted) await cleanUp();
    throw error;
  });

/**
 * Makes a signal fail the current read, or else the next request. Later ones work, so that the task can clean up. A change
 * that is under way gets its reply first, because the cleanup could otherwise overtake it.
 */
export function interruptible(inner: Transport): Disposable & { readonly transport: Transport } {
  let state: 'running' | 'signalled' | 'cleaning up' = 'running';
  let abandonRequest: (() => void) | undefined;
  // A terminal that closes sends its signal twice, and the second must not stop the cleanup.
  const onSignal = (): void => {
    if (state !== 'running') return;
    state = 'signalled';
    abandonRequest?.();
  };
  const ignoreClosedOutput = (): void => undefined;
  const transport: Transport = (request) =>
    new Promise<Reply>((resolve, reject) => {
      const interrupt = (): void => {
        state = 'cleaning up';
        reject(new Interrupted('interrupted'));
      };
      if (request.method === 'GET') abandonRequest = interrupt;
      if (state === 'signalled') interrupt();
      else inner(request).then(resolve, reject);
    }).finally(() => {
      abandonRequest = undefined;
    });
  for (const signal of SIGNALS) process.on(signal, onSignal);
  process.stdout.on('error', ignoreClosedOutput);
  return {
    transport,
    [Symbol.dispose]() {
      for (const signal of SIGNALS) process.off(signal, onSignal);
      process.stdout.off('error', ignoreClosedOutput);
    },
  };
}
