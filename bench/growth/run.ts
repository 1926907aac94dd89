import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { HostName } from '@rolecall/protocol';
import { DAY_MS } from '../../packages/controller/src/content/maintenance/pass.ts';
import { listRuns } from '../../packages/controller/src/store/runs/runs.ts';
import { FastClock, pruneOnce } from '../../packages/controller/src/testing/pruning.ts';
import { optionsOf } from '../options.ts';
import { SimulatedFleet } from './fleet.ts';
import { dailyBundles } from './site.ts';

const CHECKS_PER_DAY = 48;
const USAGE = `usage: npm run bench:growth -- [--hosts 3] [--days 45] [--retention 30]

Prints the size of a data directory after each simulated day. Every day changes one file of each of four roles on every
host, checks for drift ${CHECKS_PER_DAY} times, and prunes. --retention is in days.`;

const options = optionsOf(USAGE, {
  hosts: { type: 'string', default: '3' },
  days: { type: 'string', default: '45' },
  retention: { type: 'string', default: '30' },
});

const megabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(2)} MB`;
const bytesIn = (folder: string): number =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .reduce((sum, { parentPath, name }) => sum + statSync(join(parentPath, name)).size, 0);

const hosts = Array.from({ length: Number(options.hosts) }, (_, i) => `host-${i}` as HostName);
const bundleOf = await dailyBundles(hosts);
const data = mkdtempSync(join(tmpdir(), 'rolecall-growth-'));
const clock = new FastClock();
const fleet = await SimulatedFleet.open(data, hosts, Number(options.retention) * DAY_MS);
const { database } = fleet.prunable;
try {
  console.log(['day', 'runs', 'store', 'data directory'].join('\t'));
  for (let day = 1; day <= Number(options.days); day++) {
    await fleet.apply(bundleOf(day));
    for (let check = 0; check < CHECKS_PER_DAY; check++) {
      clock.advanceDays(1 / CHECKS_PER_DAY);
      await fleet.checkDrift();
    }
    await pruneOnce(fleet.prunable);
    // The write-ahead log is reused, and its size would only add noise.
    await database.run('PRAGMA wal_checkpoint(TRUNCATE)');
    const store = statSync(join(data, 'store.db')).size;
    console.log(
      [
        day,
        (await listRuns(database, Number.MAX_SAFE_INTEGER)).length,
        megabytes(store),
        megabytes(bytesIn(data)),
      ].join('\t'),
    );
  }
} finally {
  await fleet.close();
  rmSync(data, { recursive: true, force: true });
}
