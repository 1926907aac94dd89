import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { CatalogResource } from '@rolecall/protocol';
import { type Floor, prepareFloor } from '../peers/floor.ts';
import { workload } from '../peers/workload.ts';
import { mebibytes, type Row } from '../row.ts';
import { type Samples, samplesOf } from '../samples.ts';
import { preparationOf, resourcesOf } from './catalog.ts';
import { RealAgent } from './real-agent.ts';

/** Results for one workload size, interleaved with the baseline. Times are in ms. */
interface Measured {
  readonly agent: Samples;
  readonly cpu: number;
  readonly floor: Samples;
  readonly oneChanged: Samples;
  readonly anonymous: number;
}

/**
 * Measures a real agent's no-op apply, from receiving the work to reporting. The baseline is a C program that reads the
 * same state and calls `systemctl show`. The two alternate on one throwaway host.
 */
export async function measureNoop(counts: readonly number[], runs: number): Promise<readonly Row[]> {
  const rows: Row[] = [];
  let smallest: Measured | undefined;
  for (const count of counts) {
    const agent = await RealAgent.boot('noop-1');
    try {
      const measured = await measure(agent, count, runs);
      rows.push(...rowsOf(count, measured, smallest));
      smallest ??= measured;
    } finally {
      await agent.remove();
    }
  }
  return rows;
}

async function measure(agent: RealAgent, count: number, runs: number): Promise<Measured> {
  const { resources, look } = await prepare(agent, count);
  // Warm up the agent's caches, which are cold on the first apply and skip files younger than 42.5 s.
  await sleep(43_000);
  for (let i = 0; i < 3; i++) await noop(agent, resources);
  const times = { agent: [] as number[], floor: [] as number[], oneChanged: [] as number[] };
  const before = await agent.cpuMs();
  let excludedMs = 0;
  for (let i = 0; i < runs; i++) {
    times.agent.push(await noop(agent, resources));
    times.floor.push(await floor(look));
    const used = await agent.cpuMs();
    times.oneChanged.push(await oneChanged(agent, resources, i));
    excludedMs += (await agent.cpuMs()) - used;
  }
  const cpu = ((await agent.cpuMs()) - before - excludedMs) / runs;
  return {
    agent: samplesOf(times.agent),
    cpu,
    floor: samplesOf(times.floor),
    oneChanged: samplesOf(times.oneChanged),
    anonymous: await agent.anonymousBytes(),
  };
}

interface Prepared {
  readonly resources: readonly CatalogResource[];
  readonly look: () => Promise<Floor>;
}

async function prepare({ host }: RealAgent, count: number): Promise<Prepared> {
  const load = workload(count);
  await host.writeFile('/root/prepare.sh', preparationOf(load));
  const done = await host.exec(['sh', '/root/prepare.sh'], { timeoutMs: 300_000 });
  if (done.exitCode !== 0) throw new Error(`the host could not be prepared: ${done.stderr.trim().split('\n').at(-1)}`);
  const directory = mkdtempSync(join(tmpdir(), 'floor-'));
  try {
    return { resources: resourcesOf(load), look: await prepareFloor(host, load, directory) };
  } finally {
    rmSync(directory, { recursive: true });
  }
}

async function noop(agent: RealAgent, resources: readonly CatalogResource[]): Promise<number> {
  const { ms, outcome } = await agent.apply(resources);
  if (outcome !== 'ok') throw new Error(`expected a no-op apply, but the outcome was ${outcome}`);
  return ms;
}

async function floor(look: () => Promise<Floor>): Promise<number> {
  const { bad, ms } = await look();
  if (bad > 0) throw new Error(`the floor program found ${bad} resources that differ`);
  return ms;
}

/** Times an apply in which one file's content has changed. */
async function oneChanged(agent: RealAgent, resources: readonly CatalogResource[], i: number): Promise<number> {
  const index = resources.findIndex(({ kind }) => kind === 'file');
  const changed = resources.map((resource, position) =>
    position === index ? { ...resource, params: { ...resource.params, content: `changed ${i}\n` } } : resource,
  );
  const { ms, outcome } = await agent.apply(changed);
  if (outcome !== 'changed') throw new Error(`expected the apply to change one file, but the outcome was ${outcome}`);
  await agent.apply(resources);
  return ms;
}

function rowsOf(count: number, measured: Measured, smallest: Measured | undefined): readonly Row[] {
  const { agent, cpu, floor, oneChanged, anonymous } = measured;
  const what = `no-op of ${count.toLocaleString('en')} resources`;
  const linear = smallest === undefined ? [] : [linearRow(what, agent, smallest.agent)];
  return [
    { what: `${what}: floor.c`, measured: formatSamples(floor), budget: '' },
    {
      what: `${what}: agent`,
      measured: `${formatSamples(agent)}, ${times(agent, floor)} floor.c`,
      budget: '1 × floor.c',
    },
    { what: `${what}: agent CPU time`, measured: `${cpu.toFixed(1)} ms`, budget: '' },
    ...linear,
    {
      what: `${what}: one file changed`,
      measured: `${formatSamples(oneChanged)}, ${times(oneChanged, agent)} no-op`,
      budget: '',
    },
    { what: `${what}: anonymous memory afterwards`, measured: mebibytes(anonymous), budget: '150 MiB' },
  ];
}

const linearRow = (what: string, agent: Samples, first: Samples): Row => ({
  what: `${what}: relative to the first size`,
  measured: `${times(agent, first)}`,
  budget: '60 ×',
});

const times = (samples: Samples, baseline: Samples): string => `${(samples.median / baseline.median).toFixed(2)} ×`;

/** Formats samples to a tenth of a millisecond, since the values are small. */
const formatSamples = ({ median, min, max, count }: Samples): string =>
  `${median.toFixed(1)} ms (${min.toFixed(1)} to ${max.toFixed(1)}, ${count} runs)`;
