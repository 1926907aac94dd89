import { readSavedText } from '@rolecall/protocol/saved-text';
import { writeDurably } from '../../durable.ts';
import { messageOf } from '../../error.ts';
import type { Log } from '../../log.ts';
import { type Settings, settingsFiles } from '../../settings.ts';
import type { ControllerAddress } from '../client.ts';
import { KnownAddresses } from './known-addresses.ts';

/** Keeps the known addresses in the settings file. As a `ControllerAddress`, it resolves to the current address. */
export class ControllerAddresses extends KnownAddresses implements ControllerAddress {
  readonly #settings: Settings;
  readonly #log: Log;
  /** The value of `controller` in the settings file. It lags behind `url` if saving failed. */
  #savedUrl: string;
  #saved: string;

  constructor(settings: Settings, log: Log) {
    super(settings);
    this.#settings = settings;
    this.#log = log;
    this.#savedUrl = settings.controller;
    this.#saved = JSON.stringify(this);
  }

  get serverName(): string | undefined {
    return this.#settings.serverName;
  }

  override connected(url: string, sent?: readonly string[], standbys?: readonly string[]): void {
    super.connected(url, sent, standbys);
    const state = JSON.stringify(this);
    if (state === this.#saved) return;
    try {
      this.#save();
      this.#saved = state;
    } catch (error) {
      this.#log('warning', `could not save the controller's addresses: ${messageOf(error)}`);
    }
  }

  /** Programs that fetch artifacts, upgrade the agent or transfer backups read `controller` from the same file. */
  #save(): void {
    const path = settingsFiles(this.#settings.settingsFolder).settings;
    const written: Readonly<Record<string, unknown>> = JSON.parse(readSavedText(path));
    if (written.controller !== this.#savedUrl || written.hostId !== this.#settings.hostId) {
      throw new Error(`${path} has changed since the agent started. Restart the agent to use it.`);
    }
    writeDurably(path, `${JSON.stringify({ ...written, ...this.toJSON() }, null, 2)}\n`);
    this.#savedUrl = this.url;
  }
}
