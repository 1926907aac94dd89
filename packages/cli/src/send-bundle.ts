import type { Bundled } from '@rolecall/compiler/bundle-site';
import type { Finding } from '@rolecall/protocol';
import type { Client } from './client/client.ts';

/** Uploads a bundle unless the controller already has it. */
export async function storeBundle(
  client: Client,
  bundled: Extract<Bundled, { ok: true }>,
  signal?: AbortSignal,
): Promise<void> {
  const missing = await client.call('blobs.missing', { hashes: [bundled.hash] }, signal);
  if (missing.includes(bundled.hash)) await client.putBlob(bundled.hash, await bundled.content(), signal);
}

/**
 * Uploads a bundle early if it is ready before type checking finishes. Disposing aborts the requests, so that reporting
 * a type error never waits for the controller.
 */
export async function sendAhead(
  client: Client,
  bundling: Promise<Bundled>,
  checking: Promise<{ readonly findings: readonly Finding[] }>,
): Promise<(Disposable & { readonly stored: Promise<void> }) | undefined> {
  // If both results are cached, the type check wins the race, and nothing is sent ahead.
  const first = await Promise.race([checking, bundling]);
  if (!('ok' in first && first.ok)) return undefined;
  const calls = new AbortController();
  const stored = storeBundle(client, first, calls.signal);
  // Older controllers do not have this method. Planning works without it.
  stored.then(() => client.call('site.preload', { bundle: first.hash }, calls.signal)).catch(() => {});
  return { stored, [Symbol.dispose]: () => calls.abort() };
}
