import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { unitPath } from '../host/locations.ts';
import { unitName } from '../host/unit-name.ts';
import type { ServiceParams } from './resource.ts';

/** Throws if `systemctl mask` would fail. A mask is a link in /etc/systemd/system, and never replaces a file there. */
export async function refuseImpossibleMask(host: Host, { name, masked }: ServiceParams): Promise<void> {
  if (masked !== true) return;
  const path = unitPath(unitName(name));
  const entry = await host.stat(path);
  if (entry === undefined || entry.target === '/dev/null') return;
  throw new ResourceError(
    'in_the_way',
    `systemd cannot mask ${name} while ${path} exists. Remove it, or leave ${name} stopped and disabled.`,
  );
}
