import { isPartialMode } from '../modules/checks.ts';
import { isNo, isYes } from './keywords.ts';
import type { Entry } from './read-task.ts';

/** Returns true if a task's value for a parameter asks for something. */
type IsUsed = (value: unknown, given: Entry) => boolean;

const isOn: IsUsed = (value) => !isNo(value);
const isOff: IsUsed = (value) => !isYes(value);
const isSet: IsUsed = () => true;
const isNot =
  (...harmless: readonly string[]): IsUsed =>
  (value) =>
    !harmless.includes(String(value));

const hasVersionPattern = ({ name, pkg }: Entry): boolean => /=[^"]*\*/.test(JSON.stringify([name, pkg]));
const isPlainInstall = (given: Entry): boolean =>
  /^(present|installed)$/.test(String(given.state ?? 'present')) && !hasVersionPattern(given);

const isRemote: IsUsed = (_, given) => isYes(given.remote_src);
const hasOtherOptions: IsUsed = (value) =>
  [value].flat().some((option) => !/^--strip-components=\d+$/.test(String(option)));
const isUrl: IsUsed = (value) => /^(https?|file):\/\//.test(String(value));

const SELINUX = { setype: isSet, seuser: isSet, serole: isSet, selevel: isSet };
const APT = {
  name: (value: unknown) => /[<>]=/.test(JSON.stringify(value).replace(/\{[{%].*?[%}]\}/g, '')),
  default_release: (_: unknown, given: Entry) =>
    !isPlainInstall(given) || (given.install_recommends ?? given.policy_rc_d) !== undefined,
  policy_rc_d: (value: unknown, given: Entry) => !isPlainInstall(given) || String(value) !== '101',
  install_recommends: (_: unknown, given: Entry) => hasVersionPattern(given),
  purge: isOn,
  force: isOn,
  autoclean: isOn,
  use: isNot('apt', 'auto'),
  upgrade: isNot('no', 'false', 'yes', 'true', 'safe', 'dist', 'full'),
};
const SERVICE = { pattern: isSet, arguments: isSet, args: isSet, runlevel: isSet, force: isOn, scope: isNot('system') };

/**
 * Parameters that a module's conversion tolerates, because earlier imports generated them, but does not implement. A
 * task that uses one runs the original module, or is left.
 */
const UNSUPPORTED: Readonly<Record<string, Readonly<Record<string, IsUsed>>>> = {
  alternatives: { link: isSet, priority: isSet },
  apt: APT,
  apt_repository: { codename: isSet, state: (value) => value === 'absent' },
  authorized_key: {
    key: isUrl,
    comment: isSet,
    manage_dir: isOff,
    exclusive: isOn,
    path: isSet,
    state: isNot('present'),
  },
  blockinfile: { marker_begin: isSet, marker_end: isSet, insertbefore: isSet, insertafter: isNot('EOF') },
  copy: {
    decrypt: isOff,
    validate: (_, given) => !isNo(given.remote_src ?? false),
    force: (value, given) => isOff(value, given) && isYes(given.remote_src),
    mode: (value) => value === 'preserve',
  },
  debconf: { unseen: isOn, vtype: (value) => value === 'multiselect' },
  file: {
    recurse: (value, given) => isOn(value, given) && given.state === undefined,
    state: (value) => value === 'hard',
    access_time: isNot('preserve'),
    modification_time: isNot('preserve'),
  },
  get_url: { validate_certs: isOff, use_proxy: isOff, http_agent: isSet },
  group: { local: isOn, force: isOn },
  lineinfile: { firstmatch: isOn },
  modprobe: { params: isNot(''), state: isNot('present'), persistent: isNot('present', 'disabled') },
  package: APT,
  service: SERVICE,
  sysctl: { state: isNot('present'), ignoreerrors: isOn },
  systemd: SERVICE,
  systemd_service: SERVICE,
  template: { newline_sequence: isNot('\n', '\\n'), mode: (value) => value === 'preserve' },
  timezone: { hwclock: isSet },
  unarchive: { validate_certs: isOff, owner: isRemote, group: isRemote, mode: isRemote, extra_opts: hasOtherOptions },
  user: {
    non_unique: isOn,
    move_home: isOn,
    local: isOn,
    password_lock: isSet,
    update_password: (value, { password }) => value !== 'always' && password !== undefined,
  },
  wait_for: { state: isNot('started', 'present'), timeout: (_, { port, path }) => (port ?? path) === undefined },
};

/** Returns the reason why a task's parameters have no equivalent resource, or undefined if they have one. */
export function unsupportedParameter(module: string, given: Entry): string | undefined {
  if (isPartialMode(given)) return `\`mode: ${given.mode}\` of ${module}`;
  const found = Object.entries(UNSUPPORTED[module] ?? {}).find(
    ([name, isUsed]) => given[name] !== undefined && isUsed(given[name], given),
  );
  return found && `\`${found[0]}\` of ${module}`;
}

const each = (names: Readonly<Record<string, IsUsed>>, what: string) =>
  Object.entries(names).map(([name, isUsed]) => [name, isUsed, what] as const);

/** Parameters of any converted module that are dropped, with the consequence. */
const DROPPED: readonly (readonly [name: string, isUsed: IsUsed, what: string])[] = [
  ...each(SELINUX, 'SELinux labels are not set'),
  ...each(
    { backup: isOn },
    '`backup` leaves no copy next to the file: `controller rollback` restores the file, but runs no handlers',
  ),
  ...each(
    { update_cache: isOn, 'update-cache': isOn, cache_valid_time: isSet },
    'package lists are refreshed when Rolecall needs them, not by this task',
  ),
  ...each(
    { allow_downgrade: isOn, lock_timeout: isSet },
    "Rolecall's own rules for downgrades and package locks apply",
  ),
  ...each({ upgrade: isOn }, 'all kinds of `upgrade` install the same updates'),
  ...each({ delay: isOn, sleep: isOn }, '`delay` and `sleep` are dropped'),
  ...each({ no_block: isOn }, '`no_block` is lost: the task waits for the service'),
  ...each({ follow: isOn, local_follow: isSet }, '`follow` is lost: Rolecall never writes through a link'),
];

/** Returns how a converted task behaves differently because of its module and parameters. */
export function parameterDifferences(module: string, given: Entry): readonly string[] {
  if (module === 'seport') return [];
  if (module === 'sefcontext') return ['existing files are relabeled at once, without a separate restorecon'];
  const dropped = DROPPED.filter(([name, isUsed]) => given[name] !== undefined && isUsed(given[name], given));
  const commandLine = JSON.stringify([given._raw_params, given.cmd, given.argv]).replace(/\{\{.*?\}\}/g, '');
  const others = {
    '`$VARIABLE` and `~` in the arguments of `command` are not expanded':
      module === 'command' && /\$[\w{]|[\s"]~/.test(commandLine) && !isNo(given.expand_argument_vars ?? true),
    'a missing file is created, although `create` is not set':
      /^(line|block)infile$/.test(module) && !isYes(given.create) && given.state !== 'absent',
    '`state: touch` creates the file, but does not update its times or report a change': given.state === 'touch',
    'the owner and group of a link are not set': given.state === 'link' && (given.owner ?? given.group) !== undefined,
    'if the path is a symbolic link, the owner and mode of its target are not set':
      module === 'file' && (given.state ?? given.src ?? 'file') === 'file' && given.follow === undefined,
    'a file that exists is not downloaded again, even if the server has a newer one':
      module === 'get_url' && (given.checksum ?? given.sha256sum) === undefined,
    "`latest` is the newest version in dnf's cache, which is not refreshed first":
      /^(dnf|yum)$/.test(module) && given.state === 'latest',
    'firewalld must be running, even for a permanent rule': module === 'firewalld',
    'the kernel module is also loaded at boot': module === 'modprobe' && given.persistent !== 'present',
    'the owner and mode apply to the whole destination directory':
      module === 'unarchive' && (given.owner ?? given.group ?? given.mode) !== undefined,
  };
  const found = Object.entries(others).flatMap(([what, applies]) => (applies ? [what] : []));
  return [...new Set([...dropped.map(([, , what]) => what), ...found])];
}
