// The paths of every kind. They are not in `resource.ts`, because the agent has no schema library.
import { posix } from 'node:path';
import type { CatalogResource, KindPaths } from '@rolecall/protocol';
import { composePaths } from './compose/paths.ts';
import { containerPaths } from './container/paths.ts';
import type { ParamsOf } from './contract/kind.ts';
import * as firewall from './firewall/systemd.ts';
import * as at from './host/locations.ts';
import { pathUnit } from './host/unit-name.ts';
import { loadPath, optionsPath } from './kernelModule/files.ts';
import type { Kinds, KnownKind } from './kinds.ts';
import type { MysqlServer } from './mysql/schema.ts';
import type { PostgresServer } from './postgres/schema.ts';
import { modulePath, overridePath, settingPath } from './sysctl/boot-files.ts';

/** Omitted parameters and relative paths are filtered out afterwards. */
type Listed = { readonly [Use in keyof KindPaths]?: readonly (string | undefined)[] | undefined };

const none = (): Listed => ({});
const homeOf = (user: string): string => (user === 'root' ? '/root' : `/home/${user}`);
const mysql = ({ server }: { readonly server?: MysqlServer }): Listed => ({ needs: [server?.optionFile] });
const postgres = ({ server }: { readonly server?: PostgresServer }): Listed => ({
  needs: [server?.passwordFile, server?.authority],
});

const BUILT_IN: { readonly [Kind in KnownKind]: (params: ParamsOf<Kinds[Kind]>) => Listed } = {
  absent: ({ path }) => ({ clears: [path] }),
  alternatives: ({ path }) => ({ needs: [path] }),
  aptRepository: (params) => ({ files: at.aptPaths(params), needs: [params.keyFile] }),
  artifact: ({ path, version }) => ({ edits: [path], trees: [`${path}/current`, version && `${path}/${version}`] }),
  assert: none,
  authorizedKey: ({ user }) => ({ needs: [`${homeOf(user)}/.ssh/authorized_keys`] }),
  certificate: ({ path, keyPath }) => ({ files: [path, keyPath] }),
  command: none,
  compose: composePaths,
  container: containerPaths,
  cron: (params) => ({ files: [at.cronPath(params)] }),
  directory: ({ path }) => ({ trees: [path] }),
  dnfModule: (params) => ({ files: [at.dnfModulePath(params)] }),
  dnfRepository: (params) => ({ files: at.dnfPaths(params), needs: [params.keyFile] }),
  dnsRecord: ({ keyFile }) => ({ needs: [keyFile] }),
  exclusive: none,
  // Without `content`, it removes only its own parts.
  file: ({ path, content }) => (content === undefined ? { edits: [path] } : { files: [path] }),
  filesystem: ({ device }) => ({ needs: [device] }),
  firewall: ({ name }) => ({
    files: [firewall.rulesPath, firewall.unitPath, firewall.wantsPath, firewall.dropInPath].map((of) => of(name)),
  }),
  git: ({ path, repository }) => ({ trees: [path], needs: [repository] }),
  group: () => ({ edits: ['/etc/group', '/etc/gshadow'] }),
  guardedFile: ({ path }) => ({ files: [path] }),
  hostname: () => ({ edits: [at.HOSTNAME] }),
  hostsEntry: () => ({ edits: [at.HOSTS] }),
  hugepages: () => ({ files: [at.HUGEPAGES] }),
  kernelModule: (params) => ({ files: [loadPath(params), optionsPath(params)] }),
  limits: (params) => ({ files: [at.limitsPath(params)] }),
  link: ({ path, target }) => ({ files: [path], needs: [target && posix.resolve(path, '..', target)] }),
  liveSettings: none,
  locale: () => ({ edits: [at.LOCALE_LIST, at.LOCALE_DEFAULTS, at.SYSTEMD_LOCALE] }),
  logRotate: (params) => ({ files: [at.logRotatePath(params)] }),
  // `//server/share` is not on this host.
  mount: ({ path, source }) => ({
    edits: [path],
    files: [at.unitPath(pathUnit(path, 'mount'))],
    data: source?.startsWith('//') ? [] : [source],
  }),
  mysqlDatabase: mysql,
  mysqlGrant: mysql,
  mysqlUser: mysql,
  package: none,
  packageUpdates: none,
  postgresDatabase: postgres,
  postgresExtension: postgres,
  postgresGrant: postgres,
  postgresUser: postgres,
  pythonEnv: ({ path, requirements, python }) => ({ trees: [path], needs: [requirements, python] }),
  reboot: none,
  selinuxBoolean: none,
  selinuxFileContext: none,
  selinuxPort: none,
  service: none,
  sudoers: (params) => ({ files: [at.sudoersPath(params)] }),
  swap: ({ path, on, sizeMiB }) => {
    const unit = at.unitPath(path === 'all' ? 'swap.target' : pathUnit(path, 'swap'));
    // The file of a swap that is turned off is no longer needed.
    return sizeMiB === undefined ? { files: [unit], edits: on ? [path] : [] } : { files: [path, unit] };
  },
  sysctl: (params) => ({ files: [settingPath(params), overridePath(params), modulePath(params)] }),
  timer: (params) => ({ files: at.timerPaths(params), needs: [params.directory, params.environmentFile] }),
  timezone: () => ({ edits: [at.LOCALTIME, at.TIMEZONE] }),
  unit: (params) => ({ files: [at.unitFilePath(params)] }),
  unmanaged: none,
  user: ({ name, home = homeOf(name), shell }) => ({ edits: ['/etc/passwd', '/etc/shadow'], needs: [home, shell] }),
  wait: none,
};

export type PathUse = keyof KindPaths;
export type WithPaths = Pick<CatalogResource, 'kind' | 'key' | 'params' | 'paths'>;

/** The paths that a resource writes or removes itself. */
export const MANAGED: readonly PathUse[] = ['files', 'trees', 'edits', 'clears'];

function listedBy({ kind, key, params, paths }: WithPaths): Listed {
  if (Object.hasOwn(BUILT_IN, kind)) return BUILT_IN[kind as string as KnownKind](params as never);
  // A custom kind that declares nothing is assumed to manage its key, if that is a path.
  return paths ?? { edits: [key] };
}

/** Returns the normalized paths that a resource uses in one of these ways. */
export function listPaths(resource: WithPaths, uses: readonly PathUse[]) {
  const listed = listedBy(resource);
  return uses.flatMap((how) =>
    (listed[how] ?? []).flatMap((path) => (path?.startsWith('/') ? [{ how, path: posix.resolve(path) }] : [])),
  );
}

export const pathsOf = (resource: WithPaths, uses: readonly PathUse[]): readonly string[] =>
  listPaths(resource, uses).map(({ path }) => path);
