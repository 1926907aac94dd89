import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Fleet, startFleet } from '../fleet/harness/fleet.ts';
import { install } from '../fleet/harness/install.ts';
import { ensureAnsible } from './install.ts';
import { PLAYBOOKS, TARGETS } from './targets/list.ts';
import { prepareTarget, targetVariables } from './targets/source.ts';

const PACKAGES = ['openssh-server', 'sudo', 'nftables', 'python3'];

let fleet: Fleet;
let folder: string;

beforeAll(async () => {
  ensureAnsible();
  folder = mkdtempSync(join(tmpdir(), 'playbook-targets-'));
  fleet = await startFleet({ hosts: ['testhost'], cachedPackages: PACKAGES });
  await install(fleet.host('testhost'), ['python3', 'sudo']);
});
afterAll(async () => {
  await fleet?.remove();
  rmSync(folder, { recursive: true, force: true });
});

test.each(TARGETS.filter((name) => !(name in PLAYBOOKS)))(
  '%s passes, or is refused before any change',
  async (name) => {
    const directory = join(folder, name);
    const [playbook = ''] = prepareTarget(name, directory);
    const options = ['--yes', '-i', 'testhost,', '-e', JSON.stringify(targetVariables(directory))];
    const { exitCode, stdout, stderr } = await fleet.cli(['apply', playbook, ...options]);
    process.stderr.write(`${name} exited with ${exitCode}:\n${stderr.slice(-800)}${stdout.slice(-300)}\n`);
    expect(exitCode === 0 ? 'passed' : stdout + stderr).toMatch(/^passed$|Nothing was changed/);
  },
);
