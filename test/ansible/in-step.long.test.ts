import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { out } from '../fleet/harness/fleet.ts';
import { type AnsibleFleet, startAnsibleFleet } from './hosts.ts';
import { EFFECTS, IN_STEP_CASES } from './in-step-cases.ts';

const HOSTS = ['h1', 'h2', 'h3'];

let hosts: AnsibleFleet;
let folder: string;

beforeAll(async () => {
  hosts = await startAnsibleFleet([], { hosts: HOSTS, reached: HOSTS });
  folder = mkdtempSync(join(tmpdir(), 'in-step-'));
  writeFileSync(join(folder, 'hosts'), HOSTS.map((host) => `${host} ansible_user=root\n`).join(''));
}, 900_000);

afterAll(async () => {
  rmSync(folder, { recursive: true, force: true });
  await hosts?.remove();
}, 120_000);

/** Collects and clears the effects of all hosts, which share a clock. */
async function takeEffects(): Promise<string> {
  const script = `touch ${EFFECTS}; sed "s/$/ $(hostname)/" ${EFFECTS}; rm ${EFFECTS}`;
  const texts = await Promise.all(HOSTS.map((host) => out(hosts.fleet.host(host), 'sh', '-c', script)));
  const groups: { label: string; hosts: string[] }[] = [];
  for (const line of texts.join('').split('\n').filter(Boolean).sort()) {
    const [, label = '', host = ''] = line.split(' ');
    if (groups.at(-1)?.label !== label) groups.push({ label, hosts: [] });
    groups.at(-1)?.hosts.push(host);
  }
  return groups.map((group) => `${group.label}@${group.hosts.sort()}`).join(' ');
}

test.each(IN_STEP_CASES)(
  '$name',
  async ({ plays, files, expected }) => {
    for (const [name, value] of Object.entries({ 'site.yml': plays, ...files }))
      writeFileSync(join(folder, name), stringify(value, { lineWidth: 0, aliasDuplicateObjects: false }));
    const site = join(folder, 'site.yml');
    // With more forks, the order of includes would depend on which host answers first.
    const ansible = await hosts.playbook(site, '--forks', '1');
    expect({ effects: await takeEffects(), ...ansible }).toMatchObject({ effects: expected });
    const args = ['apply', site, '-i', join(folder, 'hosts'), '--yes'];
    const { exitCode, stdout, stderr } = await hosts.fleet.cli(args, { timeoutMs: 300_000 });
    const found = { effects: await takeEffects(), succeeded: exitCode === 0, output: stdout + stderr };
    expect(found).toEqual({ effects: expected, succeeded: ansible.exitCode === 0, output: expect.any(String) });
    expect(found.output).not.toContain('token-of-h1');
  },
  600_000,
);
