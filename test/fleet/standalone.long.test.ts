import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Lab, type LabHost, startLab } from '../lab/lab.ts';
import { run, runOrThrow } from '../lab/machine/command.ts';
import { startControllerProcess } from './harness/controller-process.ts';
import { out } from './harness/fleet.ts';
import { install } from './harness/install.ts';
import { effects, tree } from './harness/tree.ts';

const BIN = join(import.meta.dirname, '../../packages/controller/bin/controller.js');
const PACKAGES = ['openssh-server', 'sudo', 'nftables'];
const SLOW = 900_000;

let lab: Lab;
let host: LabHost;
let project: string;

const write = (name: string, text: string) => writeFileSync(join(project, name), text);
const cli = (...args: readonly string[]) =>
  run(['env', '-C', project, process.execPath, BIN, '--data', 'state', ...args], { timeoutMs: SLOW });
const LOGIN = ['--ssh-config', 'ssh_config', '--sudo-password-file', 'password'];
const overSsh = (...args: readonly string[]) => cli(...args, '--ssh', ...LOGIN);
const agents = async () => (await host.exec(['pgrep', '-f', 'agent.cjs'])).stdout;

const writeSite = (resources: string, hosts = ['web-1']) =>
  write(
    'site.ts',
    `import { defineRole, defineSite, file, firewall, z } from '@rolecall/roles';
const web = defineRole({ name: 'web', params: z.object({}), resources: ({ host }) => [${resources}] });
export default defineSite({
  name: 'shop',
  hosts: { ${hosts.map((name) => `'${name}': {}`).join(', ')} },
  use: () => void web.on(${JSON.stringify(hosts)}, {}),
});
`,
  );

beforeAll(async () => {
  project = mkdtempSync(join(tmpdir(), 'standalone-'));
  await runOrThrow(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', join(project, 'key')]);
  lab = await startLab({ hosts: ['web-1'], cachedPackages: PACKAGES });
  host = lab.host('web-1');
  await host.writeFile('/etc/ssh/sshd_config.d/hardened.conf', 'DisableForwarding yes\n', '644');
  await install(host, PACKAGES);
  await out(host, 'useradd', '--create-home', '--groups', 'sudo', 'deploy');
  await host.exec(['chpasswd'], { input: 'deploy:secret\n' });
  await host.writeFile('/home/deploy/.ssh/authorized_keys', readFileSync(join(project, 'key.pub'), 'utf8'), '644');
  await out(host, 'chown', '-R', 'deploy', '/home/deploy');
  await out(host, 'systemctl', 'start', 'ssh');
  write('password', 'secret\n');
  write('known_hosts', await runOrThrow(['ssh-keyscan', '-T', '60', host.address]));
  write(
    'ssh_config',
    `IdentityFile ${project}/key\nIdentityAgent none\nUserKnownHostsFile ${project}/known_hosts
HostName ${host.address}\nUser deploy\nHost closed\n  Port 2222\n`,
  );
}, SLOW);

afterAll(async () => {
  await lab?.remove();
  rmSync(project, { recursive: true, force: true });
});

test(
  'a plan leaves nothing behind, and an unreachable host does not stop it',
  async () => {
    writeSite("file('/etc/greeting', { content: host.address })", ['web-1']);
    write('site.ts', readFileSync(join(project, 'site.ts'), 'utf8').replace("'web-1': {}", "'web-1': {}, closed: {}"));
    const before = await tree(host);
    expect(await overSsh('plan')).toMatchObject({
      exitCode: 0,
      stdout: expect.stringContaining('/etc/greeting'),
      stderr: expect.stringMatching(/^closed: .*Connection refused$/m),
    });
    expect(effects(before, await tree(host)).filter((line) => !line.includes('sudo'))).toEqual([]);
    expect(await out(host, 'find', '/opt', '/etc', '/var', '/run', '-name', '*rolecall*')).toBe('');
    expect(await agents()).toBe('');
  },
  SLOW,
);

test(
  'an apply leaves no daemon, and later commands can roll back and remove',
  async () => {
    const kept = "file('/etc/address', { content: host.address })";
    await host.writeFile('/etc/greeting', 'by hand');
    writeSite(`${kept}, file('/etc/old', { content: 'old' })`);
    expect(await overSsh('apply', '--yes')).toMatchObject({ exitCode: 0 });
    expect(await host.readFile('/etc/address')).toBe(host.address);
    expect(await agents()).toBe('');

    writeSite(`${kept}, file('/etc/greeting', { content: 'hello' })`);
    expect(await overSsh('apply', '--yes')).toMatchObject({ exitCode: 0 });
    expect(await host.readFile('/etc/greeting')).toBe('hello');
    expect((await host.exec(['test', '-e', '/etc/old'])).exitCode).toBe(1);

    const { runs } = JSON.parse((await cli('--standalone', 'runs', '--json')).stdout);
    const last = runs.find(({ mode }: { mode: string }) => mode === 'apply').run;
    expect(await overSsh('rollback', last, '--yes')).toMatchObject({ exitCode: 0 });
    expect([await host.readFile('/etc/greeting'), await host.readFile('/etc/old')]).toEqual(['by hand', 'old']);
  },
  SLOW,
);

test(
  'a firewall that would lock SSH out is undone, and a safe firewall is kept',
  async () => {
    writeSite("firewall('host', { ingress: [{ ports: [80] }], undoAfterMs: 30_000 })");
    const lockedOut = await overSsh('apply', '--yes');
    expect(lockedOut.stdout + lockedOut.stderr).toContain('undone');
    expect(await out(host, 'nft', 'list', 'ruleset')).not.toContain('rolecall_host');
    writeSite("firewall('host', { ingress: [{ ports: [22] }] })");
    expect(await overSsh('apply', '--yes')).toMatchObject({ exitCode: 0 });
    expect(await out(host, 'nft', 'list', 'ruleset')).toContain('rolecall_host');
  },
  SLOW,
);

test(
  'another state directory is refused',
  async () => {
    const result = await cli('--data', 'other', 'plan', '--ssh', ...LOGIN);
    expect(result).toMatchObject({ exitCode: 4, stderr: expect.stringContaining('another state directory') });
  },
  SLOW,
);

test(
  'the state can become a real controller, and the host keeps its identity',
  async () => {
    const key = await host.readFile('/etc/rolecall/sealing.key');
    const controller = await startControllerProcess(lab.gateway, join(project, 'state'));
    try {
      expect(await cli('enroll', '--ssh', 'web-1', ...LOGIN)).toMatchObject({ stdout: 'Hosts: 1 updated.\n' });
      expect(await host.readFile('/etc/rolecall/sealing.key')).toBe(key);
      expect(await cli('apply', '--yes')).toMatchObject({ exitCode: 0 });
      expect((await cli('--data', 'other', 'plan', '--ssh', ...LOGIN)).stderr).toContain('enrolled with a controller');
    } finally {
      await controller.remove();
    }
  },
  SLOW,
);
