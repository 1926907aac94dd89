import { FakeHost } from '../fake-host.ts';
import { rebootProvider } from './provider.ts';
import { reboot } from './resource.ts';

const OLDER = '/boot/vmlinuz-6.1.0-9-amd64';
const RUNNING = '/boot/vmlinuz-6.1.0-50-amd64';
const NEWER = '/boot/vmlinuz-6.1.0-59-amd64';
const BUILD = '#1 SMP Debian 6.1.1-1';

/** Returns a host on which the inodes of `changed` were modified after the boot. */
const hostWith = (changed: readonly string[], isSameBuild = true): FakeHost =>
  new FakeHost({
    files: {
      [NEWER]: '',
      '/proc/stat': 'cpu 1\nbtime 1700000000\n',
      '/proc/sys/kernel/osrelease': '6.1.0-50-amd64\n',
      '/proc/sys/kernel/version': `${BUILD}\n`,
    },
    commands: [
      {
        argv: ['find', '/boot/', '-maxdepth', '1', '-name', 'vmlinuz-*', '-newerct', '@1700000000'],
        stdout: changed.map((image) => `${image}\n`).join(''),
      },
      { argv: ['grep', '--quiet', '--text', '--fixed-strings', '--', BUILD, RUNNING], exitCode: isSameBuild ? 0 : 1 },
    ],
  });

test.each([
  ['is needed after a kernel was installed', {}, hostWith([NEWER]), 'absent'],
  ['is needed after the running kernel was replaced by another build', {}, hostWith([RUNNING], false), 'absent'],
  ['is not needed if all kernels predate this boot', {}, hostWith([]), 'present'],
  ['is not needed after a chmod of the running kernel and an older one', {}, hostWith([OLDER, RUNNING]), 'present'],
  ['with its own path ignores kernels', { path: '/run/own' }, hostWith([NEWER]), 'present'],
])('a reboot %s', async (_title, params, host, expected) => {
  const [found] = await rebootProvider.read(host, [reboot.params.parse({ name: 'after updates', ...params })]);
  expect(found?.is).toBe(expected);
});

test('the plan names the kernel that causes a reboot', async () => {
  const params = reboot.params.parse({ name: 'after updates' });
  expect(await rebootProvider.affects?.(hostWith([NEWER]), { params, state: undefined, going: false })).toEqual([
    `${NEWER} was installed since the last boot [code: reboot_reason]`,
  ]);
});
