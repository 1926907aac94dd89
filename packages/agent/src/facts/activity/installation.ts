import { existsSync } from 'node:fs';
import { readFile, readlink } from 'node:fs/promises';
import type { RunningService } from '../../state/activity.ts';
import type { Run, UnitProperty } from './sampling.ts';

/** The properties that name a unit's file, and the init script from which systemd has generated it. */
export const UNIT_FILES = ['FragmentPath', 'SourcePath'];

/** Returns the path of a service's program, or an empty string. The daemon of an init script is not a main process. */
export async function programOf(get: UnitProperty): Promise<string> {
  const firstProcess = async () =>
    Number.parseInt(await readFile(`/sys/fs/cgroup${get('ControlGroup')}/cgroup.procs`, 'utf8'), 10);
  const pid = Number(get('MainPID')) || (get('ControlGroup') && (await firstProcess().catch(() => 0)));
  return readlink(`/proc/${pid}/exe`).catch(() => '');
}

/** dpkg treats an init script as configuration, and keeps it when it removes the package. */
async function belongsToRemovedPackage(run: Run, files: readonly string[]): Promise<boolean> {
  // biome-ignore lint/suspicious/noTemplateCurlyInString: these are dpkg's placeholders
  const format = '--showformat=\\n@${db:Status-Status}\\n${Conffiles}';
  const { text } = await run(['dpkg-query', '--show', format]);
  return text
    .split('\n@')
    .some((entry) => entry.startsWith('config-files') && files.some((file) => entry.includes(`\n ${file} `)));
}

/** Whether the service's unit, init script or program is no longer installed. Without dpkg, only a missing file shows that. */
export const isUninstalled = async (run: Run, { files }: RunningService): Promise<boolean> =>
  !files.every((path) => existsSync(path)) || belongsToRemovedPackage(run, files).catch(() => false);
