import { randomInt } from 'node:crypto';
import { type HostName, type SealedSecret, SecretName, type SecretVersion } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { MIN_REDACTED_LENGTH } from '@rolecall/protocol/limits';
import { seal } from '@rolecall/protocol/sealed-box';
import { Decrypter, Encrypter, identityToRecipient } from 'age-encryption';
import type { SecretSealer } from '../../contract/hub.ts';
import { recordDelivery } from '../../store/access/secret-deliveries.ts';
import { addVersion, ciphertextOf, currentSecrets, dropValues, lastVersion } from '../../store/access/secrets.ts';
import { commit, commitBatched, type StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { sealingKeyOf } from '../../store/hosts/hosts.ts';
import { importedSecrets } from '../../store/records.ts';
import { ageIdentity } from './key-file.ts';

/** Small enough that several sealed values fit in one message. */
const MAX_VALUE_BYTES = 32_768;
const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';

/** Returns extra changes to commit together with a new version. */
type ExtraWrites = (version: number) => readonly StoreWrite[];

interface Current {
  readonly version: number;
  readonly value: string;
}

/**
 * The secret store. Values are age-encrypted on disk, held in memory while the controller runs, and sealed to a host
 * when sent.
 */
export class Secrets implements SecretSealer {
  readonly #database: Database;
  readonly #recipient: string;
  readonly #decrypter: Decrypter;
  readonly #current = new Map<string, Current>();
  /** Caches the pairs of host and secret whose delivery is on record. */
  readonly #delivered = new Set<string>();
  /** Serialises updates, so that concurrent ones cannot get the same version number. */
  #queue: Promise<unknown> = Promise.resolve();

  private constructor(database: Database, recipient: string, decrypter: Decrypter) {
    this.#decrypter = decrypter;
    this.#database = database;
    this.#recipient = recipient;
  }

  /**
   * Decrypts all current values with the key in `keyFile`.
   * @throws ControllerError `wrong_key` if the key belongs to another store
   */
  static async open(database: Database, keyFile: string): Promise<Secrets> {
    const identity = await ageIdentity(keyFile);
    const decrypter = new Decrypter();
    decrypter.addIdentity(identity);
    const secrets = new Secrets(database, await identityToRecipient(identity), decrypter);
    for (const { name, version, ciphertext } of await currentSecrets(database)) {
      try {
        secrets.#current.set(name, { version, value: await decrypter.decrypt(ciphertext, 'text') });
      } catch (cause) {
        throw new ControllerError('wrong_key', `cannot decrypt secret ${name} with ${keyFile}`, {
          hint: 'restore the key file that belongs to this store',
          cause,
        });
      }
    }
    return secrets;
  }

  /**
   * Stores a new version and returns its number. An unchanged value keeps its version. The changes from `also` are
   * committed with it.
   */
  set(name: string, value: string, also: ExtraWrites = () => []): Promise<number> {
    const size = Buffer.byteLength(value);
    if (size < 1 || size > MAX_VALUE_BYTES) {
      const error = new ControllerError(
        'bad_secret',
        `secret ${name} is ${size} bytes, but must be between 1 and ${MAX_VALUE_BYTES} bytes`,
      );
      return Promise.reject(error);
    }
    return this.#enqueue(() => this.#store(name, value, also));
  }

  async ensureGenerated(specs: readonly { readonly name: string; readonly length: number }[]): Promise<void> {
    for (const { name, length } of specs) {
      await this.#enqueue(async () => {
        if (!this.#current.has(name)) await this.#store(name, randomText(length), () => []);
      });
    }
  }

  /** Deletes all values of a secret. Its version numbers are never reused. */
  remove(name: string): Promise<boolean> {
    return this.#enqueue(async () => {
      await commit(this.#database, dropValues(name), importedSecrets.drop(name));
      return this.#current.delete(name);
    });
  }

  /** @throws ControllerError `unknown_secret` */
  current(name: string): Current {
    const found = this.#current.get(name);
    if (found !== undefined) return found;
    throw new ControllerError('unknown_secret', `the secret ${name} is not set`, {
      hint: `set it with: controller secrets set ${name}`,
    });
  }

  versions(names: readonly string[]): readonly { readonly name: string; readonly version: number }[] {
    return names.map((name) => ({ name, version: this.current(name).version }));
  }

  look<T>(name: string, use: (value: string) => T): T | undefined {
    const current = this.#current.get(name);
    return current === undefined ? undefined : use(current.value);
  }

  async sealFor(host: HostName, names: readonly string[]): Promise<readonly SealedSecret[]> {
    return this.#seal(
      host,
      names.map((name) => ({ name, ...this.current(name) })),
    );
  }

  async sealVersions(host: HostName, versions: readonly SecretVersion[]): Promise<readonly SealedSecret[]> {
    const values = versions.map(async ({ name, version }) => ({
      name,
      version,
      value: await this.valueAt(name, version),
    }));
    return this.#seal(host, await Promise.all(values));
  }

  /** @throws ControllerError `unknown_secret` if that version was removed */
  async valueAt(name: string, version: number): Promise<string> {
    const current = this.#current.get(name);
    if (current?.version === version) return current.value;
    const ciphertext = await ciphertextOf(this.#database, name, version);
    if (ciphertext !== undefined) return this.#decrypter.decrypt(ciphertext, 'text');
    throw new ControllerError('unknown_secret', `version ${version} of the secret ${name} was removed`);
  }

  async #seal(
    host: HostName,
    secrets: readonly (Current & { readonly name: string })[],
  ): Promise<readonly SealedSecret[]> {
    if (secrets.length === 0) return [];
    const key = sealingKeyOf(this.#database, host);
    if (key === undefined)
      throw new ControllerError('unknown_host', `cannot encrypt secrets for ${host} because it is not enrolled`);
    await this.#recordDeliveries(host, secrets);
    return secrets.map(({ name, version, value }) => ({
      name: SecretName.parse(name),
      version,
      box: seal(key, value),
    }));
  }

  /** Called before the values leave the controller, so that `secrets rotate --seen-by` misses none. */
  async #recordDeliveries(host: HostName, secrets: readonly { readonly name: string }[]): Promise<void> {
    const news = secrets.filter(({ name }) => !this.#delivered.has(`${host} ${name}`));
    if (news.length === 0) return;
    await commitBatched(this.#database, ...news.map(({ name }) => recordDelivery(host, name)));
    for (const { name } of news) this.#delivered.add(`${host} ${name}`);
  }

  /** Redacts all current secret values from `text`, except those shorter than `MIN_REDACTED_LENGTH`. */
  hide(text: string): string {
    const values = [...this.#current.values()]
      .map(({ value }) => value)
      .filter(({ length }) => length >= MIN_REDACTED_LENGTH);
    return values
      .toSorted((a, b) => b.length - a.length)
      .reduce((shown, value) => shown.replaceAll(value, '***'), text);
  }

  async #store(name: string, value: string, also: ExtraWrites): Promise<number> {
    const current = this.#current.get(name);
    if (current?.value === value) {
      await commit(this.#database, ...also(current.version));
      return current.version;
    }
    const encrypter = new Encrypter();
    encrypter.addRecipient(this.#recipient);
    const ciphertext = await encrypter.encrypt(value);
    const version = (await lastVersion(this.#database, name)) + 1;
    await commit(this.#database, addVersion({ name, version, ciphertext }), ...also(version));
    this.#current.set(name, { version, value });
    return version;
  }

  #enqueue<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#queue.then(work, work);
    this.#queue = done.catch(() => undefined);
    return done;
  }
}

const randomText = (length: number): string =>
  Array.from({ length }, () => ALPHABET[randomInt(ALPHABET.length)]).join('');
