import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { Finding, Sha256 } from '@rolecall/protocol';
import type { GivenParameters } from '@rolecall/roles/evaluator';
import { canonical } from '../canonical.ts';
import { ContentCache, cacheFolder, type Looks, modulesFolders, packagesOf, writeWhole } from '../content-cache.ts';

/** A site as one blob, or what keeps it from becoming one. */
export type Bundled =
  | {
      readonly ok: true;
      readonly hash: Sha256;
      /** What works, but not as its author may think. */
      readonly hints: readonly Finding[];
      content(): Promise<Uint8Array>;
    }
  | { readonly ok: false; readonly findings: readonly Finding[] };

/** What is kept of a bundle beside its content. */
interface Kept {
  readonly hash: Sha256;
  readonly hints: readonly Finding[];
}

/**
 * Bundles a site file with its roles, the files they name and its parameters; an unchanged site is not bundled again. Without parameters (`null`) the
 * site uses no role: that is enough to take it away.
 */
export async function bundleSite(site: string, given: GivenParameters | null = {}, looks?: Looks): Promise<Bundled> {
  const path = resolve(site);
  const from = process.cwd();
  if (!existsSync(path) || !statSync(path).isFile()) return refuse(`${site}: there is no such file`);
  const cache = new ContentCache<Kept>(['bundle', '3', path, from, canonical(given)]);
  const kept = cache.find(looks);
  if (kept !== undefined && existsSync(placeOf(kept.hash))) return bundled(kept);
  const started = Date.now();
  // An unchanged site needs neither the bundler nor the schemas of an archive.
  const { buildSite } = await import('./build.ts');
  const built = await buildSite(path, from, given);
  if (!built.ok) return built;
  const { hashOf } = await import('./hash.ts');
  const made: Kept = { hash: hashOf(built.archive), hints: built.hints };
  writeWhole(placeOf(made.hash), built.archive);
  cache.keep([...built.inputs, ...packagesOf(built.inputs), ...modulesFolders(dirname(path))], started, made);
  (await import('../sweep-cache.ts')).sweepCache(cacheFolder());
  return bundled(made);
}

const placeOf = (hash: Sha256): string => join(cacheFolder(), 'bundles', hash);

const bundled = ({ hash, hints }: Kept): Bundled => ({
  ok: true,
  hash,
  hints,
  content: async () => readFileSync(placeOf(hash)),
});

const refuse = (message: string): Bundled => ({ ok: false, findings: [{ code: 'no_site', message, at: null }] });
