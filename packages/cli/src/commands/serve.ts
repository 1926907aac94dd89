import { flushCompileCache } from 'node:module';
import { dataFolder } from '@rolecall/controller/data-directory';
import type { Define } from '../define.ts';
import { pasteable } from '../hints/pasteable.ts';
import { addServeOptions, controllerOptions, type ServeOptions } from '../options/serve-options.ts';
import { waitForShutdownSignal } from '../runs/shutdown-signal.ts';

/** `controller serve`: runs the controller until it receives a signal. */
export const define: Define = (command, context) => {
  addServeOptions(command).action(async (options: ServeOptions) => {
    const { startController } = await import('@rolecall/controller');
    // Node would keep the cache of every module in memory until the process exits.
    flushCompileCache();
    const data = dataFolder(context.options.data, context.environment);
    const controller = await startController({ data, ...controllerOptions(options, context.environment) });
    context.stderr.write(pasteable(`the controller is listening on ${controller.url}; next: controller enroll\n`));
    await waitForShutdownSignal();
    await controller.close();
  });
};
