import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { startControllerProcess } from '../../test/fleet/harness/controller-process.ts';
import { enrol } from '../../test/fleet/harness/fleet.ts';
import { type Lab, startLab } from '../../test/lab/lab.ts';
import { requireLab } from '../../test/lab/requirements.ts';
import { checkOut, ROOT } from '../../test/released/checkout.ts';
import { alternating } from '../comparison.ts';
import { optionsOf, positiveInteger } from '../options.ts';
import { writeSite } from '../peers/rolecall.ts';
import { samplesOf, showMs } from '../samples.ts';

const FIRST_RELEASE = '959e3e63';
/** Unmeasured no-op applies that fill the caches of the CLI, the controller and the agent. */
const WARM_UP_RUNS = 3;

const USAGE = `npm run bench:compare -- [--commit COMMIT | --directory DIR] [--runs N] [--count N]

Run as root. Times a no-op apply with this clone and with another version, in turns, and prints the ratio.
Each version has its own CLI, controller, agent and host.
  --commit COMMIT  the other version (default ${FIRST_RELEASE})
  --directory DIR  the other version, already unpacked and installed
  --runs N         measurements of each version (default 30)
  --count N        number of resources (default 200)`;

const options = optionsOf(USAGE, {
  commit: { type: 'string', default: FIRST_RELEASE },
  directory: { type: 'string' },
  runs: { type: 'string', default: '30' },
  count: { type: 'string', default: '200' },
  help: { type: 'boolean', default: false },
});

/** Applies the site, and returns the time from the start of the CLI to its exit, in ms. Throws if anything changed. */
type NoOp = () => Promise<number>;

/** Starts the controller of a source tree, enrolls the host, and applies the workload for the first time. */
async function prepare(tree: string, lab: Lab, host: string, cleanup: AsyncDisposableStack): Promise<NoOp> {
  const bin = join(tree, 'packages/controller/bin/controller.js');
  const controller = await startControllerProcess(lab.gateway, undefined, undefined, bin);
  cleanup.defer(() => controller.remove());
  const directory = mkdtempSync(join(tmpdir(), 'rolecall-compare-'));
  cleanup.defer(() => rmSync(directory, { recursive: true }));
  await enrol(controller, lab.host(host));
  const site = writeSite(directory, [host], positiveInteger('--count', options.count));
  const apply = async (...flags: readonly string[]): Promise<number> => {
    const started = performance.now();
    const { exitCode, stdout, stderr } = await controller.cli(['apply', site, '-y', ...flags]);
    if (exitCode === 0) return performance.now() - started;
    throw new Error(`The apply of ${tree} exited with code ${exitCode}:\n${stdout}${stderr}`);
  };
  await apply();
  const noOp = () => apply('--detailed-exitcode');
  for (let i = 0; i < WARM_UP_RUNS; i++) await noOp();
  return noOp;
}

async function main(): Promise<void> {
  if (options.help) return console.log(USAGE);
  const [runs, count] = [positiveInteger('--runs', options.runs), positiveInteger('--count', options.count)];
  await requireLab({ install: true });
  const otherTree = options.directory === undefined ? await checkOut(options.commit) : resolve(options.directory);
  await using cleanup = new AsyncDisposableStack();
  const lab = cleanup.use(await startLab({ hosts: ['this', 'other'] }));
  const ours = { noOp: await prepare(ROOT, lab, 'this', cleanup), times: [] as number[] };
  const theirs = { noOp: await prepare(otherTree, lab, 'other', cleanup), times: [] as number[] };
  for (const { noOp, times } of alternating(runs, [ours, theirs])) times.push(await noOp());
  const [current, other] = [samplesOf(ours.times), samplesOf(theirs.times)];
  console.log(`No-op apply of ${count} resources`);
  console.log(`this clone: ${showMs(current)}`);
  console.log(`${options.directory ?? options.commit}: ${showMs(other)}`);
  console.log(`ratio of the medians: ${(current.median / other.median).toFixed(2)}`);
}

await main();
