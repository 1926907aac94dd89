import type { LaterParams, UseOptions, Where, z } from '@rolecall/roles';
import { wireguardKeys } from './keys.ts';
import { wireguardMesh } from './mesh.ts';
import type { params } from './params.ts';

/** Connects every host with every other through WireGuard. It adds two uses: `NAME-keys`, and the mesh itself. */
export const wireguard = Object.freeze({
  name: wireguardMesh.name,
  on(
    hosts: Where,
    given: LaterParams<z.input<typeof params>>,
    options: UseOptions = {},
  ): ReturnType<typeof wireguardMesh.on> {
    const name = options.as ?? wireguardMesh.name;
    const tags = [name, ...(options.tags ?? [])];
    const keys = wireguardKeys.on(
      hosts,
      { interface: given.interface ?? 'wg0' },
      { ...options, as: `${name}-keys`, tags },
    );
    return wireguardMesh.on(hosts, { ...given, keysAreReady: keys.jobs.ready.outputs }, options);
  },
});
