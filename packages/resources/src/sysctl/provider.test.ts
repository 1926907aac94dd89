import { FakeHost, type Given } from '../fake-host.ts';
import { textOf } from '../host/regular-file.ts';
import { apply, commandsOf, warningsOf } from '../testing/provider-steps.ts';
import { sysctlProvider } from './provider.ts';

const hostWith = ({ files, commands = [] }: Given): FakeHost =>
  new FakeHost({ files: { '/etc/sysctl.d': { type: 'directory' }, ...files }, commands });

test('accepts a value that the kernel prints in another form', async () => {
  const path = '/proc/sys/net/ipv4/ip_local_reserved_ports';
  const host = hostWith({
    files: { [path]: '\n' },
    commands: [{ argv: ['sysctl', '…'], files: { [path]: '8080-8081,9000\n' } }],
  });
  const params = { name: 'net.ipv4.ip_local_reserved_ports', value: '8080,8081,9000' };
  expect(await apply(host, 'sysctl', params)).toMatchObject({ is: 'settled' });
  expect(await apply(host, 'sysctl', params)).toEqual({ is: 'settled', differing: [] });
});

test('restores the old value and saves nothing if the kernel stores another value', async () => {
  const path = '/proc/sys/vm/nr_hugepages';
  const host = hostWith({
    files: { [path]: '0\n' },
    commands: [
      { argv: ['sysctl', '-w', 'vm.nr_hugepages=9000'], files: { [path]: '700\n' } },
      { argv: ['sysctl', '-w', 'vm.nr_hugepages=0'], files: { [path]: '0\n' } },
    ],
  });
  await expect(apply(host, 'sysctl', { name: 'vm.nr_hugepages', value: 9000 })).rejects.toThrow('700 instead of 9000');
  expect([host.writes, await textOf(host, path)]).toEqual([[], '0\n']);
});

test('keeps redirects off when the kernel resets them with forwarding', async () => {
  const [forwarding, redirects] = ['/proc/sys/net/ipv4/ip_forward', '/proc/sys/net/ipv4/conf/all/accept_redirects'];
  const host = hostWith({
    files: {
      [forwarding]: '1\n',
      [redirects]: '0\n',
      '/etc/sysctl.d/60-rolecall-net.ipv4.conf.all.accept_redirects.conf': '',
    },
    commands: [
      { argv: ['sysctl', '-w', 'net.ipv4.ip_forward=0'], files: { [forwarding]: '0\n', [redirects]: '1\n' } },
      { argv: ['sysctl', '-w', 'net.ipv4.conf.all.accept_redirects=0'], files: { [redirects]: '0\n' } },
    ],
  });
  await apply(host, 'sysctl', { name: 'net.ipv4.ip_forward', value: 0 });
  expect(await textOf(host, redirects)).toBe('0\n');
});

test('refuses a key that only triggers an action', async () => {
  const host = hostWith({ files: { '/proc/sys/vm/drop_caches': { mode: '0200' } } });
  await expect(apply(host, 'sysctl', { name: 'vm.drop_caches', value: 3 })).rejects.toThrow('stores no value');
});

test('loads the module that provides a key, now and at boot, until the key is removed', async () => {
  const path = '/proc/sys/net/netfilter/nf_conntrack_max';
  const host = hostWith({
    commands: [
      { argv: ['modprobe', '--', 'nf_conntrack'], files: { [path]: '65536\n' } },
      { argv: ['sysctl', '…'], files: { [path]: '262144\n' } },
    ],
  });
  const params = { name: 'net.netfilter.nf_conntrack_max', value: '262144' };
  expect(await apply(host, 'sysctl', params)).toMatchObject({ is: 'settled' });
  const file = '/etc/modules-load.d/60-rolecall-net.netfilter.nf_conntrack_max.conf';
  expect(await textOf(host, file)).toBe('# Written by Rolecall.\nnf_conntrack\n');
  await host.removeEntry(file);
  expect(await apply(host, 'sysctl', params)).toEqual({ is: 'settled', differing: ['module'] });
  await sysctlProvider.remove(host, params);
  expect(await host.list('/etc/modules-load.d')).toEqual([]);
});

test('turns redirects off on each interface that has no setting of its own', async () => {
  const key = (name: string): string => `/proc/sys/net/ipv4/conf/${name}/accept_redirects`;
  const host = hostWith({
    files: {
      ...{ [key('all')]: '0\n', [key('lo')]: '0\n', [key('eth0.7')]: '1\n', [key('eth1')]: '1\n' },
      '/etc/sysctl.d/10-own.conf': 'net.ipv4.conf.eth1.accept_redirects = 1\n',
    },
    commands: [{ argv: ['sysctl', '…'], files: { [key('eth0.7')]: '0\n' } }],
  });
  const params = { name: 'net.ipv4.conf.all.accept_redirects', value: 0 };
  expect(await apply(host, 'sysctl', params)).toMatchObject({ is: 'settled' });
  expect(commandsOf(host)).toEqual(['sysctl --ignore -w net/ipv4/conf/eth0.7/accept_redirects=0']);
  expect(await textOf(host, `/etc/sysctl.d/60-rolecall-${params.name}.conf`)).toContain(
    'net.ipv4.conf.*.accept_redirects = 0\n',
  );
  await host.writeFile(key('eth0.7'), { content: Buffer.from('1\n'), owner: 'root', group: 'root', mode: 0o644 });
  expect(await apply(host, 'sysctl', params)).toEqual({ is: 'settled', differing: ['differingInterfaces'] });
});

test('overrides a sysctl.conf that is not linked yet', async () => {
  const host = hostWith({ files: { '/proc/sys/vm/swappiness': '1\n', '/etc/sysctl.conf': 'vm.swappiness=30\n' } });
  await apply(host, 'sysctl', { name: 'vm.swappiness', value: '1' });
  expect(host.writes).toContain('write /etc/sysctl.d/zz-rolecall-vm.swappiness.conf');
});

test('overrides a later file that would undo the value at boot', async () => {
  const host = hostWith({
    files: {
      '/proc/sys/vm/swappiness': '1\n',
      '/etc/sysctl.d/60-rolecall-vm.swappiness.conf': '# Written by Rolecall.\nvm.swappiness = 1\n',
      '/etc/sysctl.d/99-sysctl.conf': { type: 'link', target: '../sysctl.conf' },
      '/etc/sysctl.conf': '# vm.swappiness = 1\n-vm/swappiness=30\n',
    },
  });
  const params = { name: 'vm.swappiness', value: '1' };
  const snapshot = await sysctlProvider.capture?.(host, params);
  expect(await apply(host, 'sysctl', params)).toEqual({ is: 'settled', differing: ['overriddenBy'] });
  expect(host.writes).toEqual(['write /etc/sysctl.d/zz-rolecall-vm.swappiness.conf']);
  await sysctlProvider.restore?.(host, params, snapshot ?? {});
  expect(await host.stat('/etc/sysctl.d/zz-rolecall-vm.swappiness.conf')).toBeUndefined();
});

test.each([
  ['vm.swappiness=1\n  vm.swappiness = 60\n', [expect.stringContaining('"sysctl --system" would restore')]],
  ['vm.swappiness=60\nvm.swappiness=1\n', []],
])('keeps warning while the last value in sysctl.conf differs: %j', async (content, warnings) => {
  const host = hostWith({ files: { '/proc/sys/vm/swappiness': '1\n', '/etc/sysctl.conf': content } });
  const params = { name: 'vm.swappiness', value: 1 };
  await apply(host, 'sysctl', params);
  expect(await warningsOf(host, 'sysctl', params)).toEqual(warnings);
});
