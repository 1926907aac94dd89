import type { HostName, ShellRow } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { NOTHING_HELD } from '@rolecall/protocol/shell-held';
import { shellLine } from '@rolecall/protocol/shell-quote';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import { openClient } from '../open.ts';
import { attach, localTerminalSize } from '../shell/attach.ts';
import { replay } from '../shell/replay.ts';
import { table } from '../views/table.ts';

interface Options {
  readonly list?: boolean;
  readonly json?: boolean;
  readonly attach?: string;
  readonly replay?: string;
  readonly speed: string;
}

/** Amount of earlier output to show when reattaching, in bytes. */
const SCROLLBACK_BYTES = 64 * 1024;

/** `controller shell HOST [-- COMMAND]`: opens a terminal on a host over its agent's existing connection. */
export const define: Define = (command, context) => {
  command
    .argument('[host]', 'the name of the host')
    .argument('[command...]', "the program and its arguments, after -- (default: root's login shell)")
    .option('--list', "list your shells (admins see everyone's)")
    .option('--json', 'with --list: output as JSON')
    .option('--attach <id>', 'reattach to a running shell')
    .option('--replay <id>', 'replay a recorded shell session')
    .option('--speed <factor>', 'playback speed multiplier', '1')
    .addHelpText(
      'after',
      `
Type ~. at the start of a line to detach. The shell keeps running for 15 minutes. Output is recorded; keystrokes are not.
If input or output is not a terminal, the program uses pipes: controller shell db-1 -- psql < query.sql`,
    )
    .passThroughOptions()
    .action(async (host: string | undefined, args: readonly string[], options: Options) => {
      if (options.list === true) return list(context, options.json === true);
      if (options.replay !== undefined)
        return replay(openClient(context), context, options.replay, parseSpeed(options.speed));
      process.exitCode = await (options.attach === undefined
        ? open(context, host, args[0] === '--' ? args.slice(1) : args)
        : reattach(context, options.attach));
    });
};

async function open(context: Context, host: string | undefined, argv: readonly string[]): Promise<number> {
  if (host === undefined)
    throw new ControllerError('usage', 'a host is required', {
      hint: 'for example: controller shell db-1; to list hosts, run: controller hosts',
    });
  const client = openClient(context);
  const size = localTerminalSize(context);
  const { id } = await client.call('shell.open', {
    host: host as HostName,
    ...(argv.length === 0 ? {} : { argv: [...argv] }),
    ...(size === undefined ? {} : { size }),
  });
  return attach(client, context, id, NOTHING_HELD);
}

async function reattach(context: Context, id: string): Promise<number> {
  const client = openClient(context);
  const [shell] = await client.call('shell.list', { id, most: 1 });
  if (shell === undefined || shell.ended !== null)
    throw new ControllerError('shell_ended', `shell ${id} is not running`, {
      hint: 'to list shells, run: controller shell --list',
    });
  const size = localTerminalSize(context);
  if (size !== undefined && shell.tty) await client.call('shell.resize', { id, size });
  return attach(client, context, id, {
    ...NOTHING_HELD,
    terminal: shell.tty ? Math.max(0, shell.recorded - SCROLLBACK_BYTES) : 0,
  });
}

async function list(context: Context, asJson: boolean): Promise<void> {
  const rows = await openClient(context).call('shell.list', { most: 1_000 });
  context.stdout.write(
    asJson
      ? `${JSON.stringify({ schema: 'rolecall/shells/1', rows })}\n`
      : table(['ID', 'HOST', 'OPERATOR', 'STARTED', 'ENDED', 'COMMAND'], rows.map(asCells)),
  );
}

const asCells = ({ id, host, operator, started, ended, exitCode, signal, argv }: ShellRow): string[] => [
  id,
  host,
  operator,
  new Date(started).toISOString(),
  ended === null ? 'running' : `${new Date(ended).toISOString()} (${signal ?? exitCode ?? 'unknown'})`,
  argv === null ? 'login shell' : shellLine(argv),
];

function parseSpeed(text: string): number {
  const speed = Number(text);
  if (speed > 0 && speed <= 1_000) return speed;
  throw new ControllerError('usage', `--speed must be a positive number up to 1000, got "${text}"`);
}
