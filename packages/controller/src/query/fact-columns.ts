import type { Json } from '@rolecall/protocol';
import type { Reader } from '../store/core/reader.ts';
import { cveIn, packageIn, plainPaths } from '../store/fact-values/paths.ts';
import type { Plain } from '../store/fact-values/values-at.ts';
import { factGroupOn } from '../store/facts/fact-groups.ts';
import { scalarsAt } from '../store/facts/fact-index.ts';
import { versionsOn } from '../store/facts/packages.ts';
import { nextTurn } from '../time-slicing.ts';
import { groupOf, isHostProperty } from './named-paths.ts';
import { type Exposure, exposuresTo } from './vulnerabilities.ts';

/** A package's version on a host, or undefined if it is not installed. */
export type Version = string | undefined | { readonly unknown: string };

export const NOT_REPORTED = { unknown: 'this host has not reported this fact' };
const NO_PACKAGES = { unknown: 'this host has not reported its installed packages' };

/** Limits how long one statement blocks the event loop. */
const HOSTS_PER_READ = 1_000;

type Read<Value> = (hosts: readonly string[], name: string) => Promise<ReadonlyMap<string, Value>>;

/** Loaded values, by name and host. */
class Columns<Value> {
  readonly #read: Read<Value>;
  readonly #columns = new Map<string, Map<string, Value | undefined>>();

  constructor(read: Read<Value>) {
    this.#read = read;
  }

  async load(hosts: readonly string[], name: string): Promise<void> {
    const column = this.#columns.get(name) ?? new Map<string, Value | undefined>();
    this.#columns.set(name, column);
    const missing = hosts.filter((host) => !column.has(host));
    for (let start = 0; start < missing.length; start += HOSTS_PER_READ) {
      if (start > 0) await nextTurn();
      const batch = missing.slice(start, start + HOSTS_PER_READ);
      const values = await this.#read(batch, name);
      for (const host of batch) if (!column.has(host)) column.set(host, values.get(host));
    }
  }

  get(host: string, name: string): Value | undefined {
    const column = this.#columns.get(name);
    if (!column?.has(host)) throw new Error(`"${name}" was not loaded for ${host}. Call loadPaths() first.`);
    return column.get(host);
  }
}

/** Loads facts for many hosts at once. Reading one that was not loaded throws, so it cannot be mistaken for absent. */
export class FactColumns {
  readonly #scalars: Columns<Plain>;
  readonly #versions: Columns<string | null>;
  readonly #groups: Columns<Json>;
  readonly #exposures: Columns<Exposure>;

  constructor(reader: Reader) {
    this.#exposures = new Columns((hosts, id) => exposuresTo(reader, hosts, id));
    this.#scalars = new Columns((hosts, path) => scalarsAt(reader, hosts, path));
    this.#versions = new Columns((hosts, name) => versionsOn(reader, hosts, name));
    this.#groups = new Columns((hosts, group) => factGroupOn(reader, hosts, group));
  }

  async load(hosts: readonly string[], path: string): Promise<void> {
    if (isHostProperty(path)) return;
    const group = groupOf(path);
    if (group === 'cve') return this.#exposures.load(hosts, cveIn(path) ?? '');
    if (group === 'package') return this.#versions.load(hosts, packageIn(path) ?? '');
    if (!plainPaths.has(path)) return this.loadGroup(hosts, group);
    await this.#scalars.load(hosts, path);
    // Only the document tells whether a value that is not indexed is absent, unknown or an object.
    const unindexed = hosts.filter((host) => this.plain(host, path) === undefined);
    await this.loadGroup(unindexed, group);
  }

  loadGroup(hosts: readonly string[], group: string): Promise<void> {
    return this.#groups.load(hosts, group);
  }

  plain(host: string, path: string): Plain | undefined {
    return this.#scalars.get(host, path);
  }

  version(host: string, name: string): Version {
    const version = this.#versions.get(host, name);
    return version === undefined ? NO_PACKAGES : (version ?? undefined);
  }

  group(host: string, group: string): Json {
    return this.#groups.get(host, group) ?? { [group]: NOT_REPORTED };
  }

  exposure(host: string, id: string): Exposure {
    return this.#exposures.get(host, id) ?? [];
  }
}
