import { debounceSignal } from './debounce-signal.ts';

/** Resolves on the first SIGINT or SIGTERM. A second signal exits immediately. */
export const waitForShutdownSignal = (): Promise<void> =>
  new Promise((resolve) => {
    let isStopping = false;
    const stop = debounceSignal(() => {
      if (isStopping) process.exit(130);
      isStopping = true;
      resolve();
    });
    for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, stop);
  });
