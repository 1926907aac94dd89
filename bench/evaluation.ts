import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import type { EvaluatorCallOf, Json } from '@rolecall/protocol';
import { openEvaluator } from '../packages/controller/src/plan/evaluator/evaluator.ts';
import type { Row } from './row.ts';

/** Fleet sizes to measure. The time per host should not depend on the size. */
const FLEETS = [100, 1_000, 10_000];
/** Matches the concurrency of a plan. */
const CONCURRENCY = 16;
const SITE = `import { nodeExporter } from '@rolecall/node-exporter';
import { defineSite } from '@rolecall/roles';
export default defineSite({ name: 'bench', hosts: { h0: {} }, use: () => void nodeExporter.on(['h0']) });
`;

const list = <T>(length: number, of: (index: number) => T): T[] => Array.from({ length }, (_, index) => of(index));

/** Creates a host with about 3 KB of facts. */
const hostOf = (index: number) => ({
  name: `h${index}`,
  address: `10.0.${index >> 8}.${index & 255}`,
  labels: {},
  facts: {
    hostname: `h${index}`,
    cpu: { model: 'a processor', count: 2, sockets: 1, flags: list(100, (flag) => `flag-${flag}`) },
    mounts: list(20, (disk) => ({
      path: `/srv/${disk}`,
      device: `/dev/vd${disk}`,
      type: 'ext4',
      options: 'rw',
      size: 1e9,
    })),
  },
});

/** Returns the time per host, in ms, to evaluate a role's resources across a fleet. */
async function timeOf(content: Uint8Array, root: string, fleet: number): Promise<number> {
  mkdirSync(root);
  const known = new Map<string, Json>();
  const evaluations = {
    find: async (key: string) => known.get(key),
    keep: (key: string, _: string, answer: Json) => void known.set(key, answer),
  };
  const evaluator = openEvaluator(content, { root, evaluations });
  // Exclude the startup time of the evaluator processes.
  await evaluator.ask({ call: 'site' });
  const peers = list(fleet, hostOf);
  const context = { use: 'node-exporter', params: {}, peers, record: null, decided: {} };
  const start = performance.now();
  for (let first = 0; first < fleet; first += CONCURRENCY) {
    const batch = peers.slice(first, first + CONCURRENCY);
    await Promise.all(
      batch.map(({ name: host }) =>
        evaluator.ask({ call: 'resources', ...context, host } as unknown as EvaluatorCallOf<'resources'>),
      ),
    );
  }
  const elapsed = performance.now() - start;
  await evaluator.close();
  return elapsed / fleet;
}

/** Measures how the cost of evaluating a role scales with the number of hosts. */
export async function measureEvaluation(): Promise<readonly Row[]> {
  // Must be inside the repository, so that the site's imports resolve.
  const directory = mkdtempSync(join(import.meta.dirname, 'site-'));
  try {
    const site = join(directory, 'site.ts');
    writeFileSync(site, SITE);
    const bundled = await bundleSite(site);
    if (!bundled.ok) throw new Error(bundled.findings[0]?.message);
    const content = await bundled.content();
    const rows: Row[] = [];
    let fastest = Number.POSITIVE_INFINITY;
    for (const fleet of FLEETS) {
      const perHost = await timeOf(content, join(directory, `${fleet}`), fleet);
      fastest = Math.min(fastest, perHost);
      rows.push({
        what: `evaluating a role for each of ${fleet} hosts`,
        measured: `${perHost.toFixed(1)} ms per host, ${(perHost / fastest).toFixed(1)} x the fastest`,
        budget: '< 1.5 x',
      });
    }
    return rows;
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}
