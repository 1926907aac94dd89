// `npm run test:long`: runs the long jobs in two lanes. With `--release`, it records their passes, and resumes.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readJson } from '../../publish/packages.ts';
import { currentCommit } from './changes.ts';
import { projectFiles, ROOT } from './files.ts';
import { runJest } from './jest.ts';
import { inLanes, LANES } from './lanes.ts';
import { type Job, longJobs } from './long-jobs.ts';
import { ensureChromium, prepareHosts } from './parts.ts';
import { loadPasses, notPassedOn, type Pass, type Passes, savePasses, withdrawn } from './passes.ts';
import { failure, NOTHING, notRun, type Result, sum } from './results.ts';
import { jobsMatching, longestFirst, shardOf } from './select-long.ts';

export interface LongOptions {
  /** Selects jobs by name. Selects all if empty. */
  readonly patterns: readonly string[];
  /** Selects a share of the jobs, such as `2/8`. */
  readonly shard?: string | undefined;
  readonly list?: boolean | undefined;
  /** Records passes for the release. Without patterns, skips the jobs that have passed on this version. */
  readonly release?: boolean | undefined;
  /** No job starts after this time. A running job is allowed to finish. */
  readonly minutes?: number | undefined;
}

/** Variables that make suites test less, or test something else. */
const TEST_VARIABLE =
  /^(LAB_SUITE|TEST_DATABASE|PREBUILT|REHEARSAL_BIN|RECORD|REUSE_REFERENCES|(FAULT|FUZZ|CLUSTER)_\w+|\w+_(ROUNDS|ROWS|SHARD))$/;

const passText = (pass: Pass | undefined): string =>
  pass === undefined ? 'never passed' : `${Math.ceil(pass.seconds / 60)} min`;

function estimate(jobs: readonly Job[], passes: Passes): string {
  const known = jobs.flatMap(({ name }) => passes.get(name)?.seconds ?? []);
  const minutes = Math.ceil(Math.max(...known, known.reduce((total, seconds) => total + seconds, 0) / LANES) / 60);
  const unknown = known.length < jobs.length ? `, plus ${jobs.length - known.length} that have never passed` : '';
  return `Jobs to run: ${jobs.length}. They take about ${minutes} min${unknown}.`;
}

/** Building the packages deletes and rewrites the `dist` directories. */
const buildsPackages = ({ file }: Job): boolean =>
  /publish\/(program|build)\.ts/.test(readFileSync(join(ROOT, file), 'utf8'));

/** A Cassandra cluster or 1,000 agents need both cores, and longest first would start two such jobs together. */
const isHeavy = ({ name }: Job): boolean =>
  /cassandra|cluster\/faults|patch\/patch\.|manual\/clusters|wire\/(lab|demo)\./.test(name);

async function runJob({ name, file, env }: Job): Promise<Result> {
  console.log(`Starting ${name}`);
  const result = await runJest([file], { workers: 1, env, verbose: true });
  return { ...result, failures: result.failed === 0 ? [] : [name] };
}

async function runAndRecord(job: Job, candidate: Pick<Pass, 'version' | 'commit'>): Promise<Result> {
  const started = performance.now();
  const result = await runJob(job);
  const seconds = Math.round((performance.now() - started) / 1000);
  if (result.skipped > 0) return sum([result, failure(`${job.name} skipped tests`)]);
  if (result.failed === 0) savePasses([[job.name, { seconds, tests: result.passed, ...candidate }]]);
  return result;
}

/** Runs the selected jobs, or only lists them. */
export async function runLong({ patterns, shard, list, release, minutes }: LongOptions): Promise<Result> {
  const deadline = performance.now() + (minutes ?? Number.POSITIVE_INFINITY) * 60_000;
  const { version } = readJson<{ version: string }>(join(ROOT, 'lerna.json'));
  const passes = loadPasses();
  const selected = longestFirst(shardOf(jobsMatching(patterns, longJobs(projectFiles())), shard), passes);
  const jobs = release && patterns.length === 0 ? notPassedOn(version, selected, passes) : selected;
  if (list) for (const { name } of jobs) console.log(`${name}  (${passText(passes.get(name))})`);
  console.error(estimate(jobs, passes));
  if (list || jobs.length === 0) return NOTHING;
  if (release) {
    const variable = Object.keys(process.env).find((name) => TEST_VARIABLE.test(name));
    if (variable !== undefined)
      throw new Error(`${variable} changes what the suites test. Unset it, or omit --release.`);
    savePasses(
      withdrawn(
        jobs.map(({ name }) => name),
        passes,
      ),
    );
  }
  const prepared = await prepareHosts();
  if (prepared.failed > 0) return prepared;
  await ensureChromium();
  const candidate = { version, commit: currentCommit(ROOT) };
  const work = async (job: Job): Promise<Result> => {
    if (performance.now() >= deadline) return notRun([job.name], 'did not fit into the time limit');
    return release ? runAndRecord(job, candidate) : runJob(job);
  };
  return inLanes(jobs, work, (job) => buildsPackages(job) || isHeavy(job));
}
