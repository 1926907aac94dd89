import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { commandFailed, runChecked, succeeded } from '../host/checked.ts';
import { folderOf } from '../host/paths.ts';
import { textOf } from '../host/regular-file.ts';

const TIMEOUT_MS = 60_000;
const ROOT = { owner: 'root', group: 'root' };

export const RULES_DIR = '/etc/rolecall-firewall';
export const DROP_IN_DIR = '/etc/systemd/system/nftables.service.d';

const unitOf = (name: string): string => `rolecall-firewall-${name}.service`;
export const rulesPath = (name: string): string => `${RULES_DIR}/${name}.nft`;
export const unitPath = (name: string): string => `/etc/systemd/system/${unitOf(name)}`;
export const wantsPath = (name: string): string => `/etc/systemd/system/sysinit.target.wants/${unitOf(name)}`;
const dropInName = (name: string): string => `rolecall-firewall-${name}.conf`;
export const dropInPath = (name: string): string => `${DROP_IN_DIR}/${dropInName(name)}`;

/** Runs before networking, like the nftables unit, but after that unit because it flushes all tables. */
const unitText = (name: string): string => `[Unit]
Description=Firewall ${name} of Rolecall
DefaultDependencies=no
Wants=network-pre.target
Before=network-pre.target shutdown.target
After=local-fs.target systemd-modules-load.service nftables.service
Conflicts=shutdown.target

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/sbin/nft -f ${rulesPath(name)}

[Install]
WantedBy=sysinit.target
`;

/**
 * A dependency between the units would miss `systemctl stop nftables`, which also flushes all tables. The `-` keeps an
 * error in our rules from failing that service.
 */
const dropInText = (
  name: string,
): string => `# Written by Rolecall. Restores its table after this service flushes the ruleset.
[Service]
ExecStartPost=-/usr/sbin/nft -f ${rulesPath(name)}
ExecReload=-/usr/sbin/nft -f ${rulesPath(name)}
ExecStopPost=-/usr/sbin/nft -f ${rulesPath(name)}
`;

export const loadsAtBoot = async (host: Host, name: string): Promise<boolean> =>
  (await textOf(host, unitPath(name))) === unitText(name) && (await host.stat(wantsPath(name))) !== undefined;

/** Returns true if the drop-in for nftables.service exists and systemd has loaded it. */
export async function survivesNftablesRestart(host: Host, name: string): Promise<boolean> {
  if ((await textOf(host, dropInPath(name))) !== dropInText(name)) return false;
  const argv = ['systemctl', 'show', '--property=LoadState,DropInPaths', 'nftables.service'];
  const completed = await host.query(argv);
  if (!succeeded(completed)) throw commandFailed('could not inspect nftables.service', argv, completed);
  // A masked or missing service never runs. The drop-in's directory may be a symlink, so only its name is compared.
  return !completed.stdout.includes('LoadState=loaded') || completed.stdout.includes(`/${dropInName(name)}`);
}

export async function writeText(host: Host, path: string, text: string, mode: number): Promise<void> {
  await host.writeFile(path, { content: new TextEncoder().encode(text), ...ROOT, mode });
}

export async function ensureDirectory(host: Host, path: string, mode: number): Promise<void> {
  if ((await host.stat(path)) === undefined) await host.makeDirectory(path, { ...ROOT, mode });
}

export const systemctl = (host: Host, name: string, ...args: readonly string[]): Promise<unknown> =>
  runChecked(host, `could not set up the systemd unit of firewall ${name}`, {
    argv: ['systemctl', ...args],
    timeoutMs: TIMEOUT_MS,
  });

/** Makes systemd load the saved rules at boot, and whenever nftables.service has flushed them. */
export async function installUnits(host: Host, name: string): Promise<void> {
  await writeText(host, unitPath(name), unitText(name), 0o644);
  await ensureDirectory(host, DROP_IN_DIR, 0o755);
  await writeText(host, dropInPath(name), dropInText(name), 0o644);
  await systemctl(host, name, 'daemon-reload');
  await systemctl(host, name, 'enable', unitOf(name));
}

/** Removes files, and the shared directories that this leaves empty. Returns true if any file existed. */
export async function removeFiles(host: Host, paths: readonly string[]): Promise<boolean> {
  let removed = false;
  for (const path of paths) {
    if ((await host.stat(path)) !== undefined) {
      await host.removeEntry(path);
      removed = true;
    }
    if ([RULES_DIR, DROP_IN_DIR].includes(folderOf(path))) await removeIfEmpty(host, folderOf(path));
  }
  return removed;
}

async function removeIfEmpty(host: Host, directory: string): Promise<void> {
  if ((await host.stat(directory))?.type !== 'directory') return;
  await host.removeEntry(directory).catch((error: unknown) => {
    if (!(error instanceof ResourceError && error.code === 'not_empty')) throw error;
  });
}
