import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { installAnsible } from '../ansible/install.ts';
import { type Lab, type LabHost, startLab } from '../lab/lab.ts';
import { run, runOrThrow } from '../lab/machine/command.ts';
import { type ControllerProcess, startControllerProcess } from './harness/controller-process.ts';
import { out } from './harness/fleet.ts';
import { install } from './harness/install.ts';

const BIN = join(import.meta.dirname, '../../packages/controller/bin/controller.js');
const PACKAGES = ['openssh-server', 'sudo', 'python3'];
/** The first is also the jump host. */
const NAMES = Array.from({ length: 20 }, (_, index) => `h-${index + 1}`);
const SLOW = 1_800_000;

let lab: Lab;
let controller: ControllerProcess;
let project: string;
let ansible: string;

const write = (name: string, text: string) => writeFileSync(join(project, name), text);

async function timed(...argv: readonly string[]) {
  const start = performance.now();
  const result = await run(['env', '-C', project, `PATH=${ansible}:${process.env.PATH}`, ...argv], { timeoutMs: SLOW });
  return { ...result, seconds: (performance.now() - start) / 1_000 };
}

async function prepare(host: LabHost): Promise<void> {
  const publicKey = readFileSync(join(project, 'key.pub'), 'utf8');
  await install(host, PACKAGES);
  await out(host, 'useradd', '--create-home', '--groups', 'sudo', 'deploy');
  await host.exec(['chpasswd'], { input: 'deploy:secret\n' });
  for (const home of ['/root', '/home/deploy']) await host.writeFile(`${home}/.ssh/authorized_keys`, publicKey, '644');
  await out(host, 'chown', '-R', 'deploy', '/home/deploy');
  await out(host, 'systemctl', 'start', 'ssh');
}

/** Half of the hosts are reached through the jump host, and every third needs a sudo password. */
const inventoryLine = (name: string, index: number): string =>
  [
    `${name} ansible_host=${lab.host(name).address}`,
    index % 3 === 2 ? 'ansible_user=deploy ansible_become_password=secret' : 'ansible_user=root',
    index >= 10 ? 'ansible_ssh_common_args="-J jump"' : '',
  ].join(' ');

beforeAll(async () => {
  ansible = installAnsible('2.19');
  project = mkdtempSync(join(tmpdir(), 'enroll-twenty-'));
  await runOrThrow(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', join(project, 'key')]);
  lab = await startLab({ hosts: NAMES, cachedPackages: PACKAGES });
  for (const host of lab.hosts) await prepare(host);
  controller = await startControllerProcess(lab.gateway);
  write('known_hosts', await runOrThrow(['ssh-keyscan', '-T', '60', ...lab.hosts.map(({ address }) => address)]));
  write(
    'ssh_config',
    `IdentityFile ${project}/key\nIdentityAgent none\nUserKnownHostsFile ${project}/known_hosts
Host jump\n  HostName ${lab.host('h-1').address}\n  User root\n`,
  );
  write('ansible.cfg', `[defaults]\nforks = 10\ntimeout = 60\n[ssh_connection]\nssh_args = -F ${project}/ssh_config\n`);
  write('hosts.ini', `${NAMES.map(inventoryLine).join('\n')}\n`);
}, SLOW);

afterAll(async () => {
  await controller?.remove();
  await lab?.remove();
  rmSync(project, { recursive: true, force: true });
});

test(
  'one command enrolls twenty hosts, and its time is printed next to that of ansible -m ping',
  async () => {
    const ping = await timed('ansible', 'all', '-i', 'hosts.ini', '-m', 'ping');
    expect(ping).toMatchObject({ exitCode: 0 });
    const enroll = await timed(process.execPath, BIN, '--data', controller.data, 'enroll', '--ssh', '-i', 'hosts.ini');
    expect(enroll).toMatchObject({ exitCode: 0, stdout: 'Hosts: 20 enrolled.\n' });
    expect((await controller.cli(['hosts'])).stdout.match(/ connected /g)).toHaveLength(20);
    process.stderr.write(
      `enroll --ssh: ${enroll.seconds.toFixed(1)} s; ansible -m ping: ${ping.seconds.toFixed(1)} s\n`,
    );
  },
  SLOW,
);
