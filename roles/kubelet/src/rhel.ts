import { type Declared, distributionOf, type Host, link, prerequisites, refuse } from '@rolecall/roles';
import type { NodeParams } from './params.ts';
import { CNI_PLUGINS } from './paths.ts';

/** Makes the packaged CNI plugins available where containerd's configuration expects them. */
export function rhelResources(host: Host, { containerd }: NodeParams): readonly Declared[] {
  if (distributionOf(host).major >= 10)
    refuse(`${host.name} is not supported: RHEL 10 has no package of the CNI plugins`);
  if (containerd.package !== 'containerd.io')
    refuse(
      "the RHEL family has no package of containerd. Add Docker's repository, and set containerd: { package: 'containerd.io' }",
    );
  return [...prerequisites(host, 'tar'), link(CNI_PLUGINS.packaged, { target: '/usr/libexec/cni' })];
}
