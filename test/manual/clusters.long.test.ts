// Follows the pages about clusters on real hosts.

import { artifact } from '../artifacts/artifact.ts';
import { HOSTS, SMALL } from '../fleet/harness/cassandra/fleet.ts';
import { longTest } from '../fleet/harness/commands.ts';
import { JRE, LAB_PARAMS, NODES, NOFILE } from '../fleet/harness/elasticsearch/fleet.ts';
import { out, startFleet } from '../fleet/harness/fleet.ts';
import { asMachine, NODE, PACKAGES, PROXY } from '../fleet/harness/kubernetes/fleet.ts';
import { built, elasticsearchArchive, PUBLISHED, startUpstream } from '../fleet/harness/upstream.ts';
import { followPage } from './walkthrough/follow.ts';

longTest('Cassandra', async () => {
  await using fleet = await startFleet({ hosts: HOSTS, cachedPackages: [JRE] });
  using upstream = await startUpstream(fleet.lab.gateway, PUBLISHED.cassandra('5.0.9', await built('cassandra-5.0')));
  await followPage('docs/how-to/clusters/cassandra.md', {
    fleet,
    mirrors: upstream.mirrors(),
    changes: [["heap: '4GiB',", SMALL]],
  });
  // The page omits the racks, because nodetool lists the members in no fixed order.
  const status = await out(fleet.host('db-1'), 'nodetool', 'status', 'app');
  const rackOf = (name: string) => new RegExp(`^UN +${fleet.host(name).address} .* (\\S+) *$`, 'm').exec(status)?.[1];
  expect(['db-1', 'db-2', 'db-3'].map(rackOf)).toEqual(['a', 'b', 'c']);
});

longTest('Elasticsearch', async () => {
  const files = PUBLISHED.elasticsearch('8.19.21', await elasticsearchArchive());
  const nofile = await artifact('nofile');
  await using fleet = await startFleet({ hosts: NODES, cachedPackages: [JRE] });
  await Promise.all(fleet.lab.hosts.map((host) => host.copyTo(nofile.path, NOFILE)));
  using upstream = await startUpstream(fleet.lab.gateway, files);
  await followPage('docs/how-to/clusters/elasticsearch.md', {
    fleet,
    mirrors: upstream.mirrors(),
    changes: [
      ["heap: '4GiB',", `heap: '256MiB', ${LAB_PARAMS},`],
      // Lab hosts share the test machine's disk, which may be above the watermarks.
      ['settings: {', "settings: { 'cluster.routing.allocation.disk.threshold_enabled': false,"],
    ],
  });
});

longTest('Kubernetes', async () => {
  await using fleet = await startFleet({ hosts: ['control-1', 'worker-1'], cachedPackages: PACKAGES });
  await Promise.all(fleet.lab.hosts.map(asMachine));
  // The lab has no copy of registry.k8s.io, so the images are archives.
  const [node, plane] = ['https://files.example.net/node.tar', 'https://files.example.net/plane.tar'] as const;
  using upstream = await startUpstream(fleet.lab.gateway, {
    ...PUBLISHED.kubernetes('1.34.3', await built('kubernetes-node')),
    [node]: await built('kubernetes-node-images'),
    [plane]: await built('kubernetes-control-plane-images'),
  });
  await followPage('docs/how-to/clusters/kubernetes.md', {
    fleet,
    mirrors: upstream.mirrors(),
    changes: [
      ['const node = {', `const node = { images: { url: '${node}' }, ${NODE.replaceAll('\n', '')}`],
      ['{ ...node });', `{ ...node, ${PROXY} controlPlaneImages: { url: '${plane}' } });`],
      ['settings: { maxPods', 'settings: { ...node.settings, maxPods'],
    ],
  });
});
