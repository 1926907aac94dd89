import { writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { startControllerProcess } from '../fleet/harness/controller-process.ts';
import { enrol } from '../fleet/harness/fleet.ts';
import { down } from '../lab/cli/remove.ts';
import { startLab } from '../lab/lab.ts';
import { log, show } from './output.ts';
import { FOLDER, readIfExists, recordProcess } from './state.ts';

/** Stores the demo's lab number, because other labs may have hosts with the same names. */
const LAB = join(FOLDER, 'lab');
const SITE = relative(process.cwd(), join(import.meta.dirname, '../../examples/redis/site.ts'));
const HOSTS = ['db-1', 'db-2', 'db-3'];

/** Boots and enrolls three hosts, and applies the Redis example. Returns the commands to try next. */
export async function clusterDemo(): Promise<string> {
  log('booting three hosts (the first run also builds their Debian image)');
  const lab = await startLab({ hosts: HOSTS, keep: true });
  log(`booted ${lab.hosts.map(({ name, address }) => `${name} at ${address}`).join(', ')}`);
  writeFileSync(LAB, `${lab.number}\n`);
  const controller = await startControllerProcess(lab.gateway, FOLDER);
  recordProcess(controller.pid);
  log(`started a controller at https://${lab.gateway}:${controller.port}`);
  await Promise.all(lab.hosts.map((host) => enrol(controller, host)));
  log('enrolled each host with the curl line that "controller enroll" prints');
  await show('apply', SITE, '--yes');
  await lab.remove();
  return nextSteps(lab.number);
}

export async function removeHosts(): Promise<void> {
  const lab = readIfExists(LAB).trim();
  if (lab !== '') await down(HOSTS.map((host) => `${lab}/${host}`));
}

const nextSteps = (lab: number): string => `\
  npx controller hosts
  npx controller apply ${SITE} -y                 # again: nothing changes
  npx controller facts db-1 mem.total
  npx controller web                              # a new link to the web console
  npx controller run 'host ~ "db-*"' -- systemctl is-active redis-server redis-sentinel
  npm run lab -- exec ${lab}/db-1 sed -i 's/^maxmemory .*/maxmemory 1mb/' /etc/redis/redis.conf
  npx controller plan ${SITE} --diff              # shows the hand edit; apply repairs just that
  npm run lab -- kill ${lab}/db-1                      # the power goes; Sentinel fails over
  npx controller plan ${SITE}                     # nothing that would undo it
`;
