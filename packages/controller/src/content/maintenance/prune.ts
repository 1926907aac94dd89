import type { Output, Sha256 } from '@rolecall/protocol';
import { dropGrants } from '../../store/content/blobs.ts';
import { dropUnusedBases } from '../../store/content/deltas.ts';
import { dropEvaluations } from '../../store/content/evaluations.ts';
import { commit } from '../../store/core/commit.ts';
import { dropOldChanges } from '../../store/facts/fact-history.ts';
import { dropRevokedSources } from '../../store/facts/source-packages.ts';
import {
  dropCommands,
  dropDrills,
  dropEnrollTokens,
  dropStream,
  releasePages,
  streamsAfter,
} from '../../store/retention/pruning.ts';
import { retentionOf } from '../../store/retention/retention.ts';
import { openRuns } from '../../store/runs/runs.ts';
import { compactBundles, dropUnpackedBundles } from './bundles.ts';
import { collectBlobs } from './collect-blobs.ts';
import { BATCH_ROWS, DAY_MS, drain, type Pass, pause } from './pass.ts';
import { pruneRuns } from './prune-runs.ts';

/** Maximum age of command output, regardless of the retention setting. */
const OUTPUT_MS = 90 * DAY_MS;
/** Every assignment renews the grants for its blobs, so older grants belong to work that finished long ago. */
const GRANT_MS = 30 * DAY_MS;
const EVALUATION_MS = 30 * DAY_MS;
/** How much output one transaction deletes, unless a single stream is larger. */
const BATCH_BYTES = 4 * 1024 ** 2;
/** A host can have thousands of source packages. */
const BATCH_HOSTS = 10;

/** Deletes expired and unreferenced data in batches, without blocking the controller. */
export async function prune(pass: Pass, published: ReadonlySet<Sha256>): Promise<Output<'data.prune'>> {
  const { database, now } = pass;
  const keepMs = (await retentionOf(database)) ?? undefined;
  const runs = keepMs === undefined ? 0 : await pruneHistory(pass, now - keepMs);
  await pruneOutput(pass, now - Math.min(keepMs ?? OUTPUT_MS, OUTPUT_MS));
  await commit(database, dropOldChanges());
  await drain(pass, async () => (await commit(database, dropRevokedSources(BATCH_HOSTS)))[0]);

  // An open run needs the grants of its plan, which can be much older than the run.
  const grantsBefore = Math.min(now, (await openRuns(database))[0]?.started ?? now) - GRANT_MS;
  await drain(pass, async () => (await commit(database, dropGrants(grantsBefore, BATCH_ROWS)))[0]);
  await drain(pass, async () => (await commit(database, dropEvaluations(now - EVALUATION_MS, BATCH_ROWS)))[0]);
  const blobs = await collectBlobs(pass, published);
  await compactBundles(pass);
  await dropUnpackedBundles(pass);
  await drain(pass, async () => (await commit(database, dropUnusedBases(BATCH_ROWS)))[0]);
  await drain(pass, async () => (await commit(database, releasePages(BATCH_ROWS)))[0]);
  return { runs, blobs };
}

async function pruneHistory(pass: Pass, before: number): Promise<number> {
  const { database } = pass;
  await drain(pass, async () => (await commit(database, dropCommands(before, BATCH_ROWS)))[0]);
  await drain(pass, async () => (await commit(database, dropEnrollTokens(before, BATCH_ROWS)))[0]);
  await commit(database, dropDrills(before));
  return pruneRuns(pass, before);
}

async function pruneOutput(pass: Pass, before: number): Promise<void> {
  for (let after: number | undefined = 0; after !== undefined;) {
    await pause(pass);
    const page = await streamsAfter(pass.database, after, before, BATCH_ROWS);
    const keys: number[] = [];
    let size = 0;
    after = undefined;
    for (const { key, bytes, expired } of page) {
      after = key;
      if (expired === 0) continue;
      keys.push(key);
      size += bytes;
      if (size >= BATCH_BYTES) break;
    }
    await commit(pass.database, ...keys.map((key) => dropStream(key)));
  }
}
