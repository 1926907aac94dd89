import { posix } from 'node:path';
import { type Host, ResourceError } from '@rolecall/roles/provider';
import { ansibleEngine } from '../jinja/index.ts';
import { type Dict, isDict } from '../jinja/values.ts';
import { Variables } from '../variables.ts';
import { decode, encodeFacts } from './spec.ts';

const ROOT = { owner: 'root', group: 'root' };

/** Writes a file that only root can read, and creates its directory. */
export async function writePrivate(host: Host, path: string, text: string): Promise<void> {
  const directory = posix.dirname(path);
  if ((await host.stat(directory)) === undefined) await host.makeDirectory(directory, { ...ROOT, mode: 0o700 });
  await host.writeFile(path, { ...ROOT, mode: 0o600, content: new TextEncoder().encode(text) });
}

/** The files that the tasks of a play share on a host. They are in memory, because results can hold secrets. */
export class Store {
  readonly #host: Host;
  readonly #directory: string;
  readonly #play: string;

  constructor(host: Host, directory: string, play: string) {
    this.#host = host;
    this.#directory = directory;
    this.#play = play;
  }

  pathOf(name: string): string {
    return `${this.#directory}/${this.#play}.${name}`;
  }

  write(name: string, text: string): Promise<void> {
    return writePrivate(this.#host, this.pathOf(name), text);
  }

  /** Returns undefined if the file does not exist. */
  async read(name: string): Promise<string | undefined> {
    const path = this.pathOf(name);
    if ((await this.#host.stat(path)) === undefined) return undefined;
    return new TextDecoder().decode(await this.#host.readFile(path));
  }

  async remove(name: string): Promise<void> {
    if ((await this.#host.stat(this.pathOf(name))) !== undefined) await this.#host.removeEntry(this.pathOf(name));
  }

  /** @throws ResourceError if the play has not started since the host booted */
  async facts(): Promise<Dict> {
    const text = await this.read('facts');
    const facts = text === undefined ? undefined : new Variables(ansibleEngine()).fill(decode(JSON.parse(text)));
    if (isDict(facts)) return facts;
    throw new ResourceError('unknown_state', `the results of the earlier tasks of ${this.#play} are not on this host`, {
      hint: 'A reboot discards them. Apply the whole site again.',
    });
  }

  saveFacts(facts: Dict): Promise<void> {
    return this.write('facts', JSON.stringify(encodeFacts(facts)));
  }
}
