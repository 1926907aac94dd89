import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { bundlePage } from '../packages/web/build/bundle.ts';
import { ROOT } from './packages.ts';

/** Adds the prebuilt web console to its published package, so that controllers need not bundle it. */
export async function packPage(): Promise<void> {
  const target = join(ROOT, 'packages/web/dist/packed');
  mkdirSync(target, { recursive: true });
  for (const [name, content] of await bundlePage()) writeFileSync(join(target, name), content);
}
