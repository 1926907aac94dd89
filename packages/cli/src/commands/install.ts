import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { json } from 'node:stream/consumers';
import { dataFolder, ROOT_DATA } from '@rolecall/controller/data-directory';
import { controllerVersion, PROGRAM } from '@rolecall/controller/release';
import type { Output } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { findController } from '../client/address.ts';
import { sendRequest } from '../client/send.ts';
import type { Context } from '../context.ts';
import type { Define } from '../define.ts';
import {
  dataOfService,
  isEnabled,
  isPackaged,
  recentServiceLog,
  removeService,
  restartsOfService,
  startService,
  stateOfService,
  UNIT,
  writeService,
} from '../install/service.ts';
import { SERVICE } from '../install/unit.ts';
import { openClient } from '../open.ts';
import {
  addServeOptions,
  controllerOptions,
  FILE_OPTIONS,
  SERVE_OPTIONS,
  type ServeOptions,
} from '../options/serve-options.ts';

interface Options extends ServeOptions {
  readonly remove?: true;
}

type Status = Pick<Output<'status'>, 'url' | 'version'>;

/** Startup timeout. The first start creates the CAs, which can be slow on a busy machine. */
const START_MS = 60_000;

/** `controller install`: installs the controller as a systemd service. */
export const define: Define = (command, context) => {
  addServeOptions(command)
    .option('--remove', 'uninstall the service, but keep its data')
    .action(async (options: Options) => {
      // Validate the options before writing anything.
      controllerOptions(options);
      if (options.remove !== true) refuseInlineUrl(options, context);
      assertCanInstall();
      const configured = context.options.data ?? context.environment.ROLECALL_DATA;
      const data = resolve(configured ?? dataOfService() ?? dataFolder(configured, context.environment));
      if (options.remove === true) return remove(context, data);
      await install({ ...context, options: { data } }, data, options);
    });
};

/** Every user can read the service's arguments, and the service does not inherit this environment. */
function refuseInlineUrl({ database, databaseFile }: ServeOptions, { environment }: Context): void {
  if (databaseFile !== undefined || (database ?? environment.ROLECALL_DATABASE) === undefined) return;
  throw new ControllerError('usage', 'the service must read its database URL from a file', {
    hint: 'Write the URL to a file with mode 600, and use --database-file.',
  });
}

function assertCanInstall(): void {
  if (!existsSync('/run/systemd/system'))
    throw new ControllerError('no_systemd', 'cannot install the service: it needs Linux, booted with systemd', {
      hint: 'use your own process supervisor to run: controller serve',
    });
  if (process.getuid?.() !== 0)
    throw new ControllerError('not_root', 'installing the service requires root', {
      hint: 'sudo env "PATH=$PATH" controller install',
    });
}

async function install(context: Context, data: string, options: ServeOptions): Promise<void> {
  const before = await statusOf(context);
  if (before !== undefined && stateOfService() !== 'active')
    throw new ControllerError('data_in_use', `a controller is already running on ${data} outside systemd`, {
      hint: 'stop it, then install again; the service will use the existing data',
    });
  const hadData = existsSync(data);
  const isChanged = writeService({ program: [process.execPath, PROGRAM], data, options: serveFlags(options) });
  const isRunning = before?.version === controllerVersion() && isEnabled();
  if (isChanged || !isRunning) startService();
  const { url } = isChanged || !isRunning ? await waitUntilStarted(context) : before;
  const outcome =
    isChanged || !isRunning ? 'is installed and running' : 'is already installed and running (nothing changed)';
  context.stdout.write(
    [
      `the controller ${outcome}, and will start at boot`,
      `  service  ${SERVICE}   (log: journalctl -u rolecall-controller)`,
      `  data     ${data}${hadData ? ' (existing)' : ''}`,
      `  address  ${url}`,
      `next: ${commandPrefix(context, data)} enroll`,
      '',
    ].join('\n'),
  );
}

/** Returns the command prefix that reaches this controller, with `sudo` and `--data` as needed. */
const commandPrefix = ({ environment }: Context, data: string): string =>
  `${environment.SUDO_USER === undefined ? '' : 'sudo '}controller${data === ROOT_DATA ? '' : ` --data ${data}`}`;

/** Returns the status of this machine's controller, even if it is a standby, or undefined if it does not respond. */
async function statusOf(context: Context): Promise<Status | undefined> {
  try {
    const request = {
      method: 'GET',
      path: '/health/leader',
      headers: {},
      body: '',
      signal: AbortSignal.timeout(START_MS),
    };
    const { body, cluster } = await sendRequest(findController(context), request, (error) => error);
    const own = (await json(body)) as Status | object;
    if ('version' in own) return own;
    return cluster.isStandby ? undefined : await openClient(context).call('status', {});
  } catch {
    return undefined;
  }
}

async function waitUntilStarted(context: Context): Promise<Status> {
  const end = performance.now() + START_MS;
  while (performance.now() < end && restartsOfService() === 0) {
    const status = stateOfService() === 'active' ? await statusOf(context) : undefined;
    if (status !== undefined) return status;
    await new Promise((wait) => setTimeout(wait, 200));
  }
  const logLines = recentServiceLog().map((line) => `\n  | ${line}`);
  throw new ControllerError(
    'not_started',
    `the service ${SERVICE} is installed, but failed to start:${logLines.join('')}`,
    {
      hint: 'fix the error in the log (systemd retries every 5 s), or uninstall with `controller install --remove`',
    },
  );
}

function remove({ stdout }: Context, data: string): void {
  if (isPackaged())
    throw new ControllerError('packaged', 'the service was installed by the package rolecall', {
      hint: 'run `apt-get remove rolecall` or `dnf remove rolecall`, which keeps the data',
    });
  const kept = existsSync(data) ? `; its data remains in ${data}` : '';
  stdout.write(
    removeService() ? `removed the service${kept}\n` : `the service is not installed (${UNIT} does not exist)${kept}\n`,
  );
}

/** Converts the given `serve` options back to command-line flags and values. */
const serveFlags = (options: ServeOptions): Readonly<Record<string, string>> =>
  Object.fromEntries(
    SERVE_OPTIONS.flatMap(([name, flag]) => {
      const value = options[name];
      return value === undefined ? [] : [[flag, FILE_OPTIONS.includes(name) ? resolve(value) : value]];
    }),
  );
