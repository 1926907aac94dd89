import type { Keys, SealedFor } from '@rolecall/controller/backup';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { decodeSavedText, readAtMost, trimSavedValue } from '@rolecall/protocol/saved-text';
import type { ParameterOptions } from '../options/site-parameters.ts';

export interface SealOptions {
  readonly recipient?: readonly string[];
  readonly passphraseFile?: string;
}

export interface OpenOptions extends ParameterOptions {
  /** The site whose repository has the backup. */
  readonly site?: string;
  readonly identity?: string;
  readonly passphraseFile?: string;
}

/**
 * Returns the passphrase or recipients to encrypt for, or undefined if encryption was not requested.
 * @throws ControllerError `usage`
 */
export function sealedFor({ recipient: recipients = [], passphraseFile }: SealOptions): SealedFor | undefined {
  if (passphraseFile !== undefined && recipients.length > 0) {
    throw new ControllerError('usage', '--passphrase-file cannot be combined with --recipient');
  }
  if (passphraseFile !== undefined) return { passphrase: readPassphrase(passphraseFile) };
  return recipients.length === 0 ? undefined : { recipients };
}

/**
 * Loads the keys for decrypting a backup.
 * @throws ControllerError `usage`
 */
export function keysFrom({ identity, passphraseFile }: OpenOptions): Keys {
  const identities = identity === undefined ? [] : readIdentities(identity);
  return passphraseFile === undefined ? { identities } : { identities, passphrases: passphrasesToTry(passphraseFile) };
}

/** Reads a passphrase from a file, without the trailing newline that editors add. */
function readPassphrase(file: string, bytes = read(file)): string {
  const passphrase = trimSavedValue(textOf(file, bytes));
  if (passphrase !== '') return passphrase;
  throw new ControllerError('usage', `the passphrase file ${file} is empty`);
}

/**
 * Earlier releases decoded any bytes as UTF-8 and kept the byte order mark. Try that form too, so that their backups
 * still open with the same file.
 */
function passphrasesToTry(file: string): readonly string[] {
  const bytes = read(file);
  const legacy = bytes.toString('utf8').replace(/\r?\n$/, '');
  try {
    return [...new Set([readPassphrase(file, bytes), legacy])];
  } catch (error) {
    if (legacy === '') throw error;
    return [legacy];
  }
}

export const readKeyFile = (file: string): string => textOf(file, read(file));

function readIdentities(file: string): readonly string[] {
  const found = readKeyFile(file).match(/^AGE-SECRET-KEY-\S+/gm) ?? [];
  if (found.length > 0) return found;
  throw new ControllerError('usage', `no age secret key found in ${file}`, {
    hint: 'use the file created by age-keygen',
  });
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
    throw new ControllerError('usage', `cannot read ${file}: ${(cause as Error).message}`, { cause });
  }
}
