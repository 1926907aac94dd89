import { randomBytes } from 'node:crypto';
import { accessSync, constants, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import type { Answer } from '@rolecall/protocol';
import { PLAIN_ENVIRONMENT } from '../../host/commands/environment.ts';
import { hasSelinux } from '../../host/selinux/labels.ts';
import { supportedProperties } from '../../host/systemd/version.ts';
import { type AskOf, absent, cut, MAX_TEXT_BYTES, textAs, unknown, value } from './answers.ts';
import { runUnit } from './unit-output.ts';

/** Root's login PATH, because many server tools live in sbin. */
const SEARCH_PATH = ['/usr/local/sbin', '/usr/local/bin', '/usr/sbin', '/usr/bin', '/sbin', '/bin'];

/** Extra time for systemd to start the unit, stop it and report the result. */
const GRACE_MS = 5_000;

/**
 * Sandbox: the program can't be or become root, write outside its private /tmp, or exhaust the machine's resources. It
 * runs as a temporary user.
 */
const CONFINED = [
  'DynamicUser=yes',
  'ProtectSystem=strict',
  'PrivateTmp=yes',
  'NoNewPrivileges=yes',
  'RestrictSUIDSGID=yes',
  'TasksMax=64',
  'MemoryMax=512M',
];
/** Read access: either world-readable files outside home directories, or every file. */
const READS_PUBLIC = ['ProtectHome=yes', 'CapabilityBoundingSet='];
const READS_ALL = [
  'ProtectHome=read-only',
  'CapabilityBoundingSet=CAP_DAC_READ_SEARCH',
  'AmbientCapabilities=CAP_DAC_READ_SEARCH',
];

/**
 * Runs a program in a read-only transient unit and returns its exit code and output. `properties` adds systemd unit
 * properties.
 */
export async function answerCommand(
  { argv, group, reads, timeoutMs }: AskOf<'command'>,
  hide: readonly string[],
  properties: readonly string[] = [],
): Promise<Answer> {
  const [name = '', ...args] = argv;
  const program = findProgram(name);
  if (program === undefined) return absent(`program ${name} not found`);
  if (group !== undefined && !isGroup(group)) return absent(`group ${group} does not exist`);
  // A script in a library directory would stay in systemd's own SELinux domain, which may not connect to services.
  const launcher = hasSelinux() ? ['/usr/bin/env'] : [];
  const started = performance.now();
  const ended = await runUnit(
    await systemdRunArguments([...launcher, program, ...args], { group, reads, timeoutMs }, properties),
    {
      environment: PLAIN_ENVIRONMENT,
      timeoutMs: timeoutMs + GRACE_MS,
      // One extra byte reveals whether the output was truncated.
      maxBytes: MAX_TEXT_BYTES + 1,
    },
  );
  if (ended.timedOut || performance.now() - started >= timeoutMs)
    return unknown(`${name} timed out after ${timeoutMs} ms`);
  const stderr = cut(ended.stderr, hide);
  if (ended.exitCode === null || notStarted(ended.exitCode, stderr))
    return unknown(`systemd could not run ${name}: ${lastLine(stderr)}`);
  return value({ exitCode: ended.exitCode, ...textAs('stdout', ended.stdout, hide), stderr });
}

const systemdRunArguments = async (
  argv: readonly string[],
  { group, reads, timeoutMs }: Pick<AskOf<'command'>, 'group' | 'reads' | 'timeoutMs'>,
  properties: readonly string[],
): Promise<readonly string[]> => [
  ...['--quiet', '--collect', '--wait', '--slice=rolecall-steps.slice'],
  `--unit=rolecall-ask-${randomBytes(8).toString('hex')}`,
  // The default is the command line, which systemd writes unescaped to the unit file and the journal.
  '--description=Rolecall query',
  // systemd enforces the time limit, so the program is stopped even if the agent exits.
  ...[
    ...(await supportedProperties(CONFINED)),
    ...(reads === undefined ? READS_PUBLIC : READS_ALL),
    `RuntimeMaxSec=${timeoutMs}ms`,
    'TimeoutStopSec=1s',
    ...properties,
  ].map((property) => `--property=${property}`),
  ...(group === undefined ? [] : [`--property=SupplementaryGroups=${group}`]),
  '--setenv=LC_ALL=C.UTF-8',
  // Some programs refuse to run without a home directory.
  '--setenv=HOME=/tmp',
  `--setenv=PATH=${SEARCH_PATH.join(':')}`,
  // systemd expands $NAME, even inside an argument, so escape $ as $$.
  ...['--', ...argv.map((arg) => arg.replaceAll('$', '$$$$'))],
];

/**
 * Returns true if systemd failed, not the program. systemd exits with 200 to 243 if it can't set up the unit (see
 * systemd.exec(5)), and systemd-run exits with 1 if no unit was created.
 */
const notStarted = (exitCode: number, stderr: string): boolean =>
  (exitCode >= 200 && exitCode <= 243) ||
  (exitCode === 1 && /^Failed to (connect to|create|start transient|get)/.test(stderr));

const lastLine = (text: string): string => text.trim().split('\n').at(-1) || 'no error message';

/** Returns true if the group is in /etc/group. Directory services are not consulted. */
const isGroup = (name: string): boolean =>
  readFileSync('/etc/group', 'utf8')
    .split('\n')
    .some((line) => line.startsWith(`${name}:`));

/** Resolves a program name or path to an executable file, or returns undefined. */
function findProgram(name: string): string | undefined {
  const candidates = name.includes('/') ? [name] : SEARCH_PATH.map((directory) => join(directory, name));
  return candidates.find(isProgram);
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
