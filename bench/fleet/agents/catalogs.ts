import { createHash } from 'node:crypto';
import { request } from 'node:https';
import type { SecureContext } from 'node:tls';
import type { CatalogResource } from '@rolecall/protocol';
import { fetchWithRetries } from '../../../packages/agent/src/apply/catalog/fetch-with-retries.ts';
import { followTakeover } from '../../../packages/agent/src/connection/follow-takeover.ts';
import type { KnownAddresses } from '../../../packages/agent/src/connection/link/known-addresses.ts';
import { AgentError, messageOf } from '../../../packages/agent/src/error.ts';
import { count, type Stats } from './stats.ts';

interface CatalogDeps {
  readonly addresses: KnownAddresses;
  readonly stats: Stats;
  readonly tls: () => { readonly secureContext: SecureContext; readonly localAddress: string };
}

/**
 * One host's catalog cache, keyed by hash. Like a real agent, it fetches missing catalogs over a separate connection.
 */
export class Catalogs {
  readonly #deps: CatalogDeps;
  readonly #cache = new Map<string, readonly Resource[]>();

  constructor(deps: CatalogDeps) {
    this.#deps = deps;
  }

  /** Stores a catalog that was pushed ahead of its work. */
  give(content: string): void {
    this.#cache.set(createHash('sha256').update(content).digest('hex'), resourcesIn(content));
  }

  async get(hash: string): Promise<readonly Resource[]> {
    const known = this.#cache.get(hash);
    if (known !== undefined) return known;
    const text = await fetchWithRetries(() =>
      followTakeover(this.#deps.addresses, (signal) => this.#fetch(hash, signal)),
    );
    const resources = resourcesIn(text);
    this.#cache.set(hash, resources);
    return resources;
  }

  #fetch(hash: string, signal: AbortSignal | undefined): Promise<string> {
    const { addresses, stats, tls } = this.#deps;
    stats.fetches++;
    return new Promise((resolve, reject) => {
      const failed = (error: unknown): void => {
        count(stats.failed, `could not fetch a catalog: ${messageOf(error)}`);
        reject(new AgentError('unreachable', messageOf(error)));
      };
      const options = {
        signal,
        agent: false as const,
        timeout: 30_000,
        ...tls(),
      };
      const outgoing = request(`${addresses.url}/blobs/${hash}`, options, (response) => {
        let text = '';
        response.setEncoding('utf8');
        response.on('data', (chunk: string) => {
          text += chunk;
        });
        response.on('error', failed);
        response.on('end', () =>
          response.statusCode === 200 ? resolve(text) : failed(`status ${response.statusCode}`),
        );
      });
      outgoing.on('timeout', () => outgoing.destroy(new Error('no response within 30 s')));
      outgoing.on('error', failed);
      outgoing.end();
    });
  }
}

/** The fields that a simulated host needs. Thousands of whole catalogs would not fit in one process. */
export type Resource = Pick<CatalogResource, 'kind' | 'key' | 'source'>;

const resourcesIn = (text: string): readonly Resource[] =>
  (JSON.parse(text).resources as readonly Resource[]).map(({ kind, key, source }) => ({ kind, key, source }));
