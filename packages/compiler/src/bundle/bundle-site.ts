import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { Finding, Sha256 } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import type { SourceWarning } from '@rolecall/protocol/source-warning';
import type { GivenParameters } from '@rolecall/roles/evaluator';
import {
  ContentCache,
  cacheFolder,
  modulesFolders,
  packagesOf,
  type StatCache,
  writeFileAtomically,
} from '../content-cache.ts';

/** A bundled site, or the errors that prevented bundling. */
export type Bundled =
  | {
      readonly ok: true;
      readonly hash: Sha256;
      readonly hints: readonly SourceWarning[];
      content(): Promise<Uint8Array>;
    }
  | { readonly ok: false; readonly findings: readonly Finding[] };

/** The cached metadata of a bundle. */
interface CachedBundle {
  readonly hash: Sha256;
  readonly hints: readonly SourceWarning[];
}

/**
 * Bundles a site file with its roles, their files and its parameters. The result is cached until an input changes. If
 * the parameters are `null`, the site has no uses, which is enough to destroy it. A bundle
 * `withoutLock` has placeholders for the checksums in `rolecall.lock`, and serves only to list its downloads.
 */
export async function bundleSite(
  site: string,
  given: GivenParameters | null = {},
  looks?: StatCache,
  withoutLock = false,
): Promise<Bundled> {
  const path = resolve(site);
  const from = process.cwd();
  if (!existsSync(path) || !statSync(path).isFile()) return refuse(`${site}: no such file`);
  const cache = new ContentCache<CachedBundle>(['bundle', '7', path, from, canonical(given), String(withoutLock)]);
  const cached = cache.find(looks);
  if (cached !== undefined && existsSync(bundlePath(cached.hash))) return bundled(cached);
  const started = Date.now();
  // Imported lazily, because a cached site needs neither the bundler nor the archive schemas.
  const { buildSite } = await import('./build.ts');
  const built = await buildSite(path, from, given, withoutLock);
  if (!built.ok) return built;
  const { hashOf } = await import('./hash.ts');
  const entry: CachedBundle = { hash: hashOf(built.archive), hints: built.hints };
  writeFileAtomically(bundlePath(entry.hash), built.archive);
  cache.keep([...built.inputs, ...packagesOf(built.inputs), ...modulesFolders(dirname(path))], started, entry);
  (await import('../sweep-cache.ts')).sweepCache(cacheFolder());
  return bundled(entry);
}

const bundlePath = (hash: Sha256): string => join(cacheFolder(), 'bundles', hash);

const bundled = ({ hash, hints }: CachedBundle): Bundled => ({
  ok: true,
  hash,
  hints,
  content: async () => readFileSync(bundlePath(hash)),
});

const refuse = (message: string): Bundled => ({ ok: false, findings: [{ code: 'no_site', message, at: null }] });
