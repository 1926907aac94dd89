import { FakeHost } from '../fake-host.ts';
import { apply, commandsOf, warningsOf } from '../testing/provider-steps.ts';

const MIB = 1024 * 1024;
const TOOLS = {
  ext4: ['dumpe2fs', (mib: number) => `Block count:   ${mib * 256}\nBlock size:    4096\n`],
  xfs: ['xfs_info', (mib: number) => `data     =     bsize=4096   blocks=${mib * 256}, imaxpct=25\n`],
  btrfs: ['btrfs', (mib: number) => `dev_item.total_bytes\t${mib * MIB}\ndev_item.devid\t\t2\n`],
} as const;

/** Returns a host with a file system of the given size on a device of 1 GiB. */
function hostWith(type: keyof typeof TOOLS, sizeMiB: number, isMounted = true): FakeHost {
  const [program, output] = TOOLS[type];
  const growing = [['resize2fs'], ['xfs_growfs'], ['btrfs', 'filesystem']];
  return new FakeHost({
    files: { '/dev/sdb': { type: 'other' } },
    commands: [
      { argv: ['blkid', '…'], stdout: [`TYPE=${type}`, 'LABEL=old'] },
      { argv: ['blockdev', '…'], stdout: [`${1024 * MIB}`] },
      { argv: ['findmnt', '…'], ...(isMounted ? { stdout: ['/srv'] } : { exitCode: 1 }) },
      ...growing.map((argv) => ({ argv: [...argv, '…'], marks: { grown: 'yes' } })),
      { argv: [program, '…'], when: { grown: 'yes' }, stdout: output(1020) },
      { argv: [program, '…'], stdout: output(sizeMiB) },
    ],
  });
}

test.each([
  ['ext4', 'resize2fs /dev/sdb'],
  ['xfs', 'xfs_growfs -d /srv'],
  ['btrfs', 'btrfs filesystem resize 2:max /srv'],
] as const)('grows %s only on request', async (type, command) => {
  const host = hostWith(type, 512);
  const params = { device: '/dev/sdb', type };
  expect(await apply(host, 'filesystem', params)).toEqual({ is: 'settled', differing: [] });
  expect(await apply(host, 'filesystem', { ...params, grow: true })).toEqual({
    is: 'settled',
    differing: ['unusedMiB'],
  });
  expect(commandsOf(host)).toEqual([command]);
});

test('warns if the file system cannot grow because it is not mounted, or has another label', async () => {
  const host = hostWith('ext4', 512, false);
  const params = { device: '/dev/sdb', type: 'ext4', grow: true, label: 'new' };
  expect(await apply(host, 'filesystem', params)).toEqual({ is: 'settled', differing: [] });
  expect(await warningsOf(host, 'filesystem', params)).toEqual([
    expect.stringContaining('has the label "old", not "new"'),
    expect.stringContaining('[code: filesystem_not_grown]'),
  ]);
});

test('reports a size that it cannot read as unknown', async () => {
  const result = await apply(hostWith('ext4', Number.NaN), 'filesystem', {
    device: '/dev/sdb',
    type: 'ext4',
    grow: true,
  });
  expect(result).toEqual({ is: 'unknown', reason: expect.stringContaining('failed to read the size of /dev/sdb') });
});
