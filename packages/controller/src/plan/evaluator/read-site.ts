import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { SiteDocument } from '@rolecall/protocol';
import { openEvaluator } from './evaluator.ts';

/** Evaluates a bundle's site without a controller. */
export async function readSite(bundle: Uint8Array): Promise<SiteDocument> {
  await using cleanup = new AsyncDisposableStack();
  const root = await mkdtemp(join(tmpdir(), 'rolecall-site-'));
  cleanup.defer(() => rm(root, { recursive: true, force: true }));
  const evaluator = openEvaluator(bundle, { root, evaluations: { find: async () => undefined, keep: () => {} } });
  cleanup.defer(() => evaluator.close());
  return await evaluator.ask({ call: 'site' });
}
