import { JinjaError } from '../jinja/error.ts';
import { isList } from '../jinja/values.ts';
import type { Module } from './module.ts';
import { isGiven, list, type ModuleParams, ownership, requireText, text, yes } from './values.ts';

/** Groups, modules, files, URLs, capabilities, comparisons and globs, which only dnf itself can resolve. */
const NOT_A_NAME = /[@/()<>=*?[ ]|\.rpm$/;
/** `java-1.8.0-openjdk` is a name, `nginx-1.24.0-1.el9` has an exact version, and `nginx-1.24.0` a partial one. */
const EXACT_VERSION = /^(.+)-(?:0:)?((?:\d+:)?\d[^-]*-\d[^-]*?)(?:\.(?:noarch|x86_64|aarch64))?$/;
const PARTIAL_VERSION = /-\d+[.:][^-]*$/;

/** `pkg` installs exactly its version. Ansible accepts any epoch if none is given, and by default any newer version. */
const isPinned = (spec: string, given: ModuleParams): boolean =>
  /-\d+:/.test(spec) && /^(true|yes)$/i.test(String(given.allow_downgrade));

const isSupported = (spec: string, given: ModuleParams, state: unknown = 'present'): boolean =>
  EXACT_VERSION.test(spec) && !NOT_A_NAME.test(spec)
    ? (state === 'present' || state === 'installed') && isPinned(spec, given)
    : (spec === '*' && state === 'latest') || !(NOT_A_NAME.test(spec) || PARTIAL_VERSION.test(spec));

function packageParams(state: string, given: ModuleParams): ModuleParams {
  const recommends = yes(given, 'install_weak_deps') ?? true;
  if (state === 'absent' || state === 'removed') return { absent: true };
  if (state === 'latest') return { newest: true, recommends };
  if (state === 'present' || state === 'installed') return { recommends };
  throw new JinjaError('unsupported', `unsupported package state ${state}`);
}

export const dnf: Module = {
  accepts: ['name', 'pkg', 'state', 'update_cache', 'install_weak_deps', 'allow_downgrade', 'lock_timeout', 'security'],
  unlike(given) {
    if (given.security !== undefined && given.name !== '*') return '`security` for single packages';
    const literals = [given.name ?? given.pkg ?? []].flat().map((name) =>
      String(name)
        .replace(/-\{\{[^}]*version[^}]*\}\}$/, '-1.0')
        .replace(/\{[{%].*[%}]\}/s, 'x'),
    );
    const other = literals
      .flatMap((names) => names.split(/\s*,\s*/))
      .find((spec) => !isSupported(spec, given, given.state));
    return other && 'a package group, pattern, file, or version without an epoch and `allow_downgrade`';
  },
  run(given, { add }) {
    const state = text(given, 'state') ?? 'present';
    for (const spec of list(given, 'name', 'pkg', 'package') ?? []) {
      if (!isSupported(spec, given, state))
        throw new JinjaError(
          'unsupported',
          `${spec} is not supported: use a package name, or NAME-EPOCH:VERSION-RELEASE with allow_downgrade`,
        );
      const [, name = spec, version] = EXACT_VERSION.exec(spec) ?? [];
      if (spec === '*') add('packageUpdates', yes(given, 'security') ? 'security' : 'all');
      else add('package', name, { ...packageParams(state, given), ...(version && { version }) });
    }
    return undefined;
  },
};

const FLAGS = ['enabled', 'gpgcheck', 'repo_gpgcheck', 'module_hotfixes', 'skip_if_unavailable', 'sslverify'];
const TEXTS = [
  'baseurl',
  'metalink',
  'mirrorlist',
  'gpgkey',
  'exclude',
  'includepkgs',
  'priority',
  'metadata_expire',
  'sslcacert',
];

function optionOf(given: ModuleParams, option: string): string | undefined {
  if (FLAGS.includes(option)) return yes(given, option) ? '1' : '0';
  return isList(given[option]) ? list(given, option)?.join(' ') : text(given, option);
}

/** Manages a section of the file, because several tasks may share one, and hosts have Ansible's copy already. */
const yumRepository: Module = {
  accepts: ['name', 'description', 'file', 'state', 'owner', 'group', 'mode', ...FLAGS, ...TEXTS],
  unlike({ state = 'present', baseurl, gpgkey }) {
    // Ansible writes these on several lines, which the ini format of `file` does not read.
    if ([baseurl, gpgkey].some((value) => isList(value) && value.length > 1)) return 'several URLs in yum_repository';
    return state === 'present' ? undefined : '`state` of yum_repository';
  },
  run(given, { add }) {
    const id = requireText(given, 'name');
    const options = [...FLAGS, ...TEXTS];
    const entries = options
      .filter((option) => isGiven(given[option]))
      .map((option) => [`[${id}] ${option}`, optionOf(given, option) ?? '']);
    add('file', `/etc/yum.repos.d/${text(given, 'file') ?? id}.repo`, {
      format: 'ini',
      keys: { [`[${id}] name`]: requireText(given, 'description'), ...Object.fromEntries(entries) },
      absentKeys: options.filter((option) => !isGiven(given[option])).map((option) => `[${id}] ${option}`),
      ...ownership(given),
    });
    return undefined;
  },
};

export const dnfModules = { dnf, yum: dnf, yum_repository: yumRepository } satisfies Readonly<Record<string, Module>>;
