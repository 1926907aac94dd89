import { type Declared, type Host, hostProgram } from '@rolecall/roles';
import { authorityFileOf, peerUrls, securityOf, urlOf } from './config.ts';
import type Cluster from './host/cluster.program.ts';
import type { NodeSettings } from './host/settings.ts';
import type Snapshots from './host/snapshots.program.ts';
import { mastersOf } from './nodes.ts';
import type { Params } from './params.ts';
import { seriesOf } from './series.ts';

/** Call it through the member script, which also has these tasks on a node that an older release installed. */
const clusterProgram = hostProgram<typeof Cluster>(
  'elasticsearch-cluster',
  new URL('./host/cluster.program.ts', import.meta.url),
);

export const snapshotProgram = hostProgram<typeof Snapshots>(
  'elasticsearch-snapshots',
  new URL('./host/snapshots.program.ts', import.meta.url),
);

function nodeSettings(host: Host, peers: readonly Host[], params: Params): NodeSettings {
  const { election, mappingTypes } = seriesOf(params.server);
  const url = urlOf({ address: '127.0.0.1' }, params);
  // A take-over checks existing certificates with curl, which may use the system's CAs as well as the given one.
  const trust = { authorityFile: authorityFileOf(params), system: securityOf(params)?.tls !== undefined };
  return {
    name: host.name,
    cluster: params.cluster,
    product: params.server.product,
    url,
    peers: peerUrls(host, peers, params),
    ...(url.startsWith('https:') ? { trust } : {}),
    recoveryMs: params.recovery,
    movingMs: params.moving,
    absenceMs: params.absence,
    masters: mastersOf(peers, params).length,
    needsQuorum: election === 'zen',
    hasMappingTypes: mappingTypes,
    indexes: Object.keys(params.indices).sort(),
  };
}

export function hostPrograms(host: Host, peers: readonly Host[], params: Params): readonly Declared[] {
  const settings = nodeSettings(host, peers, params);
  return [...clusterProgram.install({ settings }), ...snapshotProgram.install({ settings })];
}
