import { existsSync, readFileSync } from 'node:fs';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { generateX25519Identity } from 'age-encryption';
import { writeDurably } from '../../store/disk/write-file.ts';

/**
 * Returns the age identity that decrypts this controller's secrets. It is created on first use, readable only by its
 * owner.
 */
export async function ageIdentity(path: string): Promise<string> {
  if (!existsSync(path)) writeDurably(path, `${await generateX25519Identity()}\n`, 0o600);
  return readIdentity(path);
}

/** Accepts the comments that `age-keygen` writes. */
export function readIdentity(path: string): string {
  const [key = '', ...more] = readFileSync(path, 'utf8')
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => /^[^#]/.test(line));
  if (key.startsWith('AGE-SECRET-KEY-') && more.length === 0) return key;
  throw new ControllerError('wrong_key', `${path} must contain exactly one age secret key`, {
    hint: 'Copy it again from another controller or from a backup.',
  });
}
