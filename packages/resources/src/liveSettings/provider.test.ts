import { FakeHost } from '../fake-host.ts';
import { liveSettingsProvider } from './provider.ts';
import { liveSettings } from './resource.ts';

const params = { name: 'db', expected: { size: '2', save: '' }, command: ['show'], waitingFor: 'a restart' };

test.each([
  [{ stdout: 'size\t2\nsave\t\nother\t1\n' }, []],
  [
    { stdout: 'size\t1\nsave\t\n' },
    ['size is not in effect: it is "1", not "2", and waits for a restart [code: setting_not_loaded]'],
  ],
  [
    { stdout: 'size\t1\ta reboot\nsave\t\n' },
    ['size is not in effect: it is "1", not "2", and waits for a reboot [code: setting_not_loaded]'],
  ],
  [
    { stdout: 'size\t2\nsave\tpassword=x\n' },
    ['save is not in effect, and waits for a restart [code: setting_not_loaded]'],
  ],
  [
    { stdout: 'size\t2\n' },
    ['save could not be checked, because the service does not report it [code: check_skipped]'],
  ],
  [
    { exitCode: 1, stderr: 'connection refused\n' },
    ['the settings could not be checked: connection refused [code: check_skipped]'],
  ],
])('reads %j', async (result, problems) => {
  const host = new FakeHost({ commands: [{ argv: ['show'], ...result }] });
  expect(await liveSettingsProvider.read(host, [liveSettings.params.parse(params)])).toEqual([
    { is: 'present', state: { isRead: true, problems } },
  ]);
});
