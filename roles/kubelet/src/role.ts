import { defineRole, type Host } from '@rolecall/roles';
import { nodeWarnings, readinessProbe, undrain } from './availability.ts';
import { task } from './config.ts';
import { type Becoming, brought, inService, join, prepared, running, upgrade } from './node.ts';
import { type Params, params } from './params.ts';
import { refuseTaken } from './ranges.ts';
import { decommission, drain } from './recipes.ts';
import { refuseSkew } from './version.ts';

const nodeSetup = ({ host, params }: { readonly host: Host; readonly params: Params }): Becoming => ({
  host,
  params,
  cluster: params.join,
  part: 'node',
});

/** Runs a worker node of a Kubernetes cluster. */
export const kubelet = defineRole({
  name: 'kubelet',
  params,
  needs: {
    families: { debian: 'tested', rhel: 'untested' },
    cpus: 1,
    memory: '1GiB',
    listens: [{ name: 'kubelet', port: 10_250, unit: 'kubelet.service', from: ['control-plane'] }],
    reaches: [
      { role: 'control-plane', port: 'api' },
      { role: 'control-plane', port: 'join' },
    ],
  },
  cluster: { maxUnavailable: 1 },
  drain: ({ params }) => [drain(params.drain, params.emptyDirs)],
  undrain: () => [undrain()],
  stage: (context) => brought(nodeSetup(context)),
  resources: ({ params, host }) => {
    refuseSkew(params.release.version, params.join.version);
    refuseTaken([host], params.join.ranges);
    return [
      ...prepared(nodeSetup({ host, params })),
      join(params),
      upgrade(host, params),
      ...running(params, params.join, host),
      ...inService(),
    ];
  },
  warnings: nodeWarnings,
  recipes: { decommission },
  recipeOptions: {},
  cannot: {
    replace: 'a node has no state to transfer: decommission it, and add the new host to the site',
    move: 'a node has no state to transfer: add the new host to the site, and decommission this one',
  },
  probe: () => readinessProbe(task('ready'), 30_000),
  outputs: ({ host }) => ({ address: host.address }),
});
