import { mkdtempSync, rmSync } from 'node:fs';
import { cpus } from 'node:os';
import { join, resolve } from 'node:path';
import { optionsOf } from '../options.ts';
import { writeSection } from '../peers/report.ts';
import { AGENTS_PER_PROCESS } from './agents.ts';
import { compareWithCommit } from './compare.ts';
import { measureAdHoc, measureCommands, measureRealisticSite, measureRollouts } from './measure-commands.ts';
import { measureLinks } from './measure-links.ts';
import { measureQueries } from './measure-queries.ts';
import { measureRelayRestart, measureRestart } from './measure-restart.ts';
import { measureWeb } from './measure-web.ts';
import { fleetTable, type Metric } from './metrics-table.ts';
import { type OpenFleet, openFleet } from './open-fleet.ts';
import { requireFiles } from './require-files.ts';

const USAGE = `npm run bench:fleet -- [--hosts N,N] [--relays N] [--only PART]... [--keep FOLDER] [--port PORT] [--write]

Measures one controller with simulated agents on this machine: real enrollments and TLS links, no real hosts. Prints a table.
  --hosts N,N    how many hosts, one fleet after another (default 100,10000)
  --relays N     spread the hosts over this many relays, on the ports above the controller's (default 0)
  --only PART    just this one: links, queries, commands, rollouts, restart or relay-restart. Three more run only on request:
                 ad-hoc (just "run -- true"), web (needs Chromium) and realistic (5 roles and 200 resources on each host)
  --keep FOLDER  stores and enrollments stay there and are used again: the next time is quicker
  --port PORT    of the controller (default 17443)
  --profile      also writes a processor profile of the controller for each part, into the folder that is kept
  --write        puts the table into docs/performance.md

npm run bench:fleet -- --against COMMIT [--runs N] [--hosts N,N] [--only commands|realistic] [--keep FOLDER] [--port PORT]

Compares this clone with an earlier commit, in turns: the first plan and apply for 10,000 hosts (commands), and the first plan
for 2,000 hosts with 200 resources (realistic). Each run starts a controller on a fresh copy of the store.
  --runs N       runs of each version (default 3). 0 only installs the commit and enrolls the hosts.
  --keep FOLDER  where the enrolled fleets stay (default .cache/bench-fleet)`;

const PARTS: Readonly<Record<string, (fleet: OpenFleet) => Promise<readonly Metric[]>>> = {
  links: (fleet) => measureLinks(fleet, fleet.emptyBytes),
  queries: measureQueries,
  commands: measureCommands,
  rollouts: measureRollouts,
  restart: measureRestart,
  'relay-restart': measureRelayRestart,
  'ad-hoc': measureAdHoc,
  web: measureWeb,
  realistic: measureRealisticSite,
};
const DEFAULT_PARTS = ['links', 'queries', 'commands', 'rollouts', 'restart', 'relay-restart'];

const values = optionsOf(USAGE, {
  hosts: { type: 'string' },
  against: { type: 'string' },
  runs: { type: 'string' },
  relays: { type: 'string', default: '0' },
  only: { type: 'string', multiple: true },
  keep: { type: 'string' },
  port: { type: 'string', default: '17443' },
  profile: { type: 'boolean', default: false },
  write: { type: 'boolean', default: false },
  help: { type: 'boolean', default: false },
});

const givenSizes = values.hosts?.split(',').map(Number);
const relays = Number(values.relays);
const say = (line: string): void => void process.stderr.write(`bench: ${line}\n`);

function partOf(name: string): (fleet: OpenFleet) => Promise<readonly Metric[]> {
  const part = PARTS[name];
  if (part === undefined) throw new Error(`unknown part ${name}: choose from ${Object.keys(PARTS).join(', ')}`);
  return part;
}

async function measureFleet(root: string, hosts: number): Promise<readonly Metric[]> {
  const chosen = (values.only ?? DEFAULT_PARTS).map((name) => ({ name, part: partOf(name) }));
  const folder = resolve(root, relays === 0 ? String(hosts) : `${hosts}-via-${relays}`);
  const fleet = await openFleet(
    folder,
    hosts,
    Number(values.port),
    say,
    relays,
    chosen.some(({ name }) => name === 'links'),
  );
  try {
    const metrics: Metric[] = [];
    for (const { name, part } of chosen) {
      const profiled = `/profiled?file=${encodeURIComponent(join(fleet.folder, `${name}.cpuprofile`))}`;
      if (values.profile) await fleet.controller.inside('/profile');
      metrics.push(...(await part(fleet)));
      if (values.profile) await fleet.controller.inside(profiled);
    }
    return metrics;
  } finally {
    await fleet.close();
  }
}

async function main(): Promise<void> {
  if (values.runs !== undefined) throw new Error('--runs requires --against');
  const sizes = givenSizes ?? [100, 10_000];
  if (!Number.isInteger(relays) || relays < 0 || relays > 250) throw new Error('--relays must be from 0 to 250');
  const largest = Math.max(...sizes);
  requireFiles(Math.max(Math.ceil(largest / Math.max(1, relays)), Math.min(largest, AGENTS_PER_PROCESS)));
  // Must be inside the repository, so that the site's imports resolve.
  const root = values.keep ?? mkdtempSync(join(import.meta.dirname, 'fleet-'));
  try {
    const fleets = new Map<number, readonly Metric[]>();
    for (const hosts of sizes) fleets.set(hosts, await measureFleet(root, hosts));
    const machine = `${cpus().length} × ${cpus()[0]?.model.trim() ?? 'unknown CPU'}`;
    const text = `${new Date().toISOString().slice(0, 10)}, ${machine}, shared by the controller and the simulated agents.\n\n${fleetTable(fleets)}`;
    if (values.write) writeSection('fleet', text);
    else console.log(text);
  } finally {
    if (values.keep === undefined) rmSync(root, { recursive: true, force: true });
  }
}

async function compare(commit: string): Promise<void> {
  if (values.profile || values.write || relays !== 0)
    throw new Error('--against cannot be combined with --profile, --write or --relays');
  const runs = Number(values.runs ?? 3);
  if (!Number.isInteger(runs) || runs < 0) throw new Error('--runs must be a whole number');
  const root = resolve(values.keep ?? join(import.meta.dirname, '../../.cache/bench-fleet'));
  await compareWithCommit({
    commit,
    parts: values.only,
    sizes: givenSizes,
    runs,
    root,
    port: Number(values.port),
    say,
  });
}

if (values.help) console.log(USAGE);
else if (values.against !== undefined) await compare(values.against);
else await main();
