import { mkdir, mkdtemp, open, rm, writeFile } from 'node:fs/promises';
import { type ProgramOptions, type ProgramResult, runProgram } from '../../host/run-program.ts';
import { hasSelinux } from '../../host/selinux/labels.ts';

const DIRECTORY = '/run/rolecall';
/** Keeps a runaway program from filling /run. */
const MAX_FILE_BYTES = 32 * 1024 * 1024;

async function readStart(path: string, maxBytes: number): Promise<Buffer> {
  await using file = await open(path);
  const { buffer, bytesRead } = await file.read(Buffer.alloc(maxBytes));
  return buffer.subarray(0, bytesRead);
}

/**
 * Runs `systemd-run` and returns the unit's output. `--pipe` sends our descriptors through the D-Bus daemon, which
 * SELinux policies do not allow, so the output goes through files on such hosts.
 */
export async function runUnit(args: readonly string[], options: ProgramOptions): Promise<Omit<ProgramResult, 'isCut'>> {
  if (!hasSelinux()) return runProgram(['systemd-run', '--pipe', ...args], options);
  await mkdir(DIRECTORY, { recursive: true, mode: 0o700 });
  const directory = await mkdtemp(`${DIRECTORY}/probe-`);
  try {
    const [stdout, stderr] = [`${directory}/stdout`, `${directory}/stderr`];
    for (const path of [stdout, stderr]) await writeFile(path, '');
    const properties = [
      `StandardOutput=file:${stdout}`,
      `StandardError=file:${stderr}`,
      `LimitFSIZE=${MAX_FILE_BYTES}`,
    ];
    const ended = await runProgram(
      ['systemd-run', ...properties.map((text) => `--property=${text}`), ...args],
      options,
    );
    return {
      ...ended,
      stdout: await readStart(stdout, options.maxBytes),
      stderr: Buffer.concat([ended.stderr, await readStart(stderr, options.maxBytes)]),
    };
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}
