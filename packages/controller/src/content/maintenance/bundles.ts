import { existsSync, readdirSync, renameSync, statSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Sha256 } from '@rolecall/protocol';
import { someAsync } from '../../async-arrays.ts';
import { isArtifact } from '../../store/content/artifacts.ts';
import { runSummariesAfter } from '../../store/retention/references.ts';
import { createdOf, openRuns } from '../../store/runs/runs.ts';
import { BATCH_ROWS, DAY_MS, type Pass, pause } from './pass.ts';

const TRASH = '.trash';

/** Compacts the bundles of runs older than a day into the store, where versions of a site are deduplicated. */
export async function compactBundles(pass: Pass): Promise<void> {
  const { database, blobs, now } = pass;
  const seen = new Set<Sha256>();
  let after: { readonly started: number; readonly run: string } | undefined = { started: -1, run: '' };
  while (after !== undefined && after.started < now - DAY_MS) {
    const page = await runSummariesAfter(database, after, BATCH_ROWS);
    for (const { bundle, site, started } of page) {
      if (started >= now - DAY_MS || seen.has(bundle)) continue;
      seen.add(bundle);
      if (!(await isArtifact(database, bundle))) await blobs.compact(bundle, `bundle ${site}`);
      await pause(pass);
    }
    after = page.at(-1);
    await pause(pass);
  }
}

/** Deletes unpacked bundles that no evaluator has used for a day. They are unpacked again on demand. */
export async function dropUnpackedBundles(pass: Pass): Promise<void> {
  const { database, data, now } = pass;
  const root = join(data, 'bundles');
  const trash = join(root, TRASH);
  await rm(trash, { recursive: true, force: true });
  for (const name of existsSync(root) ? readdirSync(root) : []) {
    await pause(pass);
    const modified = statSync(join(root, name), { throwIfNoEntry: false })?.mtimeMs ?? now;
    if (
      now - modified < DAY_MS ||
      (await someAsync(await openRuns(database), async ({ run }) => (await createdOf(database, run))?.bundle === name))
    )
      continue;
    // Rename first, because an evaluator assumes that an existing directory is complete.
    renameSync(join(root, name), trash);
    await rm(trash, { recursive: true, force: true });
  }
}
