import type { Finding } from '@rolecall/protocol';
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
  checking: Promise<readonly Finding[]>,
): Promise<(Disposable & { readonly stored: Promise<void> }) | undefined> {
  // If both results are cached, the type check wins the race, and nothing is sent ahead.
  const first = await Promise.race([checking, bundling]);
  if (!('ok' in first && first.ok)) return undefined;
  const calls = new AbortController();
  const stored = storeBundle(client, first, calls.signal);
  // A controller of an earlier release does not know this verb, and plans all the same.
  stored.then(() => client.call('site.preload', { bundle: first.hash }, calls.signal)).catch(() => {});
  return { stored, [Symbol.dispose]: () => calls.abort() };
}
