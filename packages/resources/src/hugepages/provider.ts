import type { Host } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { runChecked } from '../host/checked.ts';
import { isSettable, NO_EFFECT } from '../host/kernel.ts';
import { HUGEPAGES } from '../host/locations.ts';
import { capturePaths, restorePaths } from '../host/path-prior.ts';
import { readEach } from '../host/read-each.ts';
import { lookAtFile, textOf } from '../host/regular-file.ts';
import { dropFile, putText } from '../host/system-file.ts';
import type { HugepagesParams } from './resource.ts';

export interface HugepagesState {
  /** Content of the file in /etc/tmpfiles.d. */
  readonly file: string;
  /** Current kernel value, or the desired value if this host cannot set it. */
  readonly enabled: string | null;
  readonly defrag?: string | null;
}

const SYSFS_DIR = '/sys/kernel/mm/transparent_hugepage';
const TIMEOUT_MS = 60_000;

type Setting = 'enabled' | 'defrag';
const SETTINGS: readonly Setting[] = ['enabled', 'defrag'];

function contentOf(params: HugepagesParams): string {
  const lines = SETTINGS.flatMap((name) =>
    params[name] === undefined ? [] : [`w ${SYSFS_DIR}/${name} - - - - ${params[name]}`],
  );
  return `# Written by Rolecall.\n${lines.join('\n')}\n`;
}

/** Returns the active choice, which the kernel shows in brackets, or undefined if this host cannot set it. */
async function kernelValue(host: Host, name: Setting): Promise<string | null | undefined> {
  const path = `${SYSFS_DIR}/${name}`;
  if (!(await isSettable(host, path))) return undefined;
  const text = await textOf(host, path);
  return text === undefined ? null : (/\[([^\]]+)\]/.exec(text)?.[1] ?? text.trim());
}

async function liveValue(host: Host, name: Setting, wanted: string): Promise<string | null> {
  const value = await kernelValue(host, name);
  return value === undefined ? wanted : value;
}

async function read(host: Host, params: HugepagesParams): Promise<Observed<HugepagesState>> {
  const { enabled, defrag } = params;
  const found = await lookAtFile(host, HUGEPAGES);
  if (found.is !== 'file') return found;
  const state = {
    file: new TextDecoder().decode(found.bytes),
    enabled: await liveValue(host, 'enabled', enabled),
    ...(defrag === undefined ? {} : { defrag: await liveValue(host, 'defrag', defrag) }),
  };
  return { is: 'present', state };
}

async function write(host: Host, params: HugepagesParams): Promise<void> {
  await putText(host, HUGEPAGES, contentOf(params));
  const settable = await isSettable(host, `${SYSFS_DIR}/enabled`);
  if (!settable) return;
  await runChecked(
    host,
    'failed to set transparent huge pages',
    { argv: ['systemd-tmpfiles', '--create', HUGEPAGES], timeoutMs: TIMEOUT_MS },
    'Check that the kernel supports transparent huge pages.',
  );
}

async function setLive(host: Host, name: Setting, value: string): Promise<void> {
  const argv = ['sh', '-c', 'printf %s "$1" >"$2"', 'sh', value, `${SYSFS_DIR}/${name}`];
  await runChecked(host, 'failed to restore transparent huge pages', { argv, timeoutMs: TIMEOUT_MS });
}

/** Manages transparent huge pages, both in the running kernel and in a file for the next boot. */
export const hugepagesProvider: Provider<HugepagesParams, HugepagesState> = {
  textProperties: ['file'],
  want: (params) => ({
    file: contentOf(params),
    enabled: params.enabled,
    ...(params.defrag === undefined ? {} : { defrag: params.defrag }),
  }),
  read: (host, wanted) => readEach(wanted, (params) => read(host, params)),
  async write(host, changes) {
    for (const { params } of changes) await write(host, params);
  },
  async remove(host) {
    await dropFile(host, HUGEPAGES);
  },
  async affects(host, { params, going, back }) {
    if (going || back !== undefined || (await isSettable(host, `${SYSFS_DIR}/enabled`))) return [];
    for (const name of SETTINGS) {
      const choices = await textOf(host, `${SYSFS_DIR}/${name}`);
      if (params[name] !== undefined && !choices?.includes(`[${params[name]}]`)) return [NO_EFFECT];
    }
    return [];
  },
  async capture(host) {
    const state: Record<string, string> = {};
    for (const name of SETTINGS) {
      const value = await kernelValue(host, name);
      if (typeof value === 'string') state[name] = value;
    }
    return { paths: await capturePaths(host, [HUGEPAGES]), state };
  },
  async restore(host, _params, { paths = {}, state = {} }) {
    await restorePaths(host, paths);
    for (const name of SETTINGS) {
      const [now, before] = [await kernelValue(host, name), state[name]];
      if (typeof before === 'string' && now !== undefined && now !== before) await setLive(host, name, before);
    }
  },
};
