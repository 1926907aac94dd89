import { JinjaError } from '../jinja/error.ts';
import type { Module } from './module.ts';
import { requireText, text, yes } from './values.ts';

/** Ansible writes boolean words as numbers. */
const sysctlValue = (value: string): string =>
  value
    .replace(/^(y|yes|on|true|t)$/i, '1')
    .replace(/^(n|no|off|false|f)$/i, '0')
    .trim();

const SYSCTL_CONF = '/etc/sysctl.conf';
const IS_LINKED = 'for file in "$2"/*.conf; do [ "$file" -ef "$1" ] && exit; done';

/** At boot, systemd reads sysctl.conf only through a link, which Debian 13 and Ubuntu 26.04 no longer have. */
const LINK_SYSCTL_CONF = {
  argv: ['ln', '-sf', SYSCTL_CONF, '/etc/sysctl.d/99-sysctl.rolecall.conf'],
  unless: ['sh', '-c', IS_LINKED, 'is linked', SYSCTL_CONF, '/etc/sysctl.d'],
  onInterrupted: 'rerun',
};

const sysctl: Module = {
  accepts: ['name', 'key', 'value', 'val', 'state', 'sysctl_set', 'reload', 'ignoreerrors', 'sysctl_file'],
  run(given, { add, addSilentCommand, isLegacy }) {
    if (text(given, 'state') === 'absent') throw new JinjaError('unsupported', 'removing a sysctl is not supported');
    const [name, written] = [requireText(given, 'name', 'key'), requireText(given, 'value', 'val')];
    const value = isLegacy ? written : sysctlValue(written);
    const file = text(given, 'sysctl_file') ?? SYSCTL_CONF;
    const match = `^\\s*${name.replaceAll('.', '[.]')}\\s*=`;
    add('file', file, { lines: [{ line: `${name}=${value}`, match, last: true }] });
    if (file === SYSCTL_CONF && !isLegacy) addSilentCommand(`load ${file} at boot for ${name}`, LINK_SYSCTL_CONF);
    if (yes(given, 'reload') !== false || yes(given, 'sysctl_set')) {
      const path = `/proc/sys/${name.replaceAll('.', '/')}`;
      add('command', `set ${name}`, {
        argv: ['sysctl', '-w', `${name}=${value}`],
        unless: ['sh', '-c', 'test "$(tr "\\t" " " <"$1")" = "$2"', 'is set', path, value],
        onInterrupted: 'rerun',
      });
    }
    return undefined;
  },
};

const hostname: Module = {
  accepts: ['name', 'use'],
  run(given, { add }) {
    add('hostname', requireText(given, 'name'));
    return undefined;
  },
};

const timezone: Module = {
  accepts: ['name', 'hwclock'],
  run(given, { add }) {
    add('timezone', requireText(given, 'name'));
    return undefined;
  },
};

const localeGen: Module = {
  accepts: ['name', 'state'],
  run(given, { add }) {
    if (text(given, 'state') === 'absent') throw new JinjaError('unsupported', 'removing a locale is not supported');
    add('locale', requireText(given, 'name'));
    return undefined;
  },
};

const debconf: Module = {
  accepts: ['name', 'pkg', 'question', 'setting', 'selection', 'value', 'answer', 'vtype', 'unseen'],
  run(given, { add, isLegacy }) {
    const [owner, question] = [
      requireText(given, 'name', 'pkg'),
      requireText(given, 'question', 'selection', 'setting'),
    ];
    const [written, type] = [text(given, 'value', 'answer') ?? '', text(given, 'vtype') ?? 'string'];
    // Packages compare the answer with `true`, and a YAML boolean prints as `True`.
    const value = type === 'boolean' && !isLegacy ? written.toLowerCase() : written;
    add('command', `the answer to ${question}`, {
      argv: [
        'sh',
        '-c',
        'printf "%s\\n" "$1" | debconf-set-selections',
        'answer',
        `${owner} ${question} ${type} ${value}`,
      ],
      unless: [
        'sh',
        '-c',
        'test "$(echo "get $1" | debconf-communicate 2>/dev/null)" = "0 $2"',
        'is answered',
        question,
        value,
      ],
      // debconf-communicate locks its database, even to read it.
      guardWrites: true,
      onInterrupted: 'rerun',
    });
    return undefined;
  },
};

const modprobe: Module = {
  accepts: ['name', 'state', 'params', 'persistent'],
  run(given, { add }) {
    if (text(given, 'state') === 'absent')
      throw new JinjaError('unsupported', 'removing a kernel module is not supported');
    add('kernelModule', requireText(given, 'name'));
    return undefined;
  },
};

const alternatives: Module = {
  accepts: ['name', 'path', 'link', 'priority'],
  run(given, { add }) {
    add('alternatives', requireText(given, 'name'), { path: requireText(given, 'path') });
    return undefined;
  },
};

export const systemModules = {
  sysctl,
  hostname,
  timezone,
  locale_gen: localeGen,
  debconf,
  modprobe,
  alternatives,
} satisfies Readonly<Record<string, Module>>;
