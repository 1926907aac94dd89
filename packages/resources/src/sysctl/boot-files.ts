import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Host } from '../contract/host.ts';
import { type ConfigFile, readConfigDirectory, readLines } from '../host/config-directory.ts';
import { interfaceGlob, keyOf, moduleOf } from './key.ts';
import type { SysctlParams } from './resource.ts';
import { isSameValue, normalize } from './value.ts';

const HEADER = '# Written by Rolecall.\n';

const fileName = (prefix: string, { name }: Pick<SysctlParams, 'name'>): string =>
  `${prefix}-rolecall-${name.replaceAll('/', '-')}.conf`;

export const settingPath = (params: Pick<SysctlParams, 'name'>): string => `/etc/sysctl.d/${fileName('60', params)}`;

/** A copy of the setting that sorts last. It exists only if another file would override the setting at boot. */
export const overridePath = (params: SysctlParams): string => `/etc/sysctl.d/${fileName('zz', params)}`;

export const modulePath = (params: SysctlParams): string => `/etc/modules-load.d/${fileName('60', params)}`;

export function settingText({ name, value }: SysctlParams): string {
  const glob = interfaceGlob(name, normalize(value));
  const names = glob === undefined ? [name] : [name, glob.replaceAll('/', '.')];
  return HEADER + names.map((key) => `${key} = ${normalize(value)}\n`).join('');
}

/** Returns the content of the file that loads the key's module at boot, if it has one. */
export function moduleText({ name }: SysctlParams): string | undefined {
  const module = moduleOf(name);
  return module === undefined ? undefined : `${HEADER}${module}\n`;
}

/** Parses a file's lines. A line without a value only excludes its key from globs. */
const assignmentsIn = ({ lines }: ConfigFile): readonly { key: string; value: string | undefined }[] =>
  lines.map((line) => {
    const [, name = '', value] = /^-?\s*([^=]*?)\s*(?:=(.*))?$/.exec(line) ?? [];
    return { key: keyOf(name), value: value === undefined ? undefined : normalize(value) };
  });

const LEGACY_FILE = '/etc/sysctl.conf';
const FUTURE_LINK = '99-sysctl.rolecall';

/** Includes /etc/sysctl.conf even if nothing links to it yet, because an imported task may link it in the same apply. */
export async function bootFiles(host: Host): Promise<readonly ConfigFile[]> {
  const files = await readConfigDirectory(host, 'sysctl.d');
  const legacy = { name: FUTURE_LINK, ...(await readLines(host, LEGACY_FILE)) };
  if (files.some(({ path }) => path === legacy.path)) return files;
  // Until then it overrides no other file, so it must not hide their values.
  return [legacy, ...files];
}

/** Returns the keys that are named in any file. systemd-sysctl never applies a glob to them. */
export const explicitKeys = (files: readonly ConfigFile[]): ReadonlySet<string> =>
  new Set(
    files
      .filter(({ name }) => name !== FUTURE_LINK)
      .flatMap(assignmentsIn)
      .map(({ key }) => key),
  );

/** Returns the path of the file that would give the key another value at boot, if there is one. */
export function overridingFile(files: readonly ConfigFile[], params: SysctlParams): string | undefined {
  const key = keyOf(params.name);
  const last = files
    .filter(({ name }) => name > fileName('60', params))
    .flatMap((file) => assignmentsIn(file).map((assignment) => ({ ...assignment, path: file.path })))
    .findLast((assignment) => assignment.key === key && assignment.value !== undefined);
  if (last?.value === undefined || isSameValue(params.name, normalize(params.value), last.value)) return undefined;
  return last.path;
}

/** Returns a warning if /etc/sysctl.conf has another value. Unlike a boot, procps applies that file after all others. */
export function legacyConflict(files: readonly ConfigFile[], params: SysctlParams): DiagnosticText | undefined {
  const legacy = files.filter(({ path }) => path === LEGACY_FILE).map((file) => ({ ...file, name: FUTURE_LINK }));
  if (overridingFile(legacy, params) === undefined) return undefined;
  return diagnostic(
    'change_not_durable',
    `${LEGACY_FILE} has another value, which "sysctl -p" and "sysctl --system" would restore`,
    `remove ${params.name} from that file`,
  );
}
