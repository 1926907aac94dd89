/** sshd settings by name, as printed by `sshd -T`. */
type Settings = Readonly<Record<string, readonly string[]>>;

/**
 * A placeholder name for all users of a directory service such as LDAP, who are not in the host's files. Its `groups`
 * holds the service's name.
 */
export const DIRECTORY = '*';

/** An account that someone could log in to. */
export interface Person {
  readonly name: string;
  readonly password: boolean;
  /** Whether its hash starts with `!`: because it never had a password, or because that was locked. */
  readonly lock?: 'unset' | 'locked' | undefined;
  readonly keys: number;
  readonly shell: string;
  readonly groups: readonly string[];
  /** sshd's effective settings for this account, before and after the role's config is installed. */
  readonly now: Settings;
  readonly after: Settings;
}

/** The parsed output of `logins.sh`. */
export interface Logins {
  readonly now: Settings;
  readonly after: Settings;
  /** The addresses of sshd's systemd socket. */
  readonly sockets: readonly string[];
  /** The port in the role's file, if the role has moved sshd. */
  readonly ownPort?: number;
  /** The other files that set a port, or did before the role moved sshd. */
  readonly portFiles?: readonly string[];
  /** The values of `ListenAddress` that have their own port. */
  readonly fixedPorts?: readonly string[];
  readonly people: readonly Person[];
  /** sshd's error message, if it rejects its configuration. */
  readonly refused?: string;
  /** Whether the agent was unable to read root-only files. */
  readonly unread: boolean;
}

function settingsIn(lines: readonly string[]): Settings {
  const pairs = lines.map((line) => /^(\S+) (.*)$/.exec(line)?.slice(1) ?? [line, '']);
  return Object.fromEntries(
    [...Map.groupBy(pairs, ([name = '']) => name)].map(([name, all]) => [name, all.map(([, value = '']) => value)]),
  );
}

const after = (lines: readonly string[], prefix: string): readonly string[] =>
  lines.filter((line) => line.startsWith(`${prefix} `)).map((line) => line.slice(prefix.length + 1));

/** Parses the output of `logins.sh`. Returns undefined if sshd is not installed. */
export function readLogins(text: string): Logins | undefined {
  const lines = text.split('\n').filter((line) => line !== '');
  if (lines.includes('absent')) return undefined;
  const starts = [...lines.entries()].flatMap(([at, line]) => (line.startsWith('user ') ? [at] : []));
  const common = lines.slice(0, starts[0]);
  const [now, later] = [settingsIn(after(common, 'now')), settingsIn(after(common, 'after'))];
  const [refused] = after(common, 'refused').map((message) => message.replace(/^\S+ /, ''));
  const people = starts.map((start, i): Person => {
    const [line = '', ...own] = lines.slice(start, starts[i + 1]);
    const [, name = '', password, keys, shell = '', ...groups] = line.split(' ');
    const [ownNow, ownLater] = [after(own, 'now'), after(own, 'after')];
    return {
      ...{ name, password: password === 'yes', keys: Number(keys), shell, groups },
      ...((password === 'unset' || password === 'locked') && { lock: password }),
      now: { ...now, ...settingsIn(ownNow) },
      after: { ...later, ...settingsIn(ownLater) },
    };
  });
  const sockets = after(common, 'socket');
  const [ownPort] = after(common, 'own-port');
  const ports = {
    ...(ownPort && { ownPort: Number(ownPort) }),
    portFiles: [...new Set(after(common, 'port-in'))].sort(),
  };
  return {
    now,
    after: later,
    sockets,
    ...ports,
    fixedPorts: after(common, 'fixed'),
    people,
    unread: lines.includes('unread'),
    ...(refused && { refused }),
  };
}

/** A port that sshd listens on, and the address for testing it from the host itself. */
export interface Listens {
  readonly port: number;
  readonly host?: string;
}

/** Returns where sshd will listen after a reload. A systemd socket takes precedence over sshd's own settings. */
export function listensAt({ sockets, after: { listenaddress = [] } }: Logins): readonly Listens[] {
  const places = (sockets.length > 0 ? sockets : listenaddress).flatMap((place): Listens[] => {
    const [, host, port] = /^(?:(.*):)?(\d+)$/.exec(place) ?? [];
    if (port === undefined) return [];
    const address = host?.replace(/^\[|\]$/g, '');
    if (address === undefined || address === '0.0.0.0') return [{ port: Number(port) }];
    return [{ port: Number(port), host: address === '::' ? '::1' : address }];
  });
  // Sort wildcard addresses first, so that they are tried first.
  return places.toSorted((place, other) => Number(place.host !== undefined) - Number(other.host !== undefined));
}

/** Matches a name against an sshd pattern with `*` and `?` wildcards. Any `@host` part is ignored. */
const matches = (name: string, pattern: string): boolean => {
  const escaped = pattern.replace(/@.*$/, '').replace(/[.+^${}()|[\]\\]/g, '\\$&');
  return new RegExp(`^${escaped.replaceAll('*', '.*').replaceAll('?', '.')}$`).test(name);
};
const anyMatches = (names: readonly string[], patterns: readonly string[]): boolean =>
  patterns.some((pattern) => names.some((name) => matches(name, pattern)));

/** Returns the names of the sshd_config lists that exclude an account. */
export function listsExcluding(
  { name, groups }: Pick<Person, 'name' | 'groups'>,
  { denyusers = [], allowusers = [], denygroups = [], allowgroups = [] }: Settings,
): readonly string[] {
  // The groups of directory users are unknown here.
  if (name === DIRECTORY) return [];
  return [
    // A `user@host` pattern denies only some source addresses, so it doesn't count.
    ...(anyMatches(
      [name],
      denyusers.filter((pattern) => !pattern.includes('@')),
    )
      ? ['DenyUsers']
      : []),
    ...(allowusers.length > 0 && !anyMatches([name], allowusers) ? ['AllowUsers'] : []),
    ...(anyMatches(groups, denygroups) ? ['DenyGroups'] : []),
    ...(allowgroups.length > 0 && !anyMatches(groups, allowgroups) ? ['AllowGroups'] : []),
  ];
}

const isOn = (settings: Settings, name: string): boolean => settings[name]?.[0] === 'yes';
const isSet = (settings: Settings, name: string): boolean => (settings[name]?.[0] ?? 'none') !== 'none';

/**
 * Checks whether keys can come from outside the host's files, in which case more users may have access than we can see.
 */
export const hasExternalKeys = (settings: Settings): boolean =>
  isOn(settings, 'pubkeyauthentication') &&
  (isSet(settings, 'authorizedkeyscommand') || isSet(settings, 'trustedusercakeys'));

/** Without PAM, sshd refuses an account with such a hash, even if it has a key. */
export const isLockedOut = ({ lock }: Pick<Person, 'lock'>, { usepam }: Settings): boolean =>
  lock !== undefined && usepam?.[0] === 'no';

/** Returns the methods (key, password) by which an account can log in, ignoring the allow and deny lists. */
export function loginMethodsOf(
  { name, password, keys, lock }: Pick<Person, 'name' | 'password' | 'keys' | 'lock'>,
  settings: Settings,
) {
  if (isLockedOut({ lock }, settings)) return [];
  const root = name === 'root' ? (settings.permitrootlogin?.[0] ?? 'no') : 'yes';
  const byPassword = isOn(settings, 'passwordauthentication') || isOn(settings, 'kbdinteractiveauthentication');
  const can = {
    key: keys > 0 && isOn(settings, 'pubkeyauthentication') && !['no', 'forced-commands-only'].includes(root),
    password: password && byPassword && root === 'yes',
  };
  const has = (method: string): boolean =>
    method.startsWith('publickey') ? can.key : /^(password|keyboard-interactive)/.test(method) && can.password;
  const [methods = 'any'] = settings.authenticationmethods ?? [];
  if (methods !== 'any' && !methods.split(' ').some((all) => all.split(',').every(has))) return [];
  return (['key', 'password'] as const).filter((way) => can[way]);
}
