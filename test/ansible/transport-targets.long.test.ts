import { join } from 'node:path';
import { TARGETS } from './targets/list.ts';
import { fetchTargets, prepareTarget, targetVariables } from './targets/source.ts';
import { startTransports, type Transport, type Transports } from './transports.ts';

let lab: Transports;

beforeAll(async () => {
  fetchTargets();
  lab = await startTransports();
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
    lab.inventory,
    '-e',
    variables,
    ...playbooks,
  ]);
  if (exitCode !== 0)
    throw new Error(`${target} failed over ${transport}:\n${stdout.slice(-4_000)}${stderr.slice(-1_000)}`);
  return stdout.match(/^\S+ +: ok=.*$/gm) ?? [];
}

// Several targets spend most of their time asleep.
test.concurrent.each(TARGETS)(
  '%s gives the same result over agents as over SSH',
  async (target) => {
    const recap = await recapOf(target, 'agents');
    expect(recap).not.toEqual([]);
    expect(recap).toEqual(await recapOf(target, 'ssh'));
  },
  1_200_000,
);
