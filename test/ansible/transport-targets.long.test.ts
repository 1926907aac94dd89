import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { TARGETS } from './targets/list.ts';
import { fetchTargets, prepareTarget, targetVariables } from './targets/source.ts';
import { startTransports, type Transport, type Transports } from './transports.ts';

let lab: Transports;
let inventories: Record<Transport, string>;

beforeAll(async () => {
  fetchTargets();
  lab = await startTransports();
  // Over SSH the two hosts swap names, so that both transports can run a target at the same time.
  inventories = { agents: lab.inventory, ssh: `${lab.inventory}-swapped` };
  const swap = (name: string) => (name === 'testhost' ? 'testhost2' : 'testhost');
  writeFileSync(inventories.ssh, readFileSync(lab.inventory, 'utf8').replace(/^\w+/gm, swap));
}, 900_000);

afterAll(() => lab?.[Symbol.asyncDispose](), 120_000);

/** Runs a target, and returns the recap of each playbook. Throws unless the target passes. */
async function recapOf(target: string, transport: Transport): Promise<readonly string[]> {
  const directory = join(lab.directory, transport, target);
  const playbooks = prepareTarget(target, directory);
  const variables = JSON.stringify(targetVariables(directory));
  const { exitCode, stdout, stderr } = await lab.run(transport, [
    'ansible-playbook',
    '-i',
    inventories[transport],
    '-e',
    variables,
    ...playbooks,
  ]);
  if (exitCode !== 0)
    throw new Error(`${target} failed over ${transport}:\n${stdout.slice(-4_000)}${stderr.slice(-1_000)}`);
  return stdout.match(/^\S+ +: ok=.*$/gm) ?? [];
}

test.each(TARGETS)(
  '%s gives the same result over agents as over SSH',
  async (target) => {
    const runs = [recapOf(target, 'agents'), recapOf(target, 'ssh')];
    await Promise.allSettled(runs);
    const [recap, overSsh] = await Promise.all(runs);
    expect(recap).not.toEqual([]);
    expect(recap).toEqual(overSsh);
  },
  1_200_000,
);
