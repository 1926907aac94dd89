// Debian packages enable their services. Without a block, a reboot would start them before their role has configured them.
import type { Host } from '../contract/host.ts';
import { runChecked } from '../host/checked.ts';
import { textOf } from '../host/regular-file.ts';
import { unitName } from '../host/unit-name.ts';
import { packageManagerOf } from '../package-manager/index.ts';

/** Has a `Block` for each instance. Its units cannot start while that file exists. */
export const BLOCKS = '/var/lib/rolecall/prepared';

const ROOT = { owner: 'root', group: 'root' };
const RELOAD = { argv: ['systemctl', 'daemon-reload'], timeoutMs: 120_000 };
const UNIT_FILE = /^(?:\/usr)?\/lib\/systemd\/system\/([^/]+\.(?:service|socket|timer|path))$/;
const INIT_SCRIPT = /^\/etc\/init\.d\/([^/]+)$/;

interface Block {
  readonly packages: readonly { readonly name: string }[];
  readonly units: readonly string[];
}

const directoryOf = (unit: string): string => `/etc/systemd/system/${unit}.d`;
const dropInOf = (unit: string, instance: string): string => `${directoryOf(unit)}/rolecall-prepared-${instance}.conf`;

async function unitsOf(host: Host, packages: readonly string[]): Promise<string[]> {
  const manager = packageManagerOf(host);
  const inventory = await manager.inventory();
  const units = new Set<string>();
  for (const name of packages.filter((other) => inventory.find(other).length > 0))
    for (const path of await manager.filesOf(name)) {
      const unit = (UNIT_FILE.exec(path) ?? INIT_SCRIPT.exec(path))?.[1];
      // A hand-made service of the same name must stay able to start.
      if (unit && (await host.stat(`/etc/systemd/system/${unitName(unit)}`)) === undefined) units.add(unitName(unit));
    }
  return [...units];
}

/** Keeps the units of those packages that are installed from starting at the next boot. */
export async function blockUnits(host: Host, instance: string, packages: readonly string[]): Promise<void> {
  const units = await unitsOf(host, packages);
  if (units.length === 0) return;
  const write = (path: string, text: string) =>
    host.writeFile(path, { content: new TextEncoder().encode(text), ...ROOT, mode: 0o644 });
  for (const path of [BLOCKS, ...units.map(directoryOf)])
    if ((await host.stat(path)) === undefined) await host.makeDirectory(path, { ...ROOT, mode: 0o755 });
  const earlier = await blockOf(host, instance);
  const block: Block = {
    packages: [...earlier.packages, ...packages.map((name) => ({ name }))],
    units: [...earlier.units, ...units],
  };
  await write(`${BLOCKS}/${instance}`, JSON.stringify(block));
  for (const unit of units)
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
    await removeDropIns(host, instance, block);
    await host.removeEntry(`${BLOCKS}/${instance}`);
  }
  if ((await host.list(BLOCKS)).length === 0) await host.removeEntry(BLOCKS);
}
