// Debian packages enable their services. Without a block, a reboot would start them before their role has configured them.
import type { Host } from '../contract/host.ts';
import { runChecked } from '../host/checked.ts';
import { textOf } from '../host/regular-file.ts';
import { unitName } from '../host/unit-name.ts';
import { completeInterrupted, uninterruptible } from '../package-manager/apt/commands.ts';
import { readInventory } from '../package-manager/apt/inventory.ts';
import { QUIET } from '../package-manager/apt/transactions.ts';
import type { NewPackage } from '../package-manager/manager.ts';

/** Has a `Block` for each instance. Its units cannot start while that file exists. */
export const BLOCKS = '/var/lib/rolecall/prepared';
/** While this directory exists, the agent's policy-rc.d creates a file in it for each package that it refuses. */
export const DENIED_STARTS = '/var/lib/rolecall/denied-starts';

const ROOT = { owner: 'root', group: 'root' };
const RELOAD = { argv: ['systemctl', 'daemon-reload'], timeoutMs: 120_000 };

export interface Block {
  readonly packages: readonly NewPackage[];
  readonly units: readonly string[];
}

const directoryOf = (unit: string): string => `/etc/systemd/system/${unit}.d`;
const dropInOf = (unit: string, instance: string): string => `${directoryOf(unit)}/rolecall-prepared-${instance}.conf`;

/** Call it before the installation, which reloads systemd. */
export async function blockUnits(host: Host, instance: string, block: Block): Promise<void> {
  const write = (path: string, text: string) =>
    host.writeFile(path, { content: new TextEncoder().encode(text), ...ROOT, mode: 0o644 });
  for (const path of [BLOCKS, DENIED_STARTS, ...block.units.map(directoryOf)])
    if ((await host.stat(path)) === undefined) await host.makeDirectory(path, { ...ROOT, mode: 0o755 });
  const earlier = await blockOf(host, instance);
  const all = { packages: [...earlier.packages, ...block.packages], units: [...earlier.units, ...block.units] };
  await write(`${BLOCKS}/${instance}`, JSON.stringify(all));
  for (const unit of block.units)
    await write(dropInOf(unit, instance), `[Unit]\nConditionPathExists=!${BLOCKS}/${instance}\n`);
}

async function blockOf(host: Host, instance: string): Promise<Block> {
  const text = await textOf(host, `${BLOCKS}/${instance}`);
  return text === undefined ? { packages: [], units: [] } : JSON.parse(text);
}

async function removeDropIns(host: Host, instance: string, { units }: Block): Promise<void> {
  for (const unit of units) {
    if ((await host.stat(dropInOf(unit, instance))) === undefined) continue;
    await host.removeEntry(dropInOf(unit, instance));
    if ((await host.list(directoryOf(unit))).length === 0) await host.removeEntry(directoryOf(unit));
  }
  if (units.length > 0) await runChecked(host, 'reloading systemd failed', RELOAD);
}

/** A script can start a service through a program of its own, which no inspection finds. */
async function repeatDeniedStarts(host: Host, { packages }: Block): Promise<void> {
  const [denied, inventory] = [await host.list(DENIED_STARTS), await readInventory(host)];
  for (const { name, start } of packages) {
    if (!start || !denied.includes(name) || inventory.find(name)[0]?.status !== 'installed') continue;
    await runChecked(
      host,
      `starting the services of ${name} failed`,
      uninterruptible(['dpkg-reconfigure', '--frontend=noninteractive', name]),
    );
  }
}

/** Ends the block of the instance `own`, and any block of a package or a service among the resources that are about to be applied. */
export async function unblockUnits(
  host: Host,
  own: string | undefined,
  resources: readonly { readonly kind: string; readonly key: string }[],
): Promise<void> {
  for (const instance of (await host.list(BLOCKS)).filter((name) => !name.startsWith('.'))) {
    const block = await blockOf(host, instance);
    const isWanted = resources.some(({ kind, key }) =>
      kind === 'package'
        ? block.packages.some(({ name }) => name === key)
        : kind === 'service' && block.units.includes(unitName(key)),
    );
    if (instance !== own && !isWanted) continue;
    // If this fails too, the package's resource reports it.
    await completeInterrupted(host, 'completing the early installation failed', QUIET);
    await removeDropIns(host, instance, block);
    if (isWanted) await repeatDeniedStarts(host, block);
    await host.removeEntry(`${BLOCKS}/${instance}`);
  }
  if ((await host.list(BLOCKS)).length > 0) return;
  for (const name of await host.list(DENIED_STARTS)) await host.removeEntry(`${DENIED_STARTS}/${name}`);
  for (const path of [DENIED_STARTS, BLOCKS]) if (await host.stat(path)) await host.removeEntry(path);
}
