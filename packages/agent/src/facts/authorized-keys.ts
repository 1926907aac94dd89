import { createHash } from 'node:crypto';
import { expandPattern } from './expand-pattern.ts';
import { limitToBudget, notCollected, truncateFact, type Unknown } from './group.ts';
import { isOnNetworkMount } from './network-paths.ts';
import { readRegular } from './read-regular.ts';
import type { FactSource } from './source.ts';
import { type Account, COMMAND_LINE, possibleValues, type SshdSetting } from './sshd-config.ts';

type Source = Pick<FactSource, 'root'>;

interface Key {
  readonly type: string;
  /** In the format of `ssh-keygen -l`. */
  readonly fingerprint: string;
  readonly comment: string;
}

/** Size limit per user. Each key takes about 150 bytes. */
const MAX_BYTES = 16 * 1024;

/** The default of AuthorizedKeysFile (sshd_config(5)). */
const DEFAULT_FILES = ['.ssh/authorized_keys', '.ssh/authorized_keys2'];

/** Settings that make sshd accept keys from sources other than the user's files. */
const OTHER_SOURCES = ['AuthorizedKeysCommand', 'TrustedUserCAKeys', COMMAND_LINE];

interface User extends Account {
  readonly uid: string;
  readonly home: string;
}

/**
 * Returns the keys that can log in as a user.
 *
 * @param distant the mount points of network file systems
 * @throws Error if a file cannot be read safely
 */
export function keysOf(
  source: Source,
  config: readonly SshdSetting[],
  user: User,
  distant: ReadonlySet<string>,
): (Key | Unknown)[] {
  const files = possibleValues(config, 'authorizedkeysfile', user, DEFAULT_FILES);
  const paths = new Set(files.flatMap((file) => pathsOf(source, file, user)));
  const keys = [...paths].flatMap((path) => {
    if (isOnNetworkMount(source, path, distant))
      throw new Error(`${path} is on a network file system, which could hang`);
    return (readRegular(source, path) ?? '').split('\n').flatMap(parseKey);
  });
  const others = OTHER_SOURCES.filter((keyword) => possibleValues(config, keyword.toLowerCase(), user).length > 0);
  return [
    ...limitToBudget(keys, MAX_BYTES),
    ...others.map((keyword) => notCollected(`keys that sshd accepts through ${keyword}`)),
  ];
}

/** OpenSSH 10 and later expand wildcards here. */
function pathsOf(source: Source, file: string, { name, uid, home }: User): readonly string[] {
  const tokens: Readonly<Record<string, string>> = { '%h': home, '%u': name, '%U': uid };
  const expanded = file.replace(/^~(?=\/)/, '%h').replaceAll(/%[%huU]/g, (token) => tokens[token] ?? '%');
  const path = expanded.startsWith('/') ? expanded : `${home}/${expanded}`;
  return /[*?[]/.test(file) ? expandPattern(source, path) : [path];
}

const KEY = /^((?:ssh|rsa|ecdsa|sk|webauthn)-[\w@.-]+)\s+([A-Za-z0-9+/]+={0,2})(?:\s+(.*))?$/s;

/** Parses a line: optional options, the type, the key and a comment. */
function parseKey(line: string): readonly Key[] {
  const text = line.trim();
  if (text.startsWith('#')) return [];
  const [, type, key, comment = ''] = KEY.exec(text) ?? KEY.exec(withoutOptions(text)) ?? [];
  if (type === undefined || key === undefined) return [];
  const digest = createHash('sha256').update(Buffer.from(key, 'base64')).digest('base64');
  return [
    {
      type: truncateFact(type),
      fingerprint: `SHA256:${digest.replace(/=+$/, '')}`,
      comment: truncateFact(comment.trim()),
    },
  ];
}

/** Options end at the first unquoted whitespace. */
const withoutOptions = (line: string): string => line.replace(/^(?:[^\s"]|"(?:[^"\\]|\\.)*")+\s+/, '');
