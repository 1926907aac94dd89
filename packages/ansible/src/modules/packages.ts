import { programText } from '@rolecall/roles';
import { JinjaError } from '../jinja/error.ts';
import { dnf } from './dnf.ts';
import type { Module, ModuleContext } from './module.ts';
import { list, type ModuleParams, text, yes } from './values.ts';

/** Different modules use different names for the same state. */
const PRESENT = ['present', 'installed', 'fixed'];
const ABSENT = ['absent', 'removed'];

function paramsOf(name: string, state: string, given: ModuleParams): ModuleParams {
  const [, version] = name.split('=');
  const recommends = yes(given, 'install_recommends') ?? true;
  if (ABSENT.includes(state)) return { absent: true };
  if (state === 'latest') return { newest: true, recommends };
  if (!PRESENT.includes(state)) throw new JinjaError('unsupported', `unsupported package state ${state}`);
  // An exit code of 101 from `policy-rc.d` prevents services from starting.
  const start = text(given, 'policy_rc_d') === '101' ? { start: false } : {};
  return { recommends, ...start, ...(version === undefined ? {} : { version }) };
}

const VERSION = programText(new URL('./version.sh', import.meta.url));

const KEEP_CONFFILES = ['confdef', 'confold'].flatMap((option) => ['-o', `Dpkg::Options::=--force-${option}`]);

/** Installs a version by pattern or from a release. Unless a matching version is installed, apt picks one. */
function declareVersion(name: string, version: string, add: ModuleContext['add'], release?: string): void {
  const [spec, from] = release === undefined ? [`${name}=${version}`, []] : [name, ['--target-release', release]];
  add('command', `install ${[spec, ...from.slice(1)].join(' from ')}`, {
    argv: ['apt-get', 'install', '--yes', '--allow-downgrades', ...KEEP_CONFFILES, ...from, spec],
    environment: { DEBIAN_FRONTEND: 'noninteractive' },
    unless: ['sh', '-c', VERSION, 'version', name, version],
    onInterrupted: 'rerun',
  });
}

function declare(name: string, state: string, given: ModuleParams, add: ModuleContext['add']): void {
  const [plain = '', version = ''] = name.split(/=(.*)/s);
  if (/[*?[]/.test(version) && !ABSENT.includes(state)) {
    declareVersion(plain, version, add);
    return;
  }
  if (/[*^]|^\/|:\/\//.test(name))
    throw new JinjaError('unsupported', `package patterns and files are not supported: ${name}`);
  add('package', name.replace(/=.*/, ''), paramsOf(name, state, given));
}

const apt: Module = {
  accepts: [
    'name',
    'pkg',
    'package',
    'state',
    'update_cache',
    'update-cache',
    'cache_valid_time',
    'install_recommends',
    'default_release',
    'force',
    'force_apt_get',
    'purge',
    'use',
    'lock_timeout',
    'autoclean',
    'allow_downgrade',
    'upgrade',
    'policy_rc_d',
  ],
  run(given, { add }) {
    const upgrade = text(given, 'upgrade') ?? 'no';
    if (!['no', 'False', 'false'].includes(upgrade)) add('packageUpdates', 'all');
    const state = text(given, 'state') ?? 'present';
    const release = text(given, 'default_release');
    if (release !== undefined && PRESENT.includes(state)) {
      for (const name of list(given, 'name', 'pkg', 'package') ?? []) declareVersion(name, '*', add, release);
      return undefined;
    }
    for (const name of list(given, 'name', 'pkg', 'package') ?? []) declare(name, state, given, add);
    return undefined;
  },
};

const anyPackage: Module = {
  accepts: apt.accepts,
  run: (given, context) => (context.variables.get('ansible_pkg_mgr') === 'dnf' ? dnf : apt).run(given, context),
};

export const packageModules = { apt, package: anyPackage } satisfies Readonly<Record<string, Module>>;
