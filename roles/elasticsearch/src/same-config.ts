import { type DiagnosticText, diagnostic, type Host, refuse } from '@rolecall/roles';
import { securityOf } from './config.ts';
import type { ExistingNodeInfo, Found, Setting } from './found.ts';
import { heapMiB } from './heap.ts';
import { isRoleSetting, rolesOf } from './nodes.ts';
import { OWNED, type Params, ROLES, TLS_SETTING } from './params.ts';

export const MIGRATION_HINT =
  'migrate its indexes to another cluster (with a snapshot or reindex from remote) and uninstall it, or remove this host from the site';

/** Settings that need not be in the site, because the server sets them itself or every node has them. */
const IMPLICIT_SETTINGS =
  /^(cluster\.election\.strategy|transport\.tcp\.port|client\.type|(http|transport)\.type(\.default)?|transport\.features\..*|node\.attr\.(ml|xpack|transform|shard_indexing)[._].*|node\.pidfile|pidfile|xpack\.security\.(enabled|enrollment\.enabled|autoconfiguration\.enabled|http\.ssl\.enabled|transport\.ssl\.enabled)|plugins\.security\..*)$/;

export const same = (left: unknown, other: unknown): boolean =>
  [left].flat().map(String).join() === [other].flat().map(String).join();

/** The server turns compression off by itself when it serves HTTPS. */
const isHttpsDefault = (name: string, settings: ExistingNodeInfo['settings']): boolean =>
  name === 'http.compression' && settings[name] === 'false' && settings['xpack.security.http.ssl.enabled'] === 'true';

/** Returns the node's settings that would be lost because the site does not declare them. */
const lost = (settings: ExistingNodeInfo['settings'], params: Params): Readonly<Record<string, Setting>> =>
  Object.fromEntries(
    Object.entries(settings).filter(
      ([name, value]) =>
        value.length > 0 &&
        !OWNED.test(name) &&
        !IMPLICIT_SETTINGS.test(name) &&
        !isHttpsDefault(name, settings) &&
        !isRoleSetting(name, params) &&
        !(name in params.settings && same(params.settings[name], value)),
    ),
  );

/** Requires the site to match the server's configuration, which would otherwise be lost. */
function checkServerConfig(host: Host, told: ExistingNodeInfo, params: Params): void {
  const { name } = host;
  const directories = [told.settings['path.data'] ?? `${told.settings['path.home']}/data`]
    .flat()
    .flatMap((paths) => paths.split(','));
  const data = directories[0]?.replace(/\/+$/, '');
  if (directories.length > 1)
    refuse(`${name} has several data directories, which this role does not support: ${MIGRATION_HINT}`);
  if (data !== params.data) {
    const parameter = data?.includes(name) ? `nodes: { '${name}': { data: '${data}' } }` : `data: '${data}'`;
    refuse(`${name} stores its data in ${data}: set ${parameter}`);
  }
  if (told.cluster !== params.cluster)
    refuse(`the cluster on ${name} is called ${told.cluster}: set cluster: '${told.cluster}'`);
  const plugins = told.plugins.filter((plugin) => !(plugin in params.plugins));
  if (plugins.length > 0) {
    refuse(
      `${name} has plugins that are missing from the site (${plugins.join(', ')}), so indexes that use them would fail to open: ` +
        "add each to plugins, with the sha256 of its zip file, or as 'bundled' if the server's archive includes it",
    );
  }
  const settings = lost(told.settings, params);
  if (Object.keys(settings).length > 0)
    refuse(`${name} has settings that are missing from the site: add settings: ${JSON.stringify(settings)}`);
  if (params.heap === undefined && heapMiB(host, params) < Math.floor(told.heap / 2 ** 20)) {
    refuse(
      `the heap on ${name} would shrink from ${Math.floor(told.heap / 2 ** 20)} to ${heapMiB(host, params)} MiB: set \`heap\` explicitly`,
    );
  }
}

/** Checks the settings that the role writes itself, which `lost` skips. */
function checkOwned(host: string, { settings }: ExistingNodeInfo, { lockMemory, mmap }: Params): void {
  if (settings['bootstrap.memory_lock'] === 'true' && !lockMemory)
    refuse(`${host} locks its heap in memory: add lockMemory: true to the site`);
  if (settings['node.store.allow_mmap'] === 'false' && mmap)
    refuse(`${host} does not map indexes into memory: add mmap: false to the site`);
  if (settings['path.shared_data'] !== undefined)
    refuse(`${host} uses path.shared_data, which this role does not support: ${MIGRATION_HINT}`);
}

/** A node must keep the roles that it has, and must not become a voter while the others count on the old majority. */
function checkRoles(host: Host, { settings, roles }: ExistingNodeInfo, params: Params): void {
  const declared = rolesOf(host, params);
  const restrictions = Object.entries(settings).filter(
    ([name, value]) => isRoleSetting(name, params) && value !== 'true',
  );
  if (
    declared === undefined &&
    restrictions.every(([name, value]) => name in params.settings && same(params.settings[name], value))
  )
    return;
  const actual = roles
    .map((role) => (role === 'cluster_manager' ? 'master' : role))
    .filter((role) => !(role.startsWith('data_') && roles.includes('data')))
    .toSorted();
  const unsupported = actual.find((role) => !(ROLES as readonly string[]).includes(role));
  if (unsupported !== undefined)
    refuse(`${host.name} has the node role ${unsupported}, which is not supported: ${MIGRATION_HINT}`);
  const isKept = actual.every((role) => declared?.includes(role));
  if (declared === undefined || !isKept || declared.includes('master') !== actual.includes('master'))
    refuse(
      `${host.name} has other roles than the site gives it: set nodes: { '${host.name}': { roles: ${JSON.stringify(actual)} } }`,
    );
}

/** Requires the site to declare the settings that the API hides, such as realm settings. */
function checkHidden(host: string, told: ExistingNodeInfo, { file = {} }: Found, params: Params): void {
  const tls = securityOf(params)?.tls?.settings;
  const isKept = (name: string): boolean =>
    tls !== undefined && TLS_SETTING.test(name)
      ? name in tls
      : [told.settings, params.settings].some((known) =>
          Object.keys(known).some((key) => `${key}.`.startsWith(`${name}.`)),
        ) ||
        OWNED.test(name) ||
        IMPLICIT_SETTINGS.test(name);
  const missing = Object.keys(file).filter((name) => !isKept(name));
  if (missing.length > 0)
    refuse(
      `the settings file on ${host} has settings that are missing from the site: copy ${missing.join(', ')} from it`,
    );
}

/** Requires the site to describe the running server, whose configuration the role replaces. */
export function checkSameConfig(host: Host, told: ExistingNodeInfo, found: Found, params: Params): void {
  checkServerConfig(host, told, params);
  checkOwned(host.name, told, params);
  checkRoles(host, told, params);
  checkHidden(host.name, told, found, params);
}

/** Warns about the parts of the adopted servers' configuration that `checkSameConfig` cannot compare. */
export function uncomparedWarnings(servers: readonly Found[]): readonly DiagnosticText[] {
  if (servers.length === 0) return [];
  const hidden = servers.flatMap(({ file = {}, told }) =>
    Object.keys(file).filter(
      (name) =>
        file[name] === null && told?.settings[name] === undefined && !OWNED.test(name) && !IMPLICIT_SETTINGS.test(name),
    ),
  );
  const names = [...new Set(hidden)].join(', ');
  return [
    diagnostic(
      'takeover_drops_settings',
      "the take-over replaces the servers' JVM options, and has compared only the heap",
      'copy any that you added to `jvmOptions`',
    ),
    ...(names === ''
      ? []
      : [
          diagnostic(
            'check_skipped',
            `the server hides these settings: ${names}`,
            'check that the site has the same values',
          ),
        ]),
  ];
}
