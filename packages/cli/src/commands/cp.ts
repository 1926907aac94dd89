import { ControllerError } from '@rolecall/protocol/controller-error';
import { download } from '../copy/download.ts';
import { upload } from '../copy/upload.ts';
import type { Define } from '../define.ts';
import { openClient } from '../open.ts';
import { durationWithin } from '../options/duration.ts';

interface Options {
  readonly mode?: string;
  readonly timeout: string;
}

const EXAMPLES = `
Examples:
  controller cp fix.sh 'web-*:/root/' --mode 755  # to many hosts
  controller cp tier=web:/var/log/syslog logs     # from many hosts, to logs/HOST/syslog`;

/** Splits `HOSTS:/PATH`. As with scp, a local path that looks like that needs a leading `./`. */
function remoteOf(text: string): { readonly where: string; readonly path: string } | undefined {
  const [, where, path] = /^([^./].*?):(\/.*)$/s.exec(text) ?? [];
  return where === undefined || path === undefined ? undefined : { where, path };
}

/** `controller cp SOURCE DESTINATION`: copies one file to or from all matching hosts. */
export const define: Define = (command, context) => {
  command
    .argument('<source>', 'a local file, or HOSTS:/PATH')
    .argument('<destination>', 'HOSTS:/PATH, or a local directory')
    .option('--mode <octal>', 'the mode on the hosts (default: that of the existing file, or else of the source)')
    .option('--timeout <duration>', 'give up after this long', '1h')
    .addHelpText('after', EXAMPLES)
    .action(async (source: string, destination: string, { mode, timeout }: Options) => {
      const [from, to] = [remoteOf(source), remoteOf(destination)];
      const remote = from ?? to;
      if (remote === undefined || (from && to))
        throw new ControllerError('usage', 'exactly one of the two paths must have the form HOSTS:/PATH');
      if (mode !== undefined && (from !== undefined || !/^[0-7]{3,4}$/.test(mode)))
        throw new ControllerError('usage', '--mode takes an octal mode such as 640, and only when copying to hosts');
      const transfer = { context, ...remote, timeoutMs: durationWithin('--timeout', timeout, '1s', '1d') };
      const client = openClient(context);
      process.exitCode = await (from
        ? download(client, transfer, destination)
        : upload(client, transfer, source, mode));
    });
};
