import { type CommandRule, FakeHost, type Given } from '../fake-host.ts';
import { apply, commandsOf, warningsOf } from '../testing/provider-steps.ts';
import { swapProvider } from './provider.ts';

const UNIT = '/etc/systemd/system/swapfile.swap';
const swapFile = (sizeMiB: number) => ({ '/swapfile': { mode: '0600', size: sizeMiB * 1024 * 1024 } });
const swaps = (line = '') => ({ '/proc/swaps': `Filename\tType\tSize\tUsed\tPriority\n${line}` });
const startsWithPriority = (priority: number): CommandRule => ({
  argv: ['systemctl', 'start', '…'],
  files: swaps(`/swapfile file 1 0 ${priority}\n`),
});
const NO_SIGNATURE: readonly CommandRule[] = [{ argv: ['blkid', '…'], exitCode: 2 }, { argv: ['wipefs', '…'] }];

/** Returns a host with an active swap file of 64 MiB and priority 5. */
const hostWith = ({ files, commands = [] }: Given): FakeHost =>
  new FakeHost({
    files: { [UNIT]: '', ...swapFile(64), ...swaps('/swapfile file 65532 0 5\n'), ...files },
    commands: [
      ...commands,
      {
        argv: ['systemctl', 'show', '…'],
        stdout: ['Id=swapfile.swap', 'Names=swapfile.swap', 'UnitFileState=enabled'],
      },
      { argv: ['blkid', '…'], stdout: 'TYPE=swap' },
      { argv: ['swapoff', '…'], files: swaps() },
      { argv: ['mv', '…'], files: swapFile(128) },
      startsWithPriority(5),
      ...['systemctl', 'fallocate', 'mkswap'].map((program) => ({ argv: [program, '…'] })),
    ],
  });

test('resizes a swap file, turning it off only once the new file is ready', async () => {
  const host = hostWith({});
  expect(await apply(host, 'swap', { path: '/swapfile', sizeMiB: 128, priority: 5 })).toEqual({
    is: 'settled',
    differing: ['unit', 'sizeMiB'],
  });
  expect(commandsOf(host).slice(0, 4)).toEqual([
    'fallocate --length 128MiB -- /swapfile.rolecall-new',
    'mkswap -- /swapfile.rolecall-new',
    'swapoff -- /swapfile',
    'mv --no-target-directory -- /swapfile.rolecall-new /swapfile',
  ]);
});

test('turns off copy-on-write before it allocates a swap file on btrfs', async () => {
  const host = hostWith({
    files: { '/proc/1/mounts': '/dev/sda / btrfs rw,relatime 0 0\n' },
    commands: [{ argv: ['chattr', '…'] }],
  });
  await apply(host, 'swap', { path: '/swapfile', sizeMiB: 128, priority: 5 });
  expect(commandsOf(host)[0]).toBe('chattr +C /swapfile.rolecall-new');
});

test('keeps the old swap file in use if the disk is full', async () => {
  const host = hostWith({ commands: [{ argv: ['fallocate', '…'], exitCode: 1 }] });
  await expect(apply(host, 'swap', { path: '/swapfile', sizeMiB: 128 })).rejects.toThrow('fallocate');
  expect([commandsOf(host).length, await host.stat('/swapfile.rolecall-new')]).toEqual([1, undefined]);
});

test.each([
  [{ priority: 9 }, 9],
  [{}, -2],
])('applies the priority %j immediately', async (params, priority) => {
  const host = hostWith({ commands: [startsWithPriority(priority)] });
  expect(await apply(host, 'swap', { path: '/swapfile', ...params })).toEqual({
    is: 'settled',
    differing: ['unit', 'priority'],
  });
  expect(commandsOf(host)).toContain('swapoff -- /swapfile');
});

test('refuses to turn off a swap whose contents do not fit into memory', async () => {
  const host = hostWith({
    files: { ...swaps('/swapfile file 65532 61440 5\n'), '/proc/meminfo': 'MemAvailable:   20480 kB\n' },
  });
  await expect(apply(host, 'swap', { path: '/swapfile', on: false })).rejects.toThrow('holds 60 MiB, but only 20 MiB');
  expect(commandsOf(host)).toEqual([]);
});

test('neither formats nor deletes an existing data file', async () => {
  const host = hostWith({ files: { ...swaps(), '/swapfile': 'customer data' }, commands: NO_SIGNATURE });
  const params = { path: '/swapfile', on: true, sizeMiB: 64 };
  const refusal = 'refusing to use /swapfile for swap';
  await expect(swapProvider.foresee?.(host, { params, found: { is: 'absent' } }, new Map())).rejects.toThrow(refusal);
  await expect(apply(host, 'swap', params)).rejects.toThrow(refusal);
  expect(commandsOf(host)).toEqual([]);
  await swapProvider.remove(host, params);
  expect(host.writes).toEqual([`remove ${UNIT}`]);
});

test('a rollback restores the size and the priority', async () => {
  const params = { path: '/swapfile', on: true, sizeMiB: 64 };
  const snapshot = await swapProvider.capture?.(hostWith({ files: swapFile(128) }), params);
  const host = hostWith({ files: swaps('/swapfile file 65532 0 -2\n') });
  await swapProvider.restore?.(host, params, snapshot ?? {});
  expect((await swapProvider.capture?.(host, params))?.state).toMatchObject({ sizeMiB: 128, priority: 5 });
});

test('warns about configuration that undoes the declaration at boot', async () => {
  const mask = { type: 'link', target: '/dev/null' } as const;
  const host = hostWith({
    files: {
      '/etc/systemd/system/swap.target': mask,
      '/etc/systemd/system/dev-sdb.swap': mask,
      '/etc/fstab': 'UUID=1a none swap sw 0 0\n',
    },
    commands: ['findfs', 'readlink'].map((program) => ({ argv: [program, '…'], stdout: '/dev/sdb' })),
  });
  expect(await warningsOf(host, 'swap', { path: '/swapfile' })).toEqual([expect.stringContaining('is masked')]);
  expect(await warningsOf(host, 'swap', { path: '/dev/sdb', on: false })).toEqual([
    expect.stringContaining('declare it as /dev/disk/by-uuid/1a'),
  ]);
});
