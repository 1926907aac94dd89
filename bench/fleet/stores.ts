import { cpSync, existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { migrateToPostgres } from '../../packages/controller/src/content/backup/migrate.ts';
import { DatabaseProxy } from '../../packages/controller/src/store/testing/database-proxy.ts';
import { TestPostgres } from '../../packages/controller/src/store/testing/postgres.ts';
import { checkOut, ROOT } from '../../test/released/checkout.ts';
import { optionsOf } from '../options.ts';
import { Agents } from './agents.ts';
import { Controller, type ControllerSetup } from './controller.ts';
import { outcomesIn } from './measure-commands.ts';
import { enrolMissing, waitUntilIdle } from './open-fleet.ts';
import { requireFiles } from './require-files.ts';
import { writeSite } from './write-site.ts';

/** The last commit with a synchronous store. */
const BASELINE = '633a42ae';
const PORT = 17_443;
const LATENCY_MS = 1;

const USAGE = `npm run bench:stores -- [--hosts N] [--runs N] [--commit COMMIT | --directory DIR] [--only NAME]...

Times plan, apply and no-op on copies of one simulated fleet: with an earlier version, with this one on SQLite, and with this
one on PostgreSQL with ${LATENCY_MS} ms of added latency. Prints the medians, and their ratios to the row above.
  --hosts N        default 10000. The enrolled fleet stays in .cache/bench-stores.
  --runs N         default 3
  --commit COMMIT  the earlier version (default ${BASELINE})
  --directory DIR  the earlier version, already unpacked and installed
  --only NAME      earlier, sqlite or postgres
  --profile        also writes processor profiles`;

const options = optionsOf(USAGE, {
  hosts: { type: 'string', default: '10000' },
  runs: { type: 'string', default: '3' },
  commit: { type: 'string', default: BASELINE },
  directory: { type: 'string' },
  only: { type: 'string', multiple: true },
  profile: { type: 'boolean', default: false },
  help: { type: 'boolean', default: false },
});
const hosts = Number(options.hosts);
const home = join(ROOT, '.cache/bench-stores', options.hosts);
const seed = join(home, 'seed');
const say = (line: string): void => void process.stderr.write(`bench: ${line}\n`);

const STEPS = [
  { step: 'plan', args: ['plan'], outcome: 'changed' },
  { step: 'apply', args: ['apply', '--yes'], outcome: 'changed' },
  { step: 'no-op', args: ['apply', '--yes'], outcome: 'ok' },
] as const;

async function connect(folder: string, setup: ControllerSetup, opened: AsyncDisposableStack): Promise<Controller> {
  const controller = opened.adopt(new Controller(folder, PORT, setup), (started) => started.end('SIGTERM'));
  await controller.start();
  const identities = await enrolMissing(controller, [], folder, hosts, say);
  const agents = new Agents({ folder, port: PORT, ca: join(folder, 'data/ca/ca.crt'), identities, count: hosts });
  await opened.adopt(agents, () => agents.end()).linked(1_800);
  await waitUntilIdle(controller, hosts);
  return controller;
}

async function enrolSeed(tree: string): Promise<void> {
  if (existsSync(join(seed, 'complete'))) return;
  await using opened = new AsyncDisposableStack();
  await connect(seed, { tree }, opened);
  writeFileSync(join(seed, 'complete'), '');
}

async function moveToPostgres(data: string, opened: AsyncDisposableStack): Promise<string> {
  const postgres = opened.adopt(await TestPostgres.open(), (server) => server.close());
  const url = await postgres.createDatabase();
  say(`migrated ${(await migrateToPostgres(data, url)).rows} rows`);
  await postgres.configure('fsync', 'on');
  return opened.use(await DatabaseProxy.open(url, LATENCY_MS)).url;
}

/** Returns the median of each step, in seconds. */
async function measure(name: string, tree: string): Promise<readonly number[]> {
  await using opened = new AsyncDisposableStack();
  const folder = join(home, name);
  rmSync(folder, { recursive: true, force: true });
  cpSync(seed, folder, { recursive: true, filter: (path) => !path.endsWith('.sock') });
  const database = name === 'postgres' ? await moveToPostgres(join(folder, 'data'), opened) : undefined;
  const controller = await connect(folder, { tree, database }, opened);
  const samples = STEPS.map((): number[] => []);
  for (let run = 0; run < Number(options.runs); run++) {
    const site = writeSite(join(tree, '.cache/bench-site'), hosts);
    for (const [index, { step, args, outcome }] of STEPS.entries()) {
      if (options.profile) await controller.inside('/profile');
      const ran = await controller.run([...args, site, '--json']);
      if (options.profile)
        await controller.inside(`/profiled?file=${encodeURIComponent(join(folder, `${step}.cpuprofile`))}`);
      if (ran.code !== 0 || outcomesIn(ran).get(outcome) !== hosts)
        throw new Error(`${name}: ${step} failed: ${ran.said}`);
      say(
        `${name}: ${step} took ${ran.seconds.toFixed(1)} s, with ${ran.controllerMs} ms of the controller's CPU time`,
      );
      samples[index]?.push(ran.seconds);
    }
  }
  return samples.map((times) => times.sort((a, b) => a - b)[Math.floor(times.length / 2)] ?? Number.NaN);
}

async function main(): Promise<void> {
  const names = ['earlier', 'sqlite', 'postgres'];
  if (options.only?.some((name) => !names.includes(name))) throw new Error(`--only must be one of ${names.join(', ')}`);
  requireFiles(hosts);
  const earlier = options.directory ?? (await checkOut(options.commit));
  await enrolSeed(earlier);
  console.log('| | plan | apply | no-op |\n| --- | --- | --- | --- |');
  let above: readonly number[] = [];
  for (const name of options.only ?? names) {
    const times = await measure(name, name === 'earlier' ? earlier : ROOT);
    const cells = times.map(
      (time, i) => `${time.toFixed(1)} s${above[i] ? ` (${(time / above[i]).toFixed(2)} ×)` : ''}`,
    );
    console.log(`| ${name} | ${cells.join(' | ')} |`);
    above = times;
  }
}

if (options.help) console.log(USAGE);
else await main();
