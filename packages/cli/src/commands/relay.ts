import { join } from 'node:path';
import { dataFolder } from '@rolecall/controller/data-directory';
import { parseByteSize } from '@rolecall/protocol/byte-size';
import type { Define } from '../define.ts';
import { wholeNumber } from '../options/whole-number.ts';
import { waitForShutdownSignal } from '../runs/shutdown-signal.ts';

interface Options {
  readonly join?: string;
  readonly port?: string;
  readonly cacheSize: string;
}

/** `controller relay`: runs a relay until it receives a signal. */
export const define: Define = (command, context) => {
  command
    .option('--join <token>', 'the token from "controller relays add", for the first start (or ROLECALL_RELAY_TOKEN)')
    .option('--port <port>', "port to listen on (default: the port in the relay's URL)")
    .option('--cache-size <size>', 'disk space for cached artifacts', '10GiB')
    .action(async (options: Options) => {
      const { startRelay } = await import('@rolecall/controller/relay');
      const relay = await startRelay({
        directory: join(dataFolder(context.options.data, context.environment), 'relay'),
        token: options.join ?? (context.environment.ROLECALL_RELAY_TOKEN || undefined),
        port: options.port === undefined ? undefined : wholeNumber('--port', options.port, 65_535),
        cacheBytes: parseByteSize(options.cacheSize),
      });
      context.stderr.write(`the relay is listening on ${relay.url}; next: controller enroll --relay ${relay.name}\n`);
      await waitForShutdownSignal();
      await relay.close();
    });
};
