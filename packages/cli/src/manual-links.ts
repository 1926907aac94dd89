import { manualPathFor } from '@rolecall/protocol/manual';
import { findController } from './client/address.ts';
import { connect } from './client/client.ts';
import type { Context } from './context.ts';
import { printable } from './views/printable.ts';

const MAX_LINKS = 3;
const TIMEOUT_MS = 5_000;

/** Prints links to the pages that explain these error codes. Without a controller, it names their source files. */
export async function printManualLinks(codes: Iterable<string>, context: Context): Promise<void> {
  const paths = [...new Set([...codes].flatMap((code) => manualPathFor(code) ?? []))].slice(0, MAX_LINKS);
  if (paths.length === 0) return;
  // The command's own error has been printed, and a second one would only distract from it.
  const origin = await controllerOrigin(context).catch(() => undefined);
  for (const path of paths) {
    const link = origin === undefined ? path.replace(/^\/manual([^#]*)/, 'docs$1.md') : `${origin}${path}`;
    context.stderr.write(`See the manual: ${printable(link)}\n`);
  }
}

async function controllerOrigin(context: Context): Promise<string> {
  // The command may not have needed a controller, so don't warn about which one is selected.
  const address = findController({ ...context, stderr: { write: () => true } as unknown as Context['stderr'] });
  if (address.by === 'https') return address.url.origin;
  return (await connect(address).call('status', {}, AbortSignal.timeout(TIMEOUT_MS))).url;
}
