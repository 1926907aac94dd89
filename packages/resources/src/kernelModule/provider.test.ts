import { FakeHost, type Given } from '../fake-host.ts';
import { textOf } from '../host/regular-file.ts';
import { apply, commandsOf, warningsOf } from '../testing/provider-steps.ts';

const OPTIONS = '/etc/modprobe.d/rolecall-x.conf';
const LOADED = { '/sys/module/x/initstate': 'live\n', '/sys/module/x/refcnt': '0\n' };
const BLACKLISTED = { name: 'x', blacklist: true };

const hostWith = ({ files, commands = [] }: Given): FakeHost =>
  new FakeHost({
    files: { '/etc/modules-load.d/rolecall-x.conf': '# Written by Rolecall.\nx\n', '/run/lock': '', ...files },
    commands: [
      ...commands,
      { argv: ['modprobe', '--show-depends', '…'], stdout: 'insmod /lib/modules/6/x.ko' },
      { argv: ['rmmod', '--', 'x'], files: { '/sys/module/x/initstate': null, '/sys/module/x': null } },
    ],
  });

test.each(['/usr/sbin/update-initramfs', '/usr/bin/dracut'])(
  'blacklisting unloads a module, blocks it and updates the initramfs with %s',
  async (tool) => {
    const host = hostWith({ files: { ...LOADED, [tool]: '' }, commands: [{ argv: ['sh', '…'] }] });
    expect(await apply(host, 'kernelModule', BLACKLISTED)).toMatchObject({ is: 'settled' });
    expect(commandsOf(host)).toEqual(['rmmod -- x', expect.stringMatching(/refresh-initramfs x$/)]);
    expect(await textOf(host, OPTIONS)).toBe('# Written by Rolecall.\nblacklist x\ninstall x /bin/false\n');
    expect(await host.list('/etc/modules-load.d')).toEqual([]);
  },
);

test('tries again in the next apply if the initramfs could not be updated', async () => {
  const host = hostWith({
    files: { '/usr/sbin/update-initramfs': '' },
    commands: [{ argv: ['sh', '…'], exitCode: 1 }],
  });
  await expect(apply(host, 'kernelModule', BLACKLISTED)).rejects.toThrow('failed to update the initramfs');
  expect(await host.stat(OPTIONS)).toBeUndefined();
});

test.each<[string, Given['files']]>([
  ['has references', { '/sys/module/x/refcnt': '1\n' }],
  [
    'drives a device',
    { '/sys/module/x/drivers/pci:x': { type: 'link' }, '/sys/bus/pci/drivers/x/0000:00:01.0': { type: 'link' } },
  ],
  [
    'provides a virtual network interface',
    { '/sys/class/net/bonding_masters': '', '/sys/class/net/x0/uevent': 'DEVTYPE=x\nINTERFACE=x0\n' },
  ],
])('a blacklisted module that %s stays loaded, with a warning', async (_reason, files) => {
  const host = hostWith({ files: { ...LOADED, ...files } });
  expect(await apply(host, 'kernelModule', BLACKLISTED)).toMatchObject({ is: 'settled' });
  expect(commandsOf(host)).toEqual([]);
  expect(await warningsOf(host, 'kernelModule', BLACKLISTED)).toEqual([expect.stringContaining('until the next boot')]);
});

test('refuses to blacklist a built-in module, and warns about its options', async () => {
  const host = hostWith({ commands: [{ argv: ['modprobe', '…'], stdout: 'builtin x' }] });
  await expect(apply(host, 'kernelModule', BLACKLISTED)).rejects.toThrow('built into the running kernel');
  expect(await warningsOf(host, 'kernelModule', { name: 'x', options: { a: 1 } })).toEqual([
    expect.stringContaining('kernel command line'),
  ]);
});

test('warns about changed and removed options before and after the apply', async () => {
  const parameters = { '/sys/module/x/parameters/size': '8\n', '/sys/module/x/parameters/debug': 'Y\n' };
  const host = hostWith({ files: { ...LOADED, ...parameters, [OPTIONS]: 'options x size=8 old=1\n' } });
  const params = { name: 'x', options: { size: 16, debug: 1 } };
  const expected = [
    'the change to the option size takes effect at the next boot [code: waits_for_reboot]',
    'the change to the option old takes effect at the next boot [code: waits_for_reboot]',
  ];
  expect(await warningsOf(host, 'kernelModule', params)).toEqual(expected);
  await apply(host, 'kernelModule', params);
  expect(await warningsOf(host, 'kernelModule', params)).toEqual(expected);
});

test('warns if another file keeps the module from loading at boot', async () => {
  const host = hostWith({ files: { ...LOADED, '/usr/lib/modprobe.d/vendor.conf': 'blacklist x\n' } });
  expect(await warningsOf(host, 'kernelModule', { name: 'x' })).toEqual([expect.stringContaining('vendor.conf')]);
});

test('loads a module whose soft dependency is built in', async () => {
  const host = hostWith({
    commands: [
      { argv: ['modprobe', '--show-depends', '…'], stdout: ['builtin crc32c_generic', 'insmod /lib/modules/6/x.ko'] },
      { argv: ['modprobe', '--', 'x'], files: LOADED },
    ],
  });
  expect(await apply(host, 'kernelModule', { name: 'x' })).toEqual({ is: 'settled', differing: ['loaded'] });
});

test.each([
  ['insmod /lib/modules/6/x.ko', [expect.stringContaining('can still be loaded by name')]],
  ['install /bin/false', []],
])('reports whether a blacklist holds if modprobe would run "%s"', async (stdout, expected) => {
  const host = hostWith({ commands: [{ argv: ['modprobe', '--show-depends', '--', 'x'], stdout }] });
  await apply(host, 'kernelModule', BLACKLISTED);
  expect(await warningsOf(host, 'kernelModule', BLACKLISTED)).toEqual(expected);
});

test.each([
  ['ro module_blacklist=w,x quiet', 0],
  ['module_blacklist=xy', 1],
])('with the kernel command line "%s", has %d warnings about a module that can be loaded', async (line, count) => {
  const commands = [{ argv: ['modprobe', '--show-depends', '--', 'x'], stdout: 'insmod /lib/modules/6/x.ko' }];
  const host = hostWith({ commands, files: { '/proc/cmdline': `${line}\n` } });
  await apply(host, 'kernelModule', BLACKLISTED);
  expect(await warningsOf(host, 'kernelModule', BLACKLISTED)).toHaveLength(count);
});
