import { decodeSavedText, readAtMost, trimSavedValue } from '@rolecall/protocol/saved-text';
import type { Keys, SealedFor } from '../../backup/sealed.ts';
import { ControllerError } from '../../error.ts';

export interface SealOptions {
  readonly recipient?: readonly string[];
  readonly passphraseFile?: string;
}

export interface OpenOptions {
  readonly identity?: string;
  readonly passphraseFile?: string;
}

/** For whom a backup is encrypted; nothing where nobody said. @throws ControllerError `usage` */
export function sealedFor({ recipient: recipients = [], passphraseFile }: SealOptions): SealedFor | undefined {
  if (passphraseFile !== undefined && recipients.length > 0) {
    throw new ControllerError('usage', 'a backup is encrypted with a passphrase or for recipients, not both');
  }
  if (passphraseFile !== undefined) return { passphrase: passphraseIn(passphraseFile) };
  return recipients.length === 0 ? undefined : { recipients };
}

/** What opens an encrypted backup. @throws ControllerError `usage` */
export function keysFrom({ identity, passphraseFile }: OpenOptions): Keys {
  const identities = identity === undefined ? [] : identitiesIn(identity);
  return passphraseFile === undefined ? { identities } : { identities, passphrases: passphrasesToTry(passphraseFile) };
}

/** The line in a file: an editor ends it, and that is no part of it. */
function passphraseIn(file: string, bytes = read(file)): string {
  const passphrase = trimSavedValue(textOf(file, bytes));
  if (passphrase !== '') return passphrase;
  throw new ControllerError('usage', `${file} is empty: it should hold a passphrase`);
}

/** Earlier releases took any bytes as UTF-8 and kept a byte order mark. Their backups must still open with the same file. */
function passphrasesToTry(file: string): readonly string[] {
  const bytes = read(file);
  const legacy = bytes.toString('utf8').replace(/\r?\n$/, '');
  try {
    return [...new Set([passphraseIn(file, bytes), legacy])];
  } catch (error) {
    if (legacy === '') throw error;
    return [legacy];
  }
}

function identitiesIn(file: string): readonly string[] {
  const found = textOf(file, read(file)).match(/^AGE-SECRET-KEY-\S+/gm) ?? [];
  if (found.length > 0) return found;
  throw new ControllerError('usage', `${file} holds no key`, { hint: 'give the file that age-keygen wrote' });
}

function textOf(file: string, bytes: Buffer): string {
  try {
    return decodeSavedText(bytes, file);
  } catch (cause) {
    throw new ControllerError('usage', (cause as Error).message, { cause });
  }
}

function read(file: string): Buffer {
  try {
    return readAtMost(file);
  } catch (cause) {
    throw new ControllerError('usage', `${file} cannot be read: ${(cause as Error).message}`, { cause });
  }
}
