import { groupBySource, installedNames, withRunningKernel } from './source-packages.ts';

test('uses the source version of rebuilt packages, and maps signed kernels to their real source', () => {
  const lines = [
    'installed libssl3 3.0.1-1+b1 openssl 3.0.1-1',
    'config-files old 1 old 1',
    'installed linux-image-6.1.0-18-amd64 6.1.76-1 linux-signed-amd64 6.1.76+1',
    'installed linux-perf 6.1.99-1 linux 6.1.99-1',
  ];
  expect(groupBySource(lines, '6.1.0-18-amd64', new Set(['libssl3']))).toMatchObject([
    { name: 'openssl', versions: ['3.0.1-1'], binaries: ['libssl3'], replaced: true },
    { name: 'linux', versions: ['6.1.76-1'], kernel: '6.1.76-1' },
  ]);
});

test('lists an RPM under its own name and that of its source', () => {
  const sources = groupBySource(['installed openssl-libs 1:3.0.7-1.el9 openssl-3.0.7-1.el9.src.rpm'], '', new Set());
  expect(sources.map(({ name, versions }) => `${name} ${versions}`)).toEqual([
    'openssl-libs 1:3.0.7-1.el9',
    'openssl 1:3.0.7-1.el9',
  ]);
});

test('a subpackage with its own version does not change the version of its source', () => {
  const lines = [
    'installed bpftool 7.3.0-2.el9 kernel-5.14.0-2.el9.src.rpm',
    'installed kernel-core 5.14.0-1.el9 kernel-5.14.0-1.el9.src.rpm',
    'installed perl-Errno 0:1.30-4.el9 perl-5.32.1-4.el9.src.rpm',
    'installed perl-libs 4:5.32.1-4.el9 perl-5.32.1-4.el9.src.rpm',
  ];
  const sources = groupBySource(lines, '5.14.0-1.el9.x86_64', new Set());
  expect(Object.fromEntries(sources.map(({ name, versions }) => [name, versions]))).toMatchObject({
    bpftool: ['7.3.0-2.el9'],
    kernel: ['5.14.0-1.el9'],
    perl: ['4:5.32.1-4.el9'],
  });
});

test('reports a running kernel whose package was removed', () => {
  const sources = [{ name: 'linux', versions: ['6.1.124-1'], binaries: [] }];
  expect(withRunningKernel(sources, '#1 SMP Debian 6.1.76-1 (2024-02-01)')).toMatchObject([{ kernel: '6.1.76-1' }]);
  expect(withRunningKernel(sources, '#1 SMP').map(({ name }) => name)).toEqual(['linux', '(unpackaged-kernel)']);
});

test('asks apt about every package that has files on the host, in each architecture', () => {
  const list = 'installed libc6 1 glibc 1 libc6:i386\nconfig-files old 1 old 1 old\nunpacked new 1 new 1 new\n';
  expect(installedNames(list)).toEqual(['libc6:i386', 'new']);
});
