import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { promisify } from 'node:util';
import type { Command } from '@rolecall/resources';
import { ResourceError } from '@rolecall/resources/error';
import { messageOf } from '../../error.ts';
import { LAYOUT } from '../../layout.ts';
import { supportedProperties } from '../systemd/version.ts';
import { PLAIN_ENVIRONMENT } from './environment.ts';
import { type Mount, mountProperties } from './mounts.ts';
import type { CommandPaths } from './paths.ts';

const execute = promisify(execFile);

/** The runner's command line: the runtime, the bundle and their options. The request directory is appended. */
export type RunnerArgv = readonly [program: string, ...rest: string[]];

/** systemd normally responds within milliseconds, but can be slow on a machine that is swapping. */
const SYSTEMD_TIMEOUT_MS = 60_000;

/** Long enough for the runner to send SIGTERM, wait 10 s and write the result. */
const STOP_SECONDS = 20;
/** How long a shutdown waits for a package manager. Matches the TimeoutStopSec of unattended-upgrades. */
const UNINTERRUPTIBLE_STOP_SECONDS = 1_800;

/** Starts a command's unit. Returns systemd's error message if that fails. No secrets are passed to systemd. */
export async function startUnit(
  places: CommandPaths,
  runner: RunnerArgv,
  { argv, uninterruptible }: Command,
  mounts: readonly Mount[],
): Promise<string | undefined> {
  const name = basename(argv[0] ?? '').replace(/[^\w.+-]/g, '_');
  const properties = [...propertiesOf(name, uninterruptible === true), ...mountProperties(mounts)];
  const options = ['--quiet', '--collect', `--unit=${places.unit}`, `--slice=${LAYOUT.slice}`];
  const settings = (await supportedProperties(properties)).map((property) => `--property=${property}`);
  try {
    await execute('systemd-run', [...options, ...settings, '--', ...runner, places.memory], systemdOptions);
    return undefined;
  } catch (cause) {
    return errorTextOf(cause);
  }
}

/**
 * With `KillMode=mixed`, only the runner receives SIGTERM, so it can stop the program gracefully and write a result. An
 * uninterruptible program isn't killed even if its runner dies.
 */
const propertiesOf = (name: string, uninterruptible: boolean): readonly string[] => [
  'Type=exec',
  `Description=Rolecall: ${name}`,
  'KillMode=mixed',
  `TimeoutStopSec=${uninterruptible ? UNINTERRUPTIBLE_STOP_SECONDS : STOP_SECONDS}`,
  ...(uninterruptible ? ['SendSIGKILL=no'] : []),
  'OOMPolicy=continue',
  'StandardOutput=null',
  'StandardError=journal',
  // A core dump would contain the program's secrets.
  'LimitCORE=0',
  'UnsetEnvironment=NODE_OPTIONS NODE_EXTRA_CA_CERTS LD_PRELOAD',
];

/** Starts the worker for Ansible. The `async` jobs and daemons that its tasks start must outlive it. */
export async function startWorkerUnit(argv: RunnerArgv): Promise<void> {
  const properties = await supportedProperties([
    'KillMode=process',
    'OOMPolicy=continue',
    'TasksMax=infinity',
    'LimitCORE=0',
  ]);
  await execute(
    'systemd-run',
    [
      '--collect',
      `--unit=rolecall-ansible-${Date.now()}`,
      ...properties.map((property) => `--property=${property}`),
      ...argv,
    ],
    systemdOptions,
  );
}

/** Returns true if a unit has no running processes and no queued job. */
export async function isGone(unit: string): Promise<boolean> {
  const { stdout } = await systemctl(['show', '--property=ActiveState,ControlGroup,Job', '--', unit]);
  const properties = new Map(
    stdout.split('\n').map((line) => [line.slice(0, line.indexOf('=')), line.split('=')[1] ?? '']),
  );
  const state = properties.get('ActiveState');
  if ((state !== 'inactive' && state !== 'failed') || (properties.get('Job') ?? '') !== '') return false;
  return !hasProcesses(properties.get('ControlGroup') ?? '');
}

/** A package manager may outlive its runner, in a unit that systemd already reports as failed. */
function hasProcesses(cgroup: string): boolean {
  if (cgroup === '') return false;
  return ['', '/unified', '/systemd'].some((root) => {
    try {
      return readFileSync(`/sys/fs/cgroup${root}${cgroup}/cgroup.procs`, 'utf8') !== '';
    } catch {
      return false;
    }
  });
}

/** Signals the runner to stop its program. Does nothing if the unit is gone. */
export async function signalRunner(unit: string): Promise<void> {
  try {
    await execute('systemctl', ['kill', '--kill-who=main', '--signal=SIGTERM', '--', unit], systemdOptions);
  } catch (cause) {
    if (await isGone(unit)) return;
    throw new ResourceError('systemd_failed', `failed to stop ${unit}: ${errorTextOf(cause)}`, { cause });
  }
}

async function systemctl(argv: readonly string[]): Promise<{ readonly stdout: string }> {
  try {
    return await execute('systemctl', [...argv], systemdOptions);
  } catch (cause) {
    throw new ResourceError('systemd_failed', `systemd is not responding: ${errorTextOf(cause)}`, {
      command: ['systemctl', ...argv],
      cause,
    });
  }
}

const systemdOptions = { timeout: SYSTEMD_TIMEOUT_MS, env: PLAIN_ENVIRONMENT as NodeJS.ProcessEnv };

const errorTextOf = (thrown: unknown): string => {
  const stderr =
    typeof thrown === 'object' && thrown !== null && 'stderr' in thrown ? String(thrown.stderr).trim() : '';
  return stderr !== '' ? stderr : messageOf(thrown);
};
