import { mkdtempSync, rmdirSync, truncateSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { run } from '@rolecall/lab/command';
import { type Lab, startLab } from '../../lab/lab.ts';
import { type ControllerProcess, startControllerProcess } from '../harness/controller-process.ts';
import { enrol, out, until } from '../harness/fleet.ts';

const data = mkdtempSync(join(tmpdir(), 'rolecall-small-disk-'));
let lab: Lab;
let controller: ControllerProcess;

/** The controller and h1's agent each keep their data on a small tmpfs. */
beforeAll(async () => {
  lab = await startLab({ hosts: ['h1', 'h2'] });
  expect((await run(['mount', '-t', 'tmpfs', '-o', 'size=200m', 'tmpfs', data])).exitCode).toBe(0);
  controller = await startControllerProcess(lab.gateway, data);
  await out(lab.host('h1'), 'mount', '--mkdir', '-t', 'tmpfs', '-o', 'size=50m,mode=700', 'tmpfs', '/var/lib/rolecall');
  await Promise.all(lab.hosts.map((host) => enrol(controller, host)));
}, 300_000);

afterAll(async () => {
  await controller?.kill();
  await lab?.remove();
  await run(['umount', '--lazy', data]);
  rmdirSync(data);
}, 120_000);

const doctor = async (): Promise<string> => (await controller.cli(['doctor'])).stdout;

test("doctor names a host's full disk, and run frees it", async () => {
  const filler = '/var/lib/rolecall/filler';
  const fill = () => lab.host('h1').exec(['sh', '-c', `cat /dev/zero >>${filler}`]);
  await fill();
  expect(await doctor()).toContain('the disk that holds /var/lib/rolecall is full on h1');
  // The long argument makes the journal grow, which takes part of the reserve.
  const listed = await controller.cli(['run', 'h1', '--raw', '--', 'sh', '-c', 'seq 1000000', 'x'.repeat(10_000)]);
  expect([listed.exitCode, listed.stdout.slice(-8)]).toEqual([0, '1000000\n']);
  await fill();
  const removed = await controller.cli(['run', 'h1', '--', 'sh', '-c', `rm ${filler}`, 'x'.repeat(10_000)]);
  expect(removed).toMatchObject({ exitCode: 0, stderr: '' });
  expect(await doctor()).not.toContain('is full');
});

test("commands and doctor name the controller's full disk", async () => {
  // The controller's own log fills the disk, so the line about h1's lost connection cannot be written.
  const log = join(data, 'log');
  await run(['dd', 'if=/dev/zero', `of=${log}`, 'bs=1M']);
  try {
    await out(lab.host('h1'), 'systemctl', 'restart', 'rolecall-agent');
    // The write-ahead log may have room for a few more commits.
    await until('a command is refused', async () => {
      const { stderr } = await controller.cli(['run', 'h2', '--', 'true', 'x'.repeat(60_000)]);
      return stderr.includes("the controller's disk is full");
    });
    expect(await controller.cli(['doctor'])).toMatchObject({
      exitCode: 2,
      stdout: expect.stringContaining("the controller's disk is full"),
    });
  } finally {
    truncateSync(log);
  }
  await until('commands work again', async () => (await controller.cli(['run', '*', '--', 'true'])).exitCode === 0);
  expect(await doctor()).not.toContain('is full');
});

test('a cloned host gets no work, and doctor names both addresses', async () => {
  const [original, copy] = [lab.host('h1'), lab.host('h2')];
  const archive = await out(
    original,
    'sh',
    '-c',
    'tar -C / -cz --exclude=reserve etc/rolecall var/lib/rolecall | base64',
  );
  const unpack = 'systemctl stop rolecall-agent; rm -rf /etc/rolecall /var/lib/rolecall; base64 -d | tar -C / -xz';
  await copy.exec(['sh', '-ec', `${unpack}; systemctl start rolecall-agent`], { input: archive });
  const problem = `several machines claim to be h1 (${original.address}, ${copy.address})`;
  await until('doctor reports the clone', async () => (await doctor()).includes(problem));
  expect(await controller.cli(['run', 'h1', '--', 'hostname'])).toMatchObject({
    exitCode: 8,
    stdout: '',
    stderr: expect.stringContaining(problem),
  });
  await out(copy, 'systemctl', 'stop', 'rolecall-agent');
});
