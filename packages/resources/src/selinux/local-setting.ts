import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { runChecked } from '../host/checked.ts';
import { readEach } from '../host/read-each.ts';
import { textOf } from '../host/regular-file.ts';

export interface LocalSettingState {
  /** The value in the policy store, which applies after a reboot. */
  readonly value: string;
  readonly inEffect: boolean;
  /** Set if SELinux is disabled. The other properties then have their desired values. */
  readonly disabled?: true;
  /** Never compared. */
  readonly warnings?: readonly DiagnosticText[];
}

/** One sort of local change to the SELinux policy. */
export interface LocalSetting<Params> extends Pick<Provider<Params, LocalSettingState>, 'affects'> {
  /** The file in the policy store. Reading it takes no time, while semanage needs seconds to load the policy. */
  readonly file: string;
  desired(params: Params): string;
  /** Returns the value if a line of the file, split into fields, is about this resource. */
  valueIn(fields: readonly string[], params: Params): string | undefined;
  isInEffect?(host: Host, params: Params, value: string): Promise<boolean>;
  /** Returns plan warnings about a setting that needs no change. */
  check?(host: Host, params: Params): Promise<readonly DiagnosticText[]>;
  set(host: Host, params: Params, value: string, stored: string | undefined): Promise<void>;
  unset(host: Host, params: Params): Promise<void>;
}

/** Each change rebuilds the policy, and relabeling visits every file in a directory. */
export const SELINUX_TIMEOUT_MS = 3_600_000;
export const SELINUX_HINT = "If semanage is missing, declare pkg('policycoreutils-python-utils') first.";

export async function changePolicy(host: Host, what: string, argv: readonly string[]): Promise<void> {
  await runChecked(host, what, { argv, timeoutMs: SELINUX_TIMEOUT_MS }, SELINUX_HINT);
}

const isEnabled = async (host: Host): Promise<boolean> => (await host.stat('/sys/fs/selinux/enforce')) !== undefined;

/** Returns the lines of a file in the policy store, split into fields. */
async function storeLines(host: Host, file: string): Promise<readonly (readonly string[])[]> {
  const policy = /^SELINUXTYPE=(\S+)/m.exec((await textOf(host, '/etc/selinux/config')) ?? '')?.[1] ?? 'targeted';
  const store = `/var/lib/selinux/${policy}/active`;
  if ((await host.stat(store)) === undefined)
    throw new ResourceError('unknown_state', `the SELinux policy store ${store} does not exist.`);
  return ((await textOf(host, `${store}/${file}`)) ?? '').split('\n').map((line) => line.trim().split(/\s+/));
}

/** Creates the provider for one sort of setting. A resource exists if the store has a local entry for it. */
export function localSettingProvider<Params>(setting: LocalSetting<Params>): Provider<Params, LocalSettingState> {
  const want = (params: Params): LocalSettingState => ({ value: setting.desired(params), inEffect: true });
  async function stored(host: Host, params: Params): Promise<string | undefined> {
    const lines = (await isEnabled(host)) ? await storeLines(host, setting.file) : [];
    return lines.flatMap((fields) => setting.valueIn(fields, params) ?? []).at(-1);
  }
  async function read(host: Host, params: Params): Promise<Observed<LocalSettingState>> {
    if (!(await isEnabled(host))) return { is: 'present', state: { ...want(params), disabled: true } };
    const value = await stored(host, params);
    if (value === undefined) return { is: 'absent' };
    const inEffect = (await setting.isInEffect?.(host, params, value)) ?? true;
    const isUnchanged = inEffect && value === setting.desired(params);
    const warnings = host.isPlan && isUnchanged ? await setting.check?.(host, params) : undefined;
    return { is: 'present', state: { value, inEffect, ...(warnings && { warnings }) } };
  }
  async function change(host: Host, params: Params, value: string | undefined): Promise<void> {
    const current = await stored(host, params);
    if (value !== undefined) await setting.set(host, params, value, current);
    else if (current !== undefined) await setting.unset(host, params);
  }
  return {
    want,
    read: (host, resources) => readEach(resources, (params) => read(host, params)),
    async write(host, changes) {
      for (const { params } of changes) await change(host, params, setting.desired(params));
    },
    remove: (host, params) => change(host, params, undefined),
    gone: ({ disabled }) => disabled === true,
    warnings: (_params, state) =>
      state?.disabled
        ? [diagnostic('selinux_disabled', 'SELinux is disabled on this host, so this has no effect')]
        : (state?.warnings ?? []),
    ...(setting.affects && { affects: setting.affects }),
    footprint: () => ({}),
    capture: async (host, params) => ({ state: { value: (await stored(host, params)) ?? null } }),
    restore: (host, params, { state }) =>
      change(host, params, typeof state?.value === 'string' ? state.value : undefined),
  };
}
