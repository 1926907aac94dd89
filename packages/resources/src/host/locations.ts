// The files of the kinds that are keyed by a name. Providers and `kind-paths.ts` share these.

interface Named {
  readonly name: string;
}

export const UNIT_DIR = '/etc/systemd/system';
export const unitPath = (name: string): string => `${UNIT_DIR}/${name}`;
export const unitFilePath = ({ name, dropIn }: Named & { readonly dropIn?: string | undefined }): string =>
  unitPath(dropIn === undefined ? name : `${name}.d/${dropIn}.conf`);
export const timerPaths = ({ name }: Named): readonly string[] => [`${name}.service`, `${name}.timer`].map(unitPath);

export const cronPath = ({ name }: Named): string => `/etc/cron.d/${name}`;
export const sudoersPath = ({ name }: Named): string => `/etc/sudoers.d/${name}`;
export const logRotatePath = ({ name }: Named): string => `/etc/logrotate.d/${name}`;

export const LIMITS_DIRECTORY = '/etc/security/limits.d';
/** Characters such as `@` and `*` are escaped. */
export const limitsFileName = (domain: string): string =>
  `60-rolecall-${domain.replaceAll(/[^A-Za-z0-9_.-]/g, (char) => `=${char.charCodeAt(0).toString(16)}`)}.conf`;
export const limitsPath = ({ domain }: { readonly domain: string }): string =>
  `${LIMITS_DIRECTORY}/${limitsFileName(domain)}`;

export const KEYRINGS = '/etc/apt/keyrings';
export const aptSourcesPath = ({ name }: Named): string => `/etc/apt/sources.list.d/${name}.sources`;
export const aptKeyPath = ({ name }: Named): string => `${KEYRINGS}/${name}.asc`;
export const aptPaths = (params: Named & { readonly key?: string | undefined }): readonly string[] => [
  aptSourcesPath(params),
  ...(params.key === undefined ? [] : [aptKeyPath(params)]),
];

export const DNF_REPOSITORIES = '/etc/yum.repos.d';
export const dnfSettingsPath = ({ name }: Named): string => `${DNF_REPOSITORIES}/${name}.repo`;
export const dnfKeyPath = ({ name }: Named): string => `/etc/pki/rpm-gpg/rolecall-${name}.asc`;
export const dnfPaths = (params: Named): readonly string[] => [dnfSettingsPath(params), dnfKeyPath(params)];
export const dnfModulePath = ({ name }: Named): string => `/etc/dnf/modules.d/${name}.module`;

export const HOSTNAME = '/etc/hostname';
export const HOSTS = '/etc/hosts';
export const HUGEPAGES = '/etc/tmpfiles.d/rolecall-hugepages.conf';
export const LOCALTIME = '/etc/localtime';
export const TIMEZONE = '/etc/timezone';
export const LOCALE_LIST = '/etc/locale.gen';
export const LOCALE_DEFAULTS = '/etc/default/locale';
/** Since Debian 13, /etc/default/locale is a symlink to this file. */
export const SYSTEMD_LOCALE = '/etc/locale.conf';
