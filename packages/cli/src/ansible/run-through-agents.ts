import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempDisposableSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join } from 'node:path';
import type { DiagnosticText } from '@rolecall/protocol/diagnostic';
import type { Context } from '../context.ts';
import { EXIT } from '../exit.ts';
import { openClient } from '../open.ts';
import { warn as printWarning } from '../warn.ts';
import { exchangeWithRetries } from './exchange.ts';
import { fleetInventory } from './fleet-inventory.ts';
import { hostResolver } from './host-resolver.ts';
import { pluginEnvironment } from './plugin-environment.ts';
import { servePlugins } from './plugin-server.ts';
import { openRunRecord } from './run-record.ts';

export interface AnsibleOptions {
  readonly program: 'ansible' | 'ansible-playbook';
  readonly args: readonly string[];
  readonly overrideWindow?: string;
  readonly allowSsh?: boolean;
  readonly matchNames?: boolean;
}

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
const KILL_AFTER_MS = 10_000;

/** Runs the user's Ansible with Rolecall's plugins, as a recorded run. Returns Ansible's exit code. */
export async function runThroughAgents(context: Context, options: AnsibleOptions): Promise<number> {
  const client = openClient(context);
  using directory = mkdtempDisposableSync(join(tmpdir(), 'rolecall-ansible-'));
  const socket = join(directory.path, 'socket');
  const environment = await pluginEnvironment(context.environment, directory.path, options.allowSsh === true);
  const warn = (text: DiagnosticText): void => printWarning(context, 'inventory', text);
  const resolve = hostResolver({ list: () => client.call('hosts.list', {}), warn, matchNames: options.matchNames });
  const record = await openRunRecord(client, { ...options, resolve });
  let exitCode: number = EXIT.refused;
  try {
    using _server = await servePlugins(socket, {
      callback: (message) => record.receive(message),
      async inventory() {
        const inventory = await fleetInventory(client, warn).catch(record.abort);
        context.stderr.write(`Using all enrolled hosts (${inventory.hosts.length}) as the inventory.\n`);
        return inventory;
      },
      warn,
      resolve,
      exchange: (host, request, signal) => exchangeWithRetries(client, { run: record.run, host, request }, signal),
    });
    exitCode = await runProgram(options, { ...environment, ROLECALL_ANSIBLE_SOCKET: socket }, record.cancelled);
  } finally {
    await record.finish(exitCode);
  }
  record.cancelled.throwIfAborted();
  return exitCode;
}

async function runProgram(
  { program, args }: AnsibleOptions,
  env: NodeJS.ProcessEnv,
  cancelled: AbortSignal,
): Promise<number> {
  const child = spawn(program, args, { env, stdio: 'inherit' });
  const stop = (signal: NodeJS.Signals) => {
    child.kill(signal);
    setTimeout(() => child.kill('SIGKILL'), KILL_AFTER_MS).unref();
  };
  // A terminal sends Ctrl-C to Ansible too, and `pause` can continue after it.
  const forward = (signal: NodeJS.Signals) => (signal === 'SIGINT' && process.stdin.isTTY) || stop(signal);
  for (const signal of SIGNALS) process.on(signal, forward);
  cancelled.addEventListener('abort', () => stop('SIGTERM'));
  try {
    const [code, signal] = (await once(child, 'exit')) as [number | null, NodeJS.Signals];
    return code ?? 128 + constants.signals[signal];
  } finally {
    for (const signal of SIGNALS) process.off(signal, forward);
  }
}
