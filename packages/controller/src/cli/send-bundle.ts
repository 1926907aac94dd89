import type { Bundled } from '../site/bundle/bundle-site.ts';
import type { Client } from './client/client.ts';

/** Stores a bundle on the controller, unless it is there. */
export async function storeBundle(
  client: Client,
  bundled: Extract<Bundled, { ok: true }>,
  signal?: AbortSignal,
): Promise<void> {
  const missing = await client.call('blobs.missing', { hashes: [bundled.hash] }, signal);
  if (missing.includes(bundled.hash)) await client.putBlob(bundled.hash, await bundled.content(), signal);
}

/** Sends a bundle that is ready before its types are checked. Disposing ends the calls, so that a type error never waits for the controller. */
export async function sendAhead(
  client: Client,
  bundling: Promise<Bundled>,
  checking: Promise<unknown>,
): Promise<(Disposable & { readonly stored: Promise<void> }) | undefined> {
  // Where both come from the cache, the first of the list wins.
  const bundled = await Promise.race([checking.then(() => undefined), bundling.then((made) => made)]);
  if (bundled?.ok !== true) return undefined;
  const calls = new AbortController();
  const stored = storeBundle(client, bundled, calls.signal);
  // A controller of an earlier release does not know this verb, and plans all the same.
  stored.then(() => client.call('site.preload', { bundle: bundled.hash }, calls.signal)).catch(() => {});
  return { stored, [Symbol.dispose]: () => calls.abort() };
}
