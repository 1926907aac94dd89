import { FakeHost } from '../fake-host.ts';
import { sessionsAfterLock } from './lock.ts';

const LIST = ['loginctl', 'list-sessions', '--no-legend'];
const PROCESSES = ['pgrep', '--list-name', '--uid', 'bob'];

test('lists only the sessions of the given user', async () => {
  const show = ['loginctl', 'show-session', '7', '--property=TTY', '--property=RemoteHost'];
  const commands = [
    { argv: LIST, stdout: ' 7 1000 bob - pts/0\n 8 1001 ann - pts/1\n' },
    { argv: show, stdout: 'TTY=pts/0\nRemoteHost=192.0.2.7\n' },
  ];
  expect(await sessionsAfterLock(new FakeHost({ commands }), 'bob')).toEqual([
    expect.stringContaining(': session 7 on pts/0 from 192.0.2.7 [hint: '),
  ]);
});

test.each([
  [{ stdout: '412 sshd\n413 bash\n' }, [expect.stringContaining('sshd (pid 412), bash (pid 413)')]],
  [{ exitCode: 1 }, []],
  [{ exitCode: 127 }, [expect.stringContaining('[code: check_skipped]')]],
])('falls back to processes without logind: %j', async (result, warnings) => {
  const commands = [
    { argv: LIST, exitCode: 1 },
    { argv: PROCESSES, ...result },
  ];
  expect(await sessionsAfterLock(new FakeHost({ commands }), 'bob')).toEqual(warnings);
});
