import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { artifact } from '../../../artifacts/artifact.ts';
import { checksum } from '../../../artifacts/cache.ts';
import { type ArtifactName, recipes } from '../../../artifacts/recipes.ts';
import type { LabHost } from '../../../lab/lab.ts';
import { type ChangedSite, changedSite } from '../changed-site.ts';
import { addArtifacts } from '../commands.ts';
import type { Fleet } from '../fleet.ts';
import { ANY_DISK, NOFILE } from './fleet.ts';

const SCRIPTS = join(import.meta.dirname, 'package');
const EXAMPLE = join(import.meta.dirname, '../../../../examples/elasticsearch/site.ts');

/** Settings for every lab host: it shares the machine's disk, and cannot raise the limit of memory maps. */
export const LAB_SETTINGS = { ...ANY_DISK, 'node.store.allow_mmap': false };

/** A test build of the server, and the Java that it runs on. */
export interface Build {
  readonly server: ArtifactName;
  readonly java: 8 | 21;
}

export function releaseOf({ server }: Build): { readonly product: string; readonly version: string } {
  const [product = '', version = ''] = basename(recipes[server].file, '.zip').split('-');
  return { product, version };
}

/** Runs a shell script on a host, with a generous timeout. Throws with its output if it fails. */
export async function shell(host: LabHost, script: string): Promise<string> {
  const done = await host.exec(['sh', '-ec', script], { timeoutMs: 900_000 });
  if (done.exitCode !== 0) throw new Error(`${host.name}: ${script}\n${done.stdout}${done.stderr}`);
  return done.stdout;
}

export const asYaml = (settings: object): string =>
  Object.entries(settings)
    .map(([name, value]) => `${name}: ${JSON.stringify(value)}\n`)
    .join('');

/** The variables with which the packaged server and its tools find Java. */
export const PACKAGE_JAVA = 'JAVA_HOME=/opt/jre ES_JAVA_HOME=/opt/jre';

/** Installs a stand-in for the official Debian package, without starting it. */
export async function installPackage(hosts: readonly LabHost[], build: Build): Promise<void> {
  const { product, version } = releaseOf(build);
  const [server, java] = [await artifact(build.server), await artifact(`java-${build.java}`)];
  const folder = mkdtempSync(join(tmpdir(), 'rolecall-package-'));
  const deb = join(folder, 'server.deb');
  const install = async (host: LabHost) => {
    await host.copyTo(deb, '/root/server.deb');
    await host.copyTo(java.path, '/root/java.tar.gz');
    await shell(
      host,
      `mkdir /opt/jre; tar -C /opt/jre --strip-components=2 -xf /root/java.tar.gz; ${PACKAGE_JAVA} dpkg -i /root/server.deb`,
    );
    await shell(
      host,
      `sed -i '/^ExecStart=/i Environment=${PACKAGE_JAVA} LD_PRELOAD=${NOFILE}' /usr/lib/systemd/system/${product}.service`,
    );
  };
  try {
    await promisify(execFile)('sh', [join(SCRIPTS, 'build.sh'), product, version, server.path, deb]);
    await Promise.all(hosts.map(install));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Configures and starts an installed package as wire-server-deploy's playbook does. */
export async function startAsWireDoes(host: LabHost, all: readonly LabHost[], more: object): Promise<void> {
  const instance = `${host.name}-${host.name}`;
  const settings = {
    'cluster.name': 'elasticsearch-directory',
    'discovery.zen.minimum_master_nodes': '2',
    'discovery.zen.ping.unicast.hosts': all.map(({ address }) => `${address}:9300`).join(),
    'http.port': '9200',
    'network.bind_host': [host.address, '_local_'],
    'network.publish_host': host.address,
    'node.data': true,
    'node.master': true,
    'transport.tcp.port': 9300,
    'node.name': instance,
    'path.data': `/var/lib/elasticsearch/${instance}`,
    'path.logs': `/var/log/elasticsearch/${instance}`,
    'action.auto_create_index': true,
  };
  await host.writeFile('/root/settings.yml', asYaml({ ...settings, ...LAB_SETTINGS, ...more }));
  await host.copyTo(join(SCRIPTS, 'wire.sh'), '/root/wire.sh');
  await shell(
    host,
    `sh /root/wire.sh ${host.name}; systemctl daemon-reload; systemctl enable --now ${host.name}_elasticsearch`,
  );
}

/** Adds settings to an installed package, and starts it. `edit` is a sed script for the package's settings file. */
export async function startPackage(host: LabHost, product: string, settings: object, edit = ''): Promise<void> {
  const config = `/etc/${product}`;
  await host.writeFile('/root/settings.yml', asYaml({ ...LAB_SETTINGS, ...settings }));
  await shell(
    host,
    `sed -i -e '/^cluster.initial_master_nodes/d' -e '${edit}' ${config}/${product}.yml; cat /root/settings.yml >>${config}/${product}.yml`,
  );
  await shell(host, `printf '%s\\n' -Xms256m -Xmx256m -XX:TieredStopAtLevel=1 >>${config}/jvm.options`);
  await shell(host, `systemctl daemon-reload; systemctl enable --now ${product}`);
}

/** Builds the plugin `greeting` for a server, uploads it, and returns its entry for `plugins`. */
export async function greetingPlugin(fleet: Fleet, build: Build): Promise<{ readonly sha256: string }> {
  const folder = mkdtempSync(join(tmpdir(), 'rolecall-plugin-'));
  const { version } = releaseOf(build);
  const zip = join(folder, `greeting-${version}.zip`);
  try {
    await promisify(execFile)('sh', [join(SCRIPTS, 'plugin.sh'), version, (await artifact(build.server)).path, zip]);
    await addArtifacts(fleet, zip);
    return { sha256: await checksum(zip) };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

export interface SiteOptions {
  readonly params?: object;
  /** `server.security` without the password, which is the secret `elastic`. */
  readonly security?: object;
  readonly hosts?: readonly string[];
  /** Another Java to install, for an upgrade. */
  readonly otherJava?: Build['java'] | undefined;
}

/** Uploads a build to the controller, and returns a site that runs it, with Java from the `java` role. */
export async function siteFor(fleet: Fleet, build: Build, options: SiteOptions = {}): Promise<ChangedSite> {
  const server = await artifact(build.server);
  const all = fleet.lab.hosts.map(({ name }) => name);
  const runtimes = await Promise.all(
    [...new Set([build.java, options.otherJava ?? build.java])].map(async (version) => {
      const { path, sha256 } = await artifact(`java-${version}`);
      const params = JSON.stringify({ version, release: { version: `${version}`, sha256 } });
      return { path, use: `java.on(${JSON.stringify(all)}, ${params}, { as: 'java-${version}' })` };
    }),
  );
  await addArtifacts(fleet, server.path, ...runtimes.map(({ path }) => path));
  const hosts = JSON.stringify(options.hosts ?? all);
  const params = {
    heap: '256MiB',
    mmap: false,
    jvmOptions: ['-XX:TieredStopAtLevel=1'],
    environment: { LD_PRELOAD: NOFILE },
    settings: ANY_DISK,
    server: {
      ...releaseOf(build),
      sha256: server.sha256,
      format: 'zip',
      security: options.security && { password: 'PASSWORD', ...options.security },
    },
    ...options.params,
  };
  const site = changedSite(EXAMPLE);
  writeFileSync(
    site.path,
    `import { elasticsearch } from '@rolecall/elasticsearch';
import { java } from '@rolecall/java';
import { defineSite } from '@rolecall/roles';

export default defineSite({
  name: 'search',
  hosts: ${JSON.stringify(Object.fromEntries(all.map((name) => [name, { labels: { server: name } }])))},
  use: (${options.security === undefined ? '' : '{ secret }'}) => {
    const [jre] = [${runtimes.map(({ use }) => use).join(', ')}] as const;
    elasticsearch.on(${hosts}, { java: jre.cluster, ...${JSON.stringify(params).replace('"PASSWORD"', "secret('elastic')")} });
  },
});
`,
  );
  return site;
}

/** Installs the shim that fakes the open file limit. */
export async function allowOpenFiles(hosts: readonly LabHost[]): Promise<void> {
  const { path } = await artifact('nofile');
  await Promise.all(hosts.map((host) => host.copyTo(path, NOFILE)));
}
