import type { Host } from '../contract/host.ts';
import type { UnitProperties } from '../host/systemctl.ts';

const GENERATED = '/run/systemd/generator';

/** Returns true if a generator enables the unit on every boot, as for PostgreSQL clusters. */
export async function isGenerated(host: Host, name: string, unit: UnitProperties): Promise<boolean> {
  if (unit.get('UnitFileState') !== 'enabled-runtime') return false;
  const directories = (await host.list(GENERATED)).filter((entry) => /\.(wants|requires)$/.test(entry));
  const links = await Promise.all(directories.map((directory) => host.stat(`${GENERATED}/${directory}/${name}`)));
  return links.some((link) => link !== undefined);
}
