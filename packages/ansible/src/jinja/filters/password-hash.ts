import { hash, randomInt } from 'node:crypto';
import type { Applied } from '../engine.ts';
import { JinjaError } from '../error.ts';
import { numberIn, textOf } from '../values.ts';

const ALPHABET = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';

/** `rounds` is Ansible's default. `order` is the order in which the digest's bytes are encoded, three at a time. */
const SCHEMES: Readonly<Record<string, { id: number; rounds: number; order: readonly number[] }>> = {
  sha256: {
    id: 5,
    rounds: 535_000,
    order: [...Array.from({ length: 10 }, (_, i) => [0, 10, 20].map((at) => (21 * i + at) % 30)).flat(), 31, 30],
  },
  sha512: {
    id: 6,
    rounds: 656_000,
    order: [...Array.from({ length: 21 }, (_, i) => [0, 21, 42].map((at) => (22 * i + at) % 63)).flat(), 63],
  },
};

/** Implements "Unix crypt using SHA-256 and SHA-512" by Ulrich Drepper. */
function shaCrypt(algorithm: string, password: Buffer, salt: Buffer, rounds: number): Buffer {
  const digest = (...parts: readonly Buffer[]): Buffer => hash(algorithm, Buffer.concat(parts), 'buffer');
  const alternate = digest(password, salt, password);
  const bits = password.length === 0 ? [] : [...password.length.toString(2)].reverse();
  let result = digest(
    password,
    salt,
    Buffer.alloc(password.length, alternate),
    ...bits.map((bit) => (bit === '1' ? alternate : password)),
  );
  const key = Buffer.alloc(password.length, digest(...Array(password.length).fill(password)));
  const spice = Buffer.alloc(salt.length, digest(...Array(16 + result.readUInt8(0)).fill(salt)));
  for (let round = 0; round < rounds; round++) {
    const [first, last] = round % 2 === 1 ? [key, result] : [result, key];
    result = digest(first, ...(round % 3 === 0 ? [] : [spice]), ...(round % 7 === 0 ? [] : [key]), last);
  }
  return result;
}

function encoded(digest: Buffer, order: readonly number[]): string {
  let text = '';
  for (let at = 0; at < order.length; at += 3) {
    const group = order.slice(at, at + 3);
    const value = group.reduce((sum, index) => sum * 256 + digest.readUInt8(index), 0);
    for (let i = 0; i <= group.length; i++) text += ALPHABET.charAt((value >> (6 * i)) & 63);
  }
  return text;
}

const MAX_ROUNDS = 10_000_000;

export const passwordHash: Applied = (value, [type = 'sha512', givenSalt, saltSize, givenRounds], named) => {
  const algorithm = textOf(named.hashtype ?? type).replace(/_crypt$/, '');
  const scheme = SCHEMES[algorithm];
  if (scheme === undefined)
    throw new JinjaError('unsupported', `password_hash supports sha256 and sha512, but not ${algorithm}`);
  const length = numberIn(named.salt_size ?? saltSize) ?? 16;
  const salt = textOf(
    (named.salt ?? givenSalt) || Array.from({ length }, () => ALPHABET.charAt(randomInt(64))).join(''),
  );
  const rounds = numberIn(named.rounds ?? givenRounds) ?? scheme.rounds;
  if (!/^[./0-9A-Za-z]{1,16}$/.test(salt))
    throw new JinjaError('value', 'the salt of password_hash must have at most 16 letters, digits, dots and slashes');
  if (rounds < 1000 || rounds > MAX_ROUNDS)
    throw new JinjaError('value', `password_hash needs between 1000 and ${MAX_ROUNDS} rounds`);
  const digest = shaCrypt(algorithm, Buffer.from(textOf(value)), Buffer.from(salt), rounds);
  return `$${scheme.id}$${rounds === 5000 ? '' : `rounds=${rounds}$`}${salt}$${encoded(digest, scheme.order)}`;
};
