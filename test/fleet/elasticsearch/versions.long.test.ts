import { apply, outputOf } from '../harness/commands.ts';
import { call, contentsOf, fill, run, SHARED_REPOSITORY, startBackupFleet } from '../harness/elasticsearch/backup.ts';
import { ANY_DISK, NODES } from '../harness/elasticsearch/fleet.ts';
import { type Build, releaseOf, siteFor } from '../harness/elasticsearch/packaged.ts';

/** Every major version in the role's README, except Elasticsearch 8, which the other suites run. */
const BUILDS: readonly (readonly [string, Build])[] = [
  ['Elasticsearch 6', { server: 'elasticsearch-6', java: 8 }],
  ['Elasticsearch 7', { server: 'elasticsearch-7', java: 21 }],
  ['Elasticsearch 9', { server: 'elasticsearch-9', java: 21 }],
  ['OpenSearch 2', { server: 'opensearch', java: 21 }],
  ['OpenSearch 3', { server: 'opensearch-3', java: 21 }],
];

interface NodeInfo {
  readonly version: string;
  readonly jvm: { readonly start_time_in_millis: number };
}

test.each(BUILDS)(
  '%s: three nodes are installed, restarted in turn, backed up, and restored onto another host',
  async (_, build) => {
    await using fleet = (await startBackupFleet([...NODES, 'spare-1'])).fleet;
    const [first, spare] = [fleet.host('search-1'), fleet.host('spare-1')];
    const nodes = async (): Promise<readonly NodeInfo[]> =>
      Object.values((await call(first, 'GET', '/_nodes/jvm')).nodes);
    const starts = async () => (await nodes()).map(({ jvm }) => jvm.start_time_in_millis);

    using installed = await siteFor(fleet, build, { hosts: NODES, params: { settings: ANY_DISK } });
    await apply(fleet, installed.path);
    expect((await nodes()).map(({ version }) => version)).toEqual(NODES.map(() => releaseOf(build).version));
    const documents = await fill(first, build);
    const before = await contentsOf(first, build);
    expect(await run(fleet, 'backup', 'elasticsearch')).toEqual([
      1,
      expect.stringContaining('no writable snapshot repository'),
    ]);

    // The repository's directory is a server setting, so declaring it restarts every node.
    const params = { snapshots: SHARED_REPOSITORY };
    const lastStart = Math.max(...(await starts()));
    using restarted = await siteFor(fleet, build, { hosts: NODES, params });
    await apply(fleet, restarted.path);
    expect((await starts()).map((start) => start > lastStart)).toEqual([true, true, true]);
    expect(await call(first, 'GET', '/_cluster/health')).toMatchObject({ status: 'green', number_of_nodes: 3 });
    expect(await contentsOf(first, build)).toEqual(before);

    await outputOf(fleet, 'backup', 'elasticsearch', '-y');
    await Promise.all(NODES.map((name) => fleet.host(name).kill()));
    using moved = await siteFor(fleet, build, { hosts: ['spare-1'], params });
    const restored = await run(
      fleet,
      'restore',
      'elasticsearch',
      '--from',
      'elasticsearch.snapshot',
      '--site',
      moved.path,
    );
    expect(restored).toEqual([0, expect.stringContaining(`${documents} documents in`)]);
    expect(await contentsOf(spare, build)).toEqual(before);
  },
  2_400_000,
);
