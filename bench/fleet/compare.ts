import { cpSync, existsSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { checkOut, ROOT } from '../../test/released/checkout.ts';
import { samplesOf } from '../samples.ts';
import { Agents } from './agents.ts';
import { Controller } from './controller.ts';
import { outcomesIn } from './measure-commands.ts';
import { CONNECT_TIMEOUT_S, enrolMissing, waitUntilIdle } from './open-fleet.ts';
import { requireFiles } from './require-files.ts';
import { writeRealisticSite, writeSite } from './write-site.ts';

interface Workload {
  readonly hosts: number;
  readonly rolesPerHost: number;
  readonly write: (folder: string, hosts: number) => string;
  /** The CLI's arguments, by the name of the figure. */
  readonly steps: Readonly<Record<string, readonly string[]>>;
}

const WORKLOADS: Readonly<Record<string, Workload>> = {
  commands: { hosts: 10_000, rolesPerHost: 1, write: writeSite, steps: { plan: ['plan'], apply: ['apply', '--yes'] } },
  realistic: { hosts: 2_000, rolesPerHost: 5, write: writeRealisticSite, steps: { 'plan of 200 resources': ['plan'] } },
};

export interface Comparison {
  readonly commit: string;
  readonly parts: readonly string[] | undefined;
  /** Replaces each workload's own number of hosts. */
  readonly sizes: readonly number[] | undefined;
  readonly runs: number;
  /** Directory for the enrolled fleets. */
  readonly root: string;
  readonly port: number;
  readonly say: (line: string) => void;
}

type Setup = Comparison & Workload;

/** Times first plans and applies with this clone and with an earlier commit, in turns, and prints a table. */
export async function compareWithCommit(comparison: Comparison): Promise<void> {
  const { commit, parts = Object.keys(WORKLOADS), sizes, runs } = comparison;
  const setups = parts.flatMap((part): Setup[] => {
    const workload = WORKLOADS[part];
    if (workload === undefined) throw new Error(`--against cannot measure ${part}: choose commands or realistic`);
    return (sizes ?? [workload.hosts]).map((hosts) => ({ ...comparison, ...workload, hosts }));
  });
  requireFiles(Math.max(...setups.map(({ hosts }) => hosts)));
  const otherTree = await checkOut(commit);
  if (runs > 0) console.log(`| | this clone, s | ${commit}, s | ratio |\n| --- | --: | --: | --: |`);
  for (const setup of setups) {
    const seed = await enrolSeed(setup, otherTree);
    if (runs > 0) await compare(setup, seed, otherTree);
  }
}

async function compare(setup: Setup, seed: string, otherTree: string): Promise<void> {
  const ours = { name: 'this', tree: ROOT, runs: [] as number[][] };
  const theirs = { name: 'other', tree: otherTree, runs: [] as number[][] };
  for (let run = 0; run < setup.runs; run++)
    for (const { name, tree, runs } of [ours, theirs]) runs.push(await measure(setup, seed, name, tree));
  for (const [index, step] of Object.keys(setup.steps).entries()) {
    const timesOf = ({ runs }: typeof ours) => samplesOf(runs.flatMap((times) => times[index] ?? []));
    const [current, other] = [timesOf(ours), timesOf(theirs)];
    const cells = [current, other].map(
      ({ median, min, max }) => `${median.toFixed(1)} (${min.toFixed(1)} to ${max.toFixed(1)})`,
    );
    console.log(
      `| ${step}, ${setup.hosts} hosts | ${cells.join(' | ')} | ${(current.median / other.median).toFixed(2)} |`,
    );
  }
}

/** Enrolls the hosts once, with the earlier version, because both versions can open its store. Returns the directory. */
async function enrolSeed(setup: Setup, tree: string): Promise<string> {
  const seed = join(setup.root, `${basename(tree).slice(0, 8)}-${setup.hosts}`);
  if (existsSync(join(seed, 'complete'))) return seed;
  await withFleet(setup, seed, tree, async () => {});
  writeFileSync(join(seed, 'complete'), '');
  return seed;
}

/** Returns the seconds of each step, on a new controller with a store that has never seen a site. The CLI keeps its cache. */
async function measure(setup: Setup, seed: string, name: string, tree: string): Promise<number[]> {
  const { hosts, rolesPerHost, say } = setup;
  const folder = join(setup.root, name);
  rmSync(join(folder, 'data'), { recursive: true, force: true });
  cpSync(seed, folder, { recursive: true, filter: (path) => !path.endsWith('.sock') });
  // Inside the tree, so that the site imports that version's SDK.
  const site = setup.write(join(tree, '.cache/bench-site'), hosts);
  const times: number[] = [];
  await withFleet(setup, folder, tree, async (controller) => {
    for (const [step, args] of Object.entries(setup.steps)) {
      const ran = await controller.run([...args, site, '--json']);
      if (ran.code !== 0 || outcomesIn(ran).get('changed') !== hosts * rolesPerHost)
        throw new Error(`${step} with ${tree} did not report a change for every instance: ${ran.said}`);
      say(
        `${name}: ${step} took ${ran.seconds.toFixed(1)} s, with ${ran.controllerMs} ms of the controller's CPU time`,
      );
      times.push(ran.seconds);
    }
  });
  return times;
}

async function withFleet(
  { hosts, port, say }: Setup,
  folder: string,
  tree: string,
  work: (controller: Controller) => Promise<void>,
): Promise<void> {
  await using opened = new AsyncDisposableStack();
  const controller = opened.adopt(new Controller(folder, port, { tree }), (started) => started.end('SIGTERM'));
  await controller.start();
  const identities = await enrolMissing(controller, [], folder, hosts, say);
  const ca = join(folder, 'data/ca/ca.crt');
  const agents = new Agents({ folder, port, ca, identities, count: hosts, factsOnly: true });
  await opened.adopt(agents, () => agents.end()).linked(CONNECT_TIMEOUT_S);
  await waitUntilIdle(controller, hosts);
  await work(controller);
}
