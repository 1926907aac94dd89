import type { FromAgent, Sha256 } from '@rolecall/protocol';
import { MAX_FRAME_BYTES } from '@rolecall/protocol/limits';
import { messageOf } from '../../error.ts';
import type { Log } from '../../log.ts';

/** The hash of the controller's copy. `null` if it has none yet, and `undefined` if it doesn't want one. */
export type ControllerHash = Sha256 | null | undefined;

interface SyncedDocumentOptions<T> {
  /** Name for log messages. */
  readonly name: string;
  readonly gather: () => T | Promise<T>;
  readonly hashOf: (value: T) => Sha256;
  readonly message: (hash: Sha256, value: T) => FromAgent;
  readonly reply: (message: FromAgent) => void;
  readonly log: Log;
  readonly held?: ControllerHash;
}

/** Keeps a document about this host in sync with the controller, sending it whenever its hash changes. */
export class SyncedDocument<T> {
  readonly #options: SyncedDocumentOptions<T>;
  #hash: Sha256 | undefined;
  #held: ControllerHash;
  #gathering: Promise<void> | undefined;
  /** The number of passes that have started. */
  #passes = 0;

  constructor(options: SyncedDocumentOptions<T>) {
    this.#options = options;
    this.#held = options.held;
  }

  get hash(): Sha256 | undefined {
    return this.#hash;
  }

  /** Records the controller's hash, then gathers the document and sends it if it differs. */
  compareWith(held: ControllerHash): Promise<void> {
    this.#held = held;
    return this.gather();
  }

  /**
   * Gathers the document and sends it if it changed, or regardless with `always`. Calls that arrive during a pass share
   * the next one, because the current one may have missed their change.
   */
  async gather(options: { readonly always?: boolean } = {}): Promise<void> {
    const passesBefore = this.#passes;
    while (this.#gathering !== undefined) await this.#gathering;
    if (this.#passes > passesBefore && options.always !== true) return;
    this.#passes++;
    this.#gathering = this.#gatherOnce(options.always ?? false);
    await this.#gathering;
    this.#gathering = undefined;
  }

  async #gatherOnce(always: boolean): Promise<void> {
    const { name, gather, hashOf, message, reply, log } = this.#options;
    if (this.#held === undefined) return;
    try {
      const value = await gather();
      this.#hash = hashOf(value);
      if (this.#hash === this.#held && !always) return;
      const sent = message(this.#hash, value);
      const bytes = Buffer.byteLength(JSON.stringify(sent));
      if (bytes > MAX_FRAME_BYTES) log('error', `cannot send ${name}: the message is too large`, { bytes });
      else reply(sent);
      this.#held = this.#hash;
    } catch (thrown) {
      log('error', `failed to gather ${name}: ${messageOf(thrown)}`);
    }
  }
}
