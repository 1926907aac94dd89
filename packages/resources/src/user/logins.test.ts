import { FakeHost } from '../fake-host.ts';
import { userProvider } from './provider.ts';

const KEY = `ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI${'a'.repeat(43)} bob@desk\n`;
const state = { name: 'bob', uid: 1001, group: 'bob', groups: [], home: '/home/bob', shell: '/bin/bash', comment: '' };
const params = { name: 'bob', system: false };

const host = (shadow: string, keys?: string) =>
  new FakeHost({
    files: {
      '/etc/passwd': 'bob:x:1001:1001::/home/bob:/bin/bash\n',
      '/etc/shadow': `root:*:1::::::\nbob:${shadow}:1::::::\n`,
      ...(keys === undefined
        ? {}
        : { '/home/bob/.ssh/authorized_keys': { type: 'file', content: keys, owner: 'bob' } }),
    },
    commands: [
      { argv: ['loginctl', 'list-sessions', '--no-legend'], stdout: ' 12 1001 bob  seat0 tty2\n 13 0 root - -\n' },
    ],
  });
const affects = (target: FakeHost, change: { readonly shell?: string; readonly going?: boolean }) =>
  userProvider.affects?.(target, { params: { ...params, ...change }, state, going: change.going ?? false });

test('reports the logins that end when a user is removed or loses their shell', async () => {
  const open = '1 session is open [code: logins_ended]';
  expect(await affects(host('$y$x', `# old\n${KEY}`), { going: true })).toEqual([
    `ends logins by password and with 1 key; ${open}`,
  ]);
  expect(await affects(host('!$y$x', KEY + KEY), { shell: '/usr/sbin/nologin' })).toEqual([
    `ends logins with 2 keys; ${open}`,
  ]);
  expect(await affects(host('*'), { going: true })).toEqual([open]);
});

test('reports nothing for a change to another login shell', async () => {
  expect(await affects(host('$y$x', KEY), { shell: '/bin/zsh' })).toEqual([]);
  expect(await affects(host('$y$x', KEY), {})).toEqual([]);
});
