import { createHash, randomBytes } from 'node:crypto';

export const NATIVE = 'mysql_native_password';
export const SHA2 = 'caching_sha2_password';

const ALPHABET = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
const SALT_LENGTH = 20;

const hashOf = (algorithm: string, ...parts: readonly Uint8Array[]): Buffer =>
  createHash(algorithm).update(Buffer.concat(parts)).digest();
const sha256 = (...parts: readonly Uint8Array[]): Buffer => hashOf('sha256', ...parts);
const times = (count: number, part: Buffer): readonly Buffer[] => Array.from({ length: count }, () => part);

function encode(digest: Buffer): string {
  const characters = (value: number, count: number): string =>
    Array.from({ length: count }, (_, index) => ALPHABET[(value >> (6 * index)) & 63]).join('');
  const groups = Array.from({ length: 10 }, (_, group) => {
    const byte = (offset: number): number => digest.readUInt8((21 * group + offset) % 30);
    return characters((byte(0) << 16) | (byte(10) << 8) | byte(20), 4);
  });
  return groups.join('') + characters(digest.readUInt16LE(30), 3);
}

/** Computes the checksum of SHA-256-crypt. MySQL's salt is longer than crypt(3) allows, so no system tool can. */
export function sha256Crypt(password: Buffer, salt: Buffer, rounds: number): string {
  const alternate = sha256(password, salt, password);
  const bits = [...password.length.toString(2)].reverse().map((bit) => (bit === '1' ? alternate : password));
  let digest = sha256(password, salt, Buffer.alloc(password.length, alternate), ...bits);
  const key = Buffer.alloc(password.length, sha256(...times(password.length, password)));
  const spice = Buffer.alloc(salt.length, sha256(...times(16 + digest.readUInt8(0), salt)));
  for (let round = 0; round < rounds; round++) {
    const [first, last] = round % 2 === 1 ? [key, digest] : [digest, key];
    digest = sha256(first, ...(round % 3 === 0 ? [] : [spice]), ...(round % 7 === 0 ? [] : [key]), last);
  }
  return encode(digest);
}

const nativeHash = (password: string): string =>
  `*${hashOf('sha1', hashOf('sha1', Buffer.from(password)))
    .toString('hex')
    .toUpperCase()}`;

/** Returns what the server stores for a password, as Latin-1 text. */
export function newHash(plugin: string, password: string): string {
  if (plugin === NATIVE) return nativeHash(password);
  const salt = randomBytes(15).toString('base64url');
  return `$A$005$${salt}${sha256Crypt(Buffer.from(password), Buffer.from(salt), 5_000)}`;
}

/** Checks a password against a stored hash. An account that has no password matches none. */
export function matchesHash(password: string, hash: string): boolean {
  const thousands = /^\$A\$([0-9A-F]{3})\$/.exec(hash)?.[1];
  if (thousands === undefined) return hash.toUpperCase() === nativeHash(password);
  const salt = Buffer.from(hash.slice(7, 7 + SALT_LENGTH), 'latin1');
  return (
    hash.slice(7 + SALT_LENGTH) === sha256Crypt(Buffer.from(password), salt, Number.parseInt(thousands, 16) * 1_000)
  );
}
