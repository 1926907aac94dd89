import { join } from 'node:path';
import { artifact } from '../../../artifacts/artifact.ts';
import type { LabHost } from '../../../lab/lab.ts';
import { type ChangedSite, changedSite, uploaded } from '../changed-site.ts';
import { addArtifacts } from '../commands.ts';
import { type Fleet, out, startFleet } from '../fleet.ts';

/** The example site. Hosts download the real server from the controller. */
const EXAMPLE = join(import.meta.dirname, '../../../../examples/elasticsearch/site.ts');
export const NODES = ['search-1', 'search-2', 'search-3'] as const;

/** The host's Java package, because the test archive has no JDK. */
export const JRE = 'openjdk-17-jre-headless';
export const NOFILE = '/usr/local/lib/nofile.so';
/** The curl config that the node's own scripts use. It includes the password, if there is one. */
export const CLIENT = '/etc/elasticsearch/client.curl';

/**
 * Extra parameters for a lab host: the distribution's Java, no mmap (a lab host cannot raise the kernel limit), and a
 * shim that fakes the open file limit (a lab host may have less than the server requires).
 */
export const LAB_PARAMS = [
  `java: { home: '/usr/lib/jvm/java-17-openjdk-amd64', package: '${JRE}' }`,
  'mmap: false',
  "jvmOptions: ['-XX:TieredStopAtLevel=1', '-XX:+UnlockDiagnosticVMOptions', '-XX:-BytecodeVerificationRemote']",
  `environment: { LD_PRELOAD: '${NOFILE}' }`,
].join(', ');

/**
 * Disables disk watermarks. Lab hosts share the test machine's disk, and the server allocates no replicas if that is
 * nearly full.
 */
export const ANY_DISK = { 'cluster.routing.allocation.disk.threshold_enabled': false };

export interface ElasticsearchFleet {
  readonly fleet: Fleet;
  /** Returns the example site, adapted for lab hosts, with the given text replacements. */
  site(...changes: readonly (readonly [from: string, to: string])[]): ChangedSite;
  /** Sends a GET request to a node and returns the response body. */
  get(host: string, path: string): Promise<string>;
  /** Installs the open file shim that `LAB_PARAMS` refers to. */
  prepare(host: LabHost): Promise<void>;
}

export async function startElasticsearchFleet(
  product: 'elasticsearch' | 'opensearch' = 'elasticsearch',
): Promise<ElasticsearchFleet> {
  const [server, nofile] = [await artifact(product), await artifact('nofile')];
  const fleet = await startFleet({ hosts: NODES, cachedPackages: [JRE] });
  const prepare = (host: LabHost) => host.copyTo(nofile.path, NOFILE);
  await Promise.all(fleet.lab.hosts.map(prepare));
  await addArtifacts(fleet, server.path);
  return {
    fleet,
    prepare,
    site: (...changes) => {
      const hasSettings = changes.some(([, to]) => to.includes('settings: {'));
      const settings = hasSettings ? '' : `settings: ${JSON.stringify(ANY_DISK)}, `;
      return changedSite(
        EXAMPLE,
        uploaded('8.19.21', server.sha256),
        ...changes,
        ["heap: '1GiB',", "heap: '256MiB',"],
        ["product: 'elasticsearch',", `product: '${product}', format: 'zip',`],
        ['indices: {', `${LAB_PARAMS}, ${settings}indices: {`],
      );
    },
    get: (host, path) =>
      out(fleet.host(host), 'curl', '-K', CLIENT, '--fail', '--max-time', '10', `http://127.0.0.1:9200${path}`),
  };
}
