import { join, resolve } from 'node:path';
import { type Standalone, startController } from '@rolecall/controller';
import { dataFolder } from '@rolecall/controller/data-directory';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Command } from 'commander';
import type { Context, GlobalOptions } from '../context.ts';
import { NEED_A_SERVER } from '../hints/pasteable.ts';

/** A controller in this process, which listens only on loopback. */
export interface StandaloneController extends Standalone, AsyncDisposable {
  readonly port: number;
  /** The global options that select it. */
  readonly options: Required<Pick<GlobalOptions, 'controller' | 'data'>>;
}

/** Returns the state directory that the user selected, if any. */
export const chosenFolder = ({ options, environment }: Context): string | undefined =>
  options.data ?? environment.ROLECALL_DATA;

/** By default, the state is kept apart from that of a real controller on the same machine. */
const standaloneFolder = (context: Context): string =>
  resolve(chosenFolder(context) ?? `${dataFolder(undefined, context.environment)}-standalone`);

export async function startStandalone(
  context: Context,
  data = standaloneFolder(context),
): Promise<StandaloneController> {
  if ((context.options.controller ?? context.options.context) !== undefined)
    throw new ControllerError(
      'usage',
      '--controller and --context cannot be combined with --ssh, --local or --standalone',
    );
  const { port, standalone, close } = await startController({ data, port: 0, logLevel: 'silent', standalone: true });
  if (standalone === undefined) throw new Error('the controller did not start in standalone mode');
  return {
    ...standalone,
    port,
    options: { data, controller: join(data, 'control.sock') },
    [Symbol.asyncDispose]: close,
  };
}

/** Implements `--standalone`: starts the controller, and points the program's options at it. */
export async function selectStandalone(
  context: Context,
  program: Command,
  command: Command,
  opened: AsyncDisposableStack,
): Promise<void> {
  if (NEED_A_SERVER.includes(command.name()))
    throw new ControllerError('usage', `--standalone cannot be used with ${command.name()}`);
  // These start the controller themselves.
  if (command.opts().ssh || command.opts().local) return;
  const { options } = opened.use(await startStandalone(context));
  for (const [name, value] of Object.entries(options)) program.setOptionValue(name, value);
}
