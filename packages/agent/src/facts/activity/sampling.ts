import { MAX_HEALTH_LISTENERS, MAX_HEALTH_UNITS } from '@rolecall/protocol/limits';
import { PLAIN_ENVIRONMENT } from '../../host/commands/environment.ts';
import { runProgram } from '../../host/run-program.ts';
import { type Socket, sockets } from '../../host/sockets.ts';
import { SYSTEMD_SOCKET } from '../../host/systemd/call.ts';
import { listUnits } from '../../host/systemd/list-units.ts';
import { queryUnits } from '../../host/units.ts';

/** Runs a program. It must exit with 0, unless all of its errors match `harmless`. */
export type Run = (
  argv: readonly string[],
  harmless?: RegExp,
) => Promise<{ readonly text: string; readonly isCut: boolean }>;

/** Returns a property of a unit, or an empty string. */
export type UnitProperty = (name: string) => string;

/** The start of Linux's default range for ephemeral ports. A listener there gets a new port at every start. */
const FIRST_EPHEMERAL_PORT = 32_768;
const MAX_OUTPUT_BYTES = 2 * 1024 * 1024;
/** Services that come and go with sessions, or with the agent's own work. */
const TRANSIENT = /^(rolecall-(?!controller|relay)|run-|user(-runtime-dir)?@|(serial-|container-|console-)?getty)/;

/** A service or container that restarted automatically this recently was not stable before a change. */
export const UNSTABLE_MS = 60_000;
/** How long it must have run after a crash to count as back. */
export const RECOVERED_MS = 5_000;

export const runnerUntil =
  (deadline: number): Run =>
  async (argv, harmless) => {
    const timeoutMs = Math.max(1, deadline - performance.now());
    const options = { environment: PLAIN_ENVIRONMENT, timeoutMs, maxBytes: MAX_OUTPUT_BYTES };
    const { exitCode, stdout, stderr, timedOut, isCut } = await runProgram(argv, options);
    if (timedOut) throw new Error(`${argv[0]} timed out`);
    const error = stderr
      .toString()
      .trim()
      .split('\n')
      .findLast((line) => !harmless?.test(line));
    if (exitCode !== 0 && error !== undefined) throw new Error(`${argv[0]} failed: ${error}`);
    return { text: stdout.toString(), isCut };
  };

async function listServices(run: Run, state: string): Promise<readonly string[]> {
  const listed = await listUnits(SYSTEMD_SOCKET, [state], ['*.service']).catch(() => undefined);
  if (listed !== undefined) return listed.map(({ name }) => name).sort();
  const { text } = await run([
    'systemctl',
    'list-units',
    '--type=service',
    `--state=${state}`,
    '--plain',
    '--no-legend',
  ]);
  return text.split('\n').flatMap((line) => /^\S+/.exec(line)?.[0] ?? []);
}

export async function runningServices(run: Run, state: 'running' | 'exited' = 'running'): Promise<readonly string[]> {
  const names = await listServices(run, state);
  const services = names.filter((name) => !TRANSIENT.test(name));
  if (services.length > MAX_HEALTH_UNITS) throw new Error(`more than ${MAX_HEALTH_UNITS} services are running`);
  return services;
}

/** Returns the properties of each unit, under the requested name. */
export async function readProperties(
  run: Run,
  names: readonly string[],
  properties: string,
): Promise<ReadonlyMap<string, UnitProperty>> {
  if (names.length === 0) return new Map();
  // systemctl fetches every property of each unit, which takes several times as long.
  const direct = await queryUnits(names, properties.split(','));
  if (direct !== undefined) return new Map(names.map((name) => [name, (key) => direct.get(name)?.get(key) ?? '']));
  const { text } = await run(['systemctl', 'show', `--property=${properties}`, '--', ...names]);
  const blocks = text.trim().split('\n\n');
  if (blocks.length !== names.length) throw new Error(`systemctl listed ${blocks.length} of ${names.length} units`);
  return new Map(
    names.map((name, index) => [name, (key) => new RegExp(`^${key}=(.*)$`, 'm').exec(blocks[index] ?? '')?.[1] ?? '']),
  );
}

/** Whether systemd's own counters show an automatic restart within that time. */
export function hasRestarted(get: UnitProperty, withinMs: number): boolean {
  const sinceMicroseconds = Number(process.hrtime.bigint() / 1_000n) - withinMs * 1_000;
  return Number(get('NRestarts')) > 0 && Number(get('ExecMainStartTimestampMonotonic')) > sinceMicroseconds;
}

export const isLoopback = ({ local }: Socket): boolean => local.address.startsWith('127.') || local.address === '::1';

/** Lists each port once. If it is bound to several addresses, loopback comes last. */
export function listeningSockets(): readonly Socket[] {
  const byPort = new Map<string, Socket>();
  for (const socket of sockets()) {
    if (socket.is !== 'listening' || socket.local.port >= FIRST_EPHEMERAL_PORT) continue;
    const key = `${socket.transport} ${socket.local.port}`;
    if (!byPort.has(key) || !isLoopback(socket)) byPort.set(key, socket);
  }
  if (byPort.size > MAX_HEALTH_LISTENERS) throw new Error(`more than ${MAX_HEALTH_LISTENERS} ports are in use`);
  return [...byPort.values()];
}
