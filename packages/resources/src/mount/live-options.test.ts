import { FakeHost } from '../fake-host.ts';
import { textOf } from '../host/regular-file.ts';
import { apply, commandsOf, warningsOf } from '../testing/provider-steps.ts';
import { mountProvider } from './provider.ts';
import { unitText } from './unit.ts';

const UNIT = '/etc/systemd/system/srv.mount';

const declared = (type: string, options: string) => ({
  path: '/srv',
  source: options.includes('bind') ? '/data' : 'disk',
  type,
  options: options === '' ? [] : options.split(','),
  nofail: true,
});

/** Returns a host whose unit has the options `previous`, and whose kernel lists `live`, then `after` a remount. */
function hostWith(
  type: string,
  previous: string,
  live: string,
  after: string | undefined,
  files: Record<string, string> = {},
): FakeHost {
  const mounts = (options: string) => ({
    '/proc/1/mounts': `root / ext4 rw,nodev,relatime 0 0\ndisk /srv ${type} ${options} 0 0\n`,
  });
  return new FakeHost({
    files: { ...files, ...mounts(live), [UNIT]: unitText(declared(type, previous)), '/run': { type: 'directory' } },
    commands: [
      { argv: ['systemctl', 'show', '…'], stdout: ['Id=srv.mount', 'Names=srv.mount', 'UnitFileState=enabled'] },
      { argv: ['systemctl', '…'] },
      { argv: ['readlink', '…'], stdout: '/data' },
      { argv: ['mount', '…'], ...(after === undefined ? { exitCode: 32 } : { files: mounts(after) }) },
    ],
  });
}

test.each([
  ['ext4', 'ro,noexec', '', 'ro,noexec,relatime', 'rw,exec', 'rw,relatime'],
  ['ext4', 'noatime', '', 'rw,noatime', 'atime,relatime', 'rw,relatime'],
  ['ext4', 'user', '', 'rw,nosuid,nodev,noexec,relatime', 'exec,suid,dev', 'rw,relatime'],
  ['ext4', '', '', 'ro,sync,relatime', 'rw,async', 'rw,relatime'],
  ['ext4', 'rw', 'rw', 'ro,relatime', 'rw', 'rw,relatime'],
  ['ext4', '', 'strictatime', 'rw,relatime', 'atime,strictatime', 'rw'],
  ['ext4', 'discard', '', 'rw,relatime,discard', 'nodiscard', 'rw,relatime'],
  ['tmpfs', 'size=1m', 'size=1m', 'rw,relatime,size=4096k', 'size=1m', 'rw,relatime,size=1024k'],
  ['tmpfs', 'size=1m', '', 'rw,relatime,size=1024k', 'size=50%', 'rw,relatime'],
  ['btrfs', '', 'ro', 'rw,relatime', 'bind,ro', 'ro,relatime'],
  ['none', 'bind,ro', 'bind', 'ro,relatime', 'bind,rw', 'rw,relatime'],
  ['fuse.x', 'noexec', '', 'rw,nosuid,noexec,relatime', 'exec', 'rw,nosuid,relatime'],
])('%s from "%s" to "%s" while mounted %s remounts with %s', async (type, previous, next, live, change, after) => {
  const host = hostWith(type, previous, live, after);
  expect(await apply(host, 'mount', declared(type, next))).toMatchObject({ is: 'settled' });
  expect(commandsOf(host)[0]).toBe(`mount -o remount,${change} -- /srv`);
  expect(await warningsOf(host, 'mount', declared(type, next))).toEqual([]);
});

test.each([
  ['squashfs', '', 'ro,relatime'],
  ['f2fs', '', 'rw,lazytime,relatime'],
  ['none', 'bind', 'rw,nodev,relatime'],
  ['ext4', 'users,exec', 'rw,nosuid,nodev,relatime'],
  ['ext4', 'ro,rw,defaults,errors=continue', 'rw,relatime'],
  ['nfs4', 'noac,vers=4', 'rw,sync,relatime,vers=4.2,noac'],
])('%s declared with "%s" and mounted %s is unchanged', async (type, options, live) => {
  const host = hostWith(type, options, live, undefined);
  expect(await apply(host, 'mount', declared(type, options))).toEqual({ is: 'settled', differing: [] });
  expect(await warningsOf(host, 'mount', declared(type, options))).toEqual([]);
});

test.each([
  ['ext4', 'discard', '', ['discard']],
  ['ext4', '', ',nobarrier', ['nobarrier']],
  ['ext4', 'acl,data=ordered', ',noacl,data=writeback', ['acl', 'data']],
  ['ext4', 'data=journal', ',nodelalloc,data=journal', []],
  ['cifs', '', ',soft', []],
  ['cifs', 'hard', ',soft', ['soft']],
  ['f2fs', '', ',discard', []],
  ['nfs4', 'lookupcache=positive', ',lookupcache=pos', []],
  ['ext4', 'barrier=1', ',nobarrier', ['barrier']],
  ['ext4', 'barrier=1', '', []],
  ['ext4', 'barrier=0,acl', ',nobarrier', []],
  ['nfs4', 'hard,vers=4.2,rsize=99999', ',vers=4.1,soft,rsize=65536', ['vers', 'soft']],
  ['tmpfs', 'mode=0750,uid=ann', ',size=4k,mode=750,uid=1000', []],
  ['btrfs', 'compress=zstd,subvol=a', ',compress=zstd:3,discard=async,subvol=/a', []],
])('%s declared with "%s" and mounted with "%s" warns about %j', async (type, options, live, names) => {
  const host = hostWith(type, options, `rw,relatime${live}`, undefined);
  expect(await warningsOf(host, 'mount', declared(type, options))).toEqual(
    names.map((name) => expect.stringContaining(`option ${name} as declared`)),
  );
});

test('warns before and after a change that the file system ignores', async () => {
  const host = hostWith('xfs', 'discard', 'rw,relatime,discard', undefined);
  const params = declared('xfs', '');
  const [found] = await mountProvider.read(host, [params]);
  const state = found?.is === 'present' ? found.state : undefined;
  expect(await mountProvider.affects?.(host, { params, state, going: false })).toEqual([
    'the option discard stays in effect until the next boot [code: waits_for_reboot]',
  ]);
  await apply(host, 'mount', params);
  expect(await warningsOf(host, 'mount', params)).toEqual([expect.stringMatching(/discard .* until the next boot/)]);
});

test('keeps the working unit if the kernel rejects an option', async () => {
  const host = hostWith('ext4', '', 'rw,relatime', undefined);
  await expect(apply(host, 'mount', declared('ext4', 'typo'))).rejects.toThrow('failed to remount /srv');
  expect(await textOf(host, UNIT)).not.toContain('typo');
});

test('does not enable a mount that failed, so that the host still boots', async () => {
  const host = new FakeHost({
    files: { '/etc/systemd/system': { type: 'directory' } },
    commands: [{ argv: ['systemctl', 'start', '…'], exitCode: 1 }, { argv: ['…'] }],
  });
  await expect(apply(host, 'mount', { ...declared('ext4', ''), nofail: false })).rejects.toThrow('failed to mount');
  expect(commandsOf(host)).toEqual(['mkdir -p -- /srv', 'systemctl daemon-reload', 'systemctl start srv.mount']);
});

test("restores an earlier release's snapshot without touching the flags that it did not record", async () => {
  const host = hostWith('ext4', '', 'ro,sync,relatime', 'rw,sync,relatime');
  await mountProvider.restore?.(host, declared('ext4', ''), { state: { mounted: true, options: [] } });
  expect(commandsOf(host).at(-1)).toBe('mount -o remount,rw -- /srv');
});

test.each(['discard', ''])('a default in the superblock of ext4 causes no warning with "%s"', async (options) => {
  const host = hostWith('ext4', options, 'rw,relatime', undefined, { '/proc/fs/ext4/disk/options': 'rw\ndiscard\n' });
  expect(await warningsOf(host, 'mount', declared('ext4', options))).toEqual([]);
});
