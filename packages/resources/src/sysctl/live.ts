import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { runChecked } from '../host/checked.ts';
import type { ConfigFile } from '../host/config-directory.ts';
import { isSettable } from '../host/kernel.ts';
import { explicitKeys, settingPath } from './boot-files.ts';
import { expandGlob, interfaceGlob, keyOf, moduleOf } from './key.ts';
import type { SysctlParams } from './resource.ts';
import { isSameValue, normalize } from './value.ts';

const TIMEOUT_MS = 30_000;
const OWNER_READ = 0o400;
const FORWARDING = /^net\/ipv4\/(ip_forward|conf\/all\/forwarding)$/;
const REDIRECTS = 'net.ipv4.conf.all.accept_redirects';

/** Returns the current value, null if the key does not exist, or undefined if this host cannot set it. */
export async function kernelValue(host: Host, name: string): Promise<string | null | undefined> {
  return (await isSettable(host, `/proc/sys/${keyOf(name)}`)) ? readKey(host, name) : undefined;
}

export async function readKey(host: Host, name: string): Promise<string | null> {
  const path = `/proc/sys/${keyOf(name)}`;
  const entry = await host.stat(path);
  if (entry === undefined) return null;
  if ((entry.mode & OWNER_READ) === 0)
    throw new ResourceError('write_only', `${name} triggers an action and stores no value. Use a command to write it.`);
  try {
    return normalize(new TextDecoder().decode(await host.readFile(path)));
  } catch (error) {
    // Containers create and delete interfaces at any time.
    if ((await host.stat(path)) === undefined) return null;
    throw error;
  }
}

/** Returns the per-interface keys that the setting covers and that have another value. */
export async function differingInterfaces(
  host: Host,
  { name, value }: SysctlParams,
  files: readonly ConfigFile[],
): Promise<readonly string[]> {
  const glob = interfaceGlob(name, normalize(value));
  if (glob === undefined || !(await isSettable(host, `/proc/sys/${keyOf(name)}`))) return [];
  const excluded = explicitKeys(files);
  const differing: string[] = [];
  for (const key of await expandGlob(host, glob)) {
    const live = key === keyOf(name) || excluded.has(key) ? null : await readKey(host, key);
    if (live !== null && live !== normalize(value)) differing.push(key);
  }
  return differing;
}

/** Sets per-interface keys, ignoring interfaces that have disappeared. */
export async function setInterfaces(host: Host, keys: readonly string[], value: string): Promise<void> {
  if (keys.length === 0) return;
  const argv = ['sysctl', '--ignore', '-w', ...keys.map((key) => `${key}=${value}`)];
  await runChecked(host, 'failed to set a kernel parameter on each interface', { argv, timeoutMs: TIMEOUT_MS });
}

async function writeKey(host: Host, name: string, value: string): Promise<void> {
  await runChecked(
    host,
    `the kernel rejected ${name}`,
    { argv: ['sysctl', '-w', `${name}=${value}`], timeoutMs: TIMEOUT_MS },
    'Check the name and the value. If a module provides the name, declare its kernelModule first. The sysctl program is in the package procps.',
  );
}

/** The kernel resets `accept_redirects` whenever forwarding changes, so a managed value is set again. */
export async function setLive(host: Host, name: string, value: string): Promise<void> {
  const isReset = FORWARDING.test(keyOf(name)) && (await host.stat(settingPath({ name: REDIRECTS }))) !== undefined;
  const redirects = isReset ? await readKey(host, REDIRECTS) : null;
  await writeKey(host, name, value);
  if (redirects !== null) await writeKey(host, REDIRECTS, redirects);
}

/** Loads the module that provides a missing key, if one is known. */
export async function loadModuleOf(host: Host, name: string): Promise<void> {
  const module = moduleOf(name);
  if (module === undefined || (await kernelValue(host, name)) !== null) return;
  const argv = ['modprobe', '--', module];
  await runChecked(host, `failed to load ${module}, which provides ${name}`, { argv, timeoutMs: TIMEOUT_MS });
}

/** Sets a value and reads it back. If the kernel stored something else, restores the previous value and throws. */
export async function setAndVerify(host: Host, name: string, value: string, previous: string | null): Promise<void> {
  try {
    await setLive(host, name, value);
    const stored = await readKey(host, name);
    if (stored !== null && isSameValue(name, value, stored)) return;
    throw new ResourceError('not_as_wanted', `the kernel stored ${name} = ${stored} instead of ${value}.`, {
      hint: 'Declare a value that the kernel can store.',
    });
  } catch (error) {
    // Even a rejected write may have changed the first fields.
    if (previous !== null && (await readKey(host, name)) !== previous) await setLive(host, name, previous);
    throw error;
  }
}
