import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { quoteIfNeeded } from '@rolecall/protocol/shell-quote';
import { BIN, startControllerProcess } from './fleet/harness/controller-process.ts';
import { enrol } from './fleet/harness/fleet.ts';
import { down } from './lab/cli/remove.ts';
import { startLab } from './lab/lab.ts';
import { requireLab } from './lab/requirements.ts';

/** Holds the demo controller's data and PID file. */
const FOLDER = '/var/tmp/rolecall-demo';
const PID = join(FOLDER, 'pid');
/** Stores the demo's lab number, because other labs may have hosts with the same names. */
const LAB = join(FOLDER, 'lab');
const SITE = relative(process.cwd(), join(import.meta.dirname, '../examples/redis/site.ts'));
const TIMEOUT_MS = 900_000;
const HOSTS = ['db-1', 'db-2', 'db-3'];

/** Runs the demo from scratch: boots and enrolls the hosts, applies the site and queries them. */
async function runDemo(): Promise<void> {
  if (process.getuid?.() !== 0)
    fail('the demo boots systemd hosts on this machine, and needs root for that: sudo npm run demo');
  if (existsSync(PID)) fail('a demo is already running; remove it first: npm run demo -- down');
  const started = performance.now();
  await requireLab({ install: true });
  log('booting three hosts (the first run also builds their Debian image)');
  const lab = await startLab({ hosts: HOSTS, keep: true });
  log(`booted ${lab.hosts.map(({ name, address }) => `${name} at ${address}`).join(', ')}`);
  mkdirSync(FOLDER, { recursive: true, mode: 0o700 });
  writeFileSync(LAB, `${lab.number}\n`);
  const controller = await startControllerProcess(lab.gateway, FOLDER);
  writeFileSync(PID, `${controller.pid}\n`);
  log(`started a controller at https://${lab.gateway}:${controller.port}`);
  await Promise.all(lab.hosts.map((host) => enrol(controller, host)));
  log('enrolled each host with the curl line that "controller enroll" prints');
  await show('apply', SITE, '--yes');
  await show('query', 'mem.total > 256MiB', '--select', 'cpu.count,mem.total,os.codename');
  await show('web', '--no-open');
  await lab.remove();
  log(`took ${Math.round((performance.now() - started) / 1000)} s in all`);
  process.stdout.write(nextSteps(lab.number));
}

/** Runs a command on the demo's terminal, so that it shows its live view. */
async function show(...args: readonly string[]): Promise<void> {
  process.stdout.write(`\n$ controller ${args.map(quoteIfNeeded).join(' ')}\n`);
  const child = spawn(process.execPath, [BIN, '--data', FOLDER, ...args], { stdio: 'inherit', timeout: TIMEOUT_MS });
  const [code, signal] = await once(child, 'exit');
  if (code !== 0) fail(`${args[0]} exited with ${signal ?? code}. To inspect the hosts, run: npm run lab -- list`);
}

async function takeDown(): Promise<void> {
  if (!existsSync(PID)) fail('there is no demo to remove');
  const lab = readIfExists(LAB).trim();
  const pid = Number(readFileSync(PID, 'utf8'));
  // Check that this is still the demo's controller, since the PID may have been reused.
  if (readIfExists(`/proc/${pid}/cmdline`).includes(FOLDER)) process.kill(pid, 'SIGTERM');
  rmSync(FOLDER, { recursive: true, force: true });
  await down(HOSTS.map((host) => (lab === '' ? host : `${lab}/${host}`)));
  log('removed its hosts and its controller');
}

const readIfExists = (path: string): string => (existsSync(path) ? readFileSync(path, 'utf8') : '');

const log = (message: string): void => void process.stdout.write(`demo: ${message}\n`);

function fail(reason: string): never {
  process.stderr.write(`demo: ${reason}\n`);
  process.exit(1);
}

const nextSteps = (lab: number): string => `
What to try next:
  export ROLECALL_DATA=${FOLDER}
  npx controller hosts
  npx controller apply ${SITE} -y                 # again: nothing changes
  npx controller facts db-1 mem.total
  npx controller web                              # a new link to the web console
  npx controller run 'host ~ "db-*"' -- systemctl is-active redis-server redis-sentinel
  npm run lab -- exec ${lab}/db-1 sed -i 's/^maxmemory .*/maxmemory 1mb/' /etc/redis/redis.conf
  npx controller plan ${SITE} --diff              # shows the hand edit; apply repairs just that
  npm run lab -- kill ${lab}/db-1                      # the power goes; Sentinel fails over
  npx controller plan ${SITE}                     # nothing that would undo it
  npm run demo -- down                            # removes everything
`;

if (process.argv[2] === 'down') await takeDown();
else if (process.argv[2] === undefined) await runDemo();
else fail(`demo knows only "down", not "${process.argv[2]}"`);
