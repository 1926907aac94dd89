import { ControllerError } from '@rolecall/protocol/controller-error';
import {
  Decrypter,
  Encrypter,
  generateHybridIdentity,
  generateX25519Identity,
  identityToRecipient,
} from 'age-encryption';
import { damaged } from './read.ts';

/** How to encrypt a backup: with a passphrase, or to a list of age recipients. */
export type SealedFor = { readonly passphrase: string } | { readonly recipients: readonly string[] };

/** Credentials for decrypting a backup. */
export interface Keys {
  /** Passphrases to try. */
  readonly passphrases?: readonly string[];
  /** `AGE-SECRET-KEY-1…` */
  readonly identities?: readonly string[];
  /** Whether to reject a backup that is not encrypted. */
  readonly required?: boolean;
}

/** Magic prefix of an age file. */
const AGE_MAGIC = 'age-encryption.org/';

export interface Sealing {
  seal(content: AsyncIterable<Uint8Array>): Promise<AsyncIterable<Uint8Array>>;
  /**
   * Keys that decrypt the output, so that it can be verified after writing. The recipients' private keys are not
   * available, so a throwaway identity is added for this.
   */
  readonly keys: Keys;
}

/** @throws ControllerError `usage` if a recipient is invalid */
export async function sealingFor(target: SealedFor): Promise<Sealing> {
  const encrypter = new Encrypter();
  const seal: Sealing['seal'] = async (content) => bytesOf(await encrypter.encrypt(ReadableStream.from(content)));
  if ('passphrase' in target) {
    encrypter.setPassphrase(target.passphrase);
    return { seal, keys: { passphrases: [target.passphrase] } };
  }
  for (const recipient of target.recipients) addRecipient(encrypter, recipient);
  const isHybrid = target.recipients.some((recipient) => recipient.startsWith('age1pq1'));
  const throwawayIdentity = await (isHybrid ? generateHybridIdentity() : generateX25519Identity());
  encrypter.addRecipient(await identityToRecipient(throwawayIdentity));
  return { seal, keys: { identities: [throwawayIdentity] } };
}

function addRecipient(encrypter: Encrypter, recipient: string): void {
  try {
    encrypter.addRecipient(recipient);
  } catch (cause) {
    throw new ControllerError('usage', `invalid recipient "${recipient}"`, {
      hint: 'use the public key printed by age-keygen, which starts with age1',
      cause,
    });
  }
}

/**
 * Yields the contents of a backup, decrypting them if necessary.
 * @throws ControllerError `sealed` if no key was given, `wrong_key` if no key matches, or `damaged`
 */
export async function* decryptIfSealed(
  name: string,
  source: AsyncIterable<Uint8Array>,
  keys: Keys,
): AsyncGenerator<Uint8Array> {
  const iterator = source[Symbol.asyncIterator]();
  const first = await iterator.next();
  const all = (async function* () {
    try {
      if (first.done !== true) yield first.value;
      for (let next = await iterator.next(); next.done !== true; next = await iterator.next()) yield next.value;
    } finally {
      await iterator.return?.();
    }
  })();
  const isSealed =
    first.done !== true && Buffer.from(first.value).toString('latin1', 0, AGE_MAGIC.length) === AGE_MAGIC;
  if (!isSealed && keys.required) throw damaged(name, 'it is not encrypted');
  if (!isSealed) yield* all;
  else yield* decrypted(name, all, keys);
}

async function* decrypted(name: string, source: AsyncIterable<Uint8Array>, keys: Keys): AsyncGenerator<Uint8Array> {
  const { passphrases = [], identities = [] } = keys;
  if (passphrases.length === 0 && identities.length === 0) {
    throw new ControllerError('sealed', `${name} is encrypted`, {
      hint: "pass --passphrase-file, or --identity with the file of a recipient's private key",
    });
  }
  const decrypter = new Decrypter();
  for (const passphrase of passphrases) decrypter.addPassphrase(passphrase);
  for (const identity of identities) decrypter.addIdentity(identity);
  const content = await decrypter.decrypt(ReadableStream.from(source)).catch((cause: Error) => {
    if (!cause.message.startsWith('no identity matched')) throw damaged(name, 'its header cannot be read');
    const who =
      passphrases.length === 0 ? 'no key in the identity file can decrypt' : 'the passphrase does not decrypt';
    throw new ControllerError('wrong_key', `${who} ${name}`, { cause });
  });
  try {
    yield* bytesOf(content);
  } catch (cause) {
    if (cause instanceof ControllerError) throw cause;
    throw damaged(name, 'it was modified or truncated after encryption');
  }
}

const bytesOf = (stream: ReadableStream<Uint8Array>): AsyncIterable<Uint8Array> => stream;
