import { createHash } from 'node:crypto';
import { isDistant } from './distant.ts';
import { fitting, said } from './group.ts';
import { readRegular } from './read-regular.ts';
import { type FactSource, listIfAny, readTextIfAny } from './source.ts';

type Source = Pick<FactSource, 'root'>;

interface Key {
  readonly type: string;
  /** As `ssh-keygen -l` prints it. */
  readonly fingerprint: string;
  readonly comment: string;
}

/** Of one user; each is some 150 bytes. */
const MAX_BYTES = 16 * 1024;

/** What sshd takes where nothing is said (sshd_config(5)). */
const DEFAULT_PLACES = '.ssh/authorized_keys .ssh/authorized_keys2';

/** Where sshd looks for keys, as its settings say: the first of them counts, outside of `Match`. */
export function keysPlaces(source: Source): readonly string[] {
  const included = listIfAny(source, '/etc/ssh/sshd_config.d').filter((name) => name.endsWith('.conf'));
  const files = [...included.map((name) => `/etc/ssh/sshd_config.d/${name}`), '/etc/ssh/sshd_config'];
  const settings = files.flatMap((file) => {
    const [global = ''] = (readTextIfAny(source, file) ?? '').split(/^\s*match\s/im);
    return /^\s*AuthorizedKeysFile[\s=]+(.+)$/im.exec(global)?.[1] ?? [];
  });
  const places = (settings[0] ?? DEFAULT_PLACES).trim().replaceAll('"', '').split(/\s+/);
  return places.filter((place) => place !== 'none');
}

/** The keys that log in as a user. `distant`: where network file systems are mounted. Throws where a file is none that can be read without danger. */
export function keysOf(
  source: Source,
  places: readonly string[],
  user: { readonly name: string; readonly home: string },
  distant: ReadonlySet<string>,
) {
  const keys = places.flatMap((place) => {
    const path = pathOf(place, user);
    if (isDistant(source, path, distant)) throw new Error(`${path} is on a network file system, which may not answer`);
    return (readRegular(source, path) ?? '').split('\n').flatMap(keyIn);
  });
  return fitting(keys, MAX_BYTES);
}

function pathOf(place: string, { name, home }: { readonly name: string; readonly home: string }): string {
  const path = place.replaceAll(/%[%hu]/g, (token) => (token === '%h' ? home : token === '%u' ? name : '%'));
  return path.startsWith('/') ? path : `${home}/${path}`;
}

const KEY = /^((?:ssh|ecdsa|sk-ssh|sk-ecdsa)-[\w@.-]+)\s+([A-Za-z0-9+/]+={0,2})(?:\s+(.*))?$/;

/** A line holds options, if any, a type, the key and a comment. */
function keyIn(line: string): readonly Key[] {
  const text = line.trim();
  if (text.startsWith('#')) return [];
  const [, type, key, comment = ''] = KEY.exec(text) ?? KEY.exec(withoutOptions(text)) ?? [];
  if (type === undefined || key === undefined) return [];
  const digest = createHash('sha256').update(Buffer.from(key, 'base64')).digest('base64');
  return [{ type: said(type), fingerprint: `SHA256:${digest.replace(/=+$/, '')}`, comment: said(comment.trim()) }];
}

/** Options end at the first blank that is not within quotes. */
const withoutOptions = (line: string): string => line.replace(/^(?:[^\s"]|"(?:[^"\\]|\\.)*")+\s+/, '');
