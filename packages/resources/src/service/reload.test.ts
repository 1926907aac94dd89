import { FakeHost } from '../fake-host.ts';
import { serviceProvider } from './provider.ts';

test.each([
  [['systemctl', 'try-restart', 'app'], ['reloading it restarts it [code: reload_restarts]']],
  [['systemctl', 'reload', 'app'], []],
])('a plan says whether the reload command %j restarts the service', async (reloadCommand, expected) => {
  const state = { enabled: true, running: true, masked: false, owed: ['reload: file:/etc/app'] };
  const change = { params: { name: 'app', reloadCommand }, state, going: false };
  expect(await serviceProvider.affects?.(new FakeHost({}), change)).toEqual(expected);
});
