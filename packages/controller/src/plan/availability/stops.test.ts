import type { CatalogResource, Change } from '@rolecall/protocol';
import { withTransaction } from '@rolecall/protocol/package-transaction';
import { stopOfMember } from './stop-of-member.ts';
import { likelyChanges, stopsIn } from './stops.ts';

const source = { file: 'site.ts', line: 1, column: 1 };
const resource = (kind: string, key: string, params = {}) => ({ kind, key, params, source }) as CatalogResource;
const change = (kind: string, key: string, action: Change['action'], differences: Change['differences'] = []) =>
  ({ index: 0, kind, key, action, differences, source }) as Change;
const pending = (action: string): Change['differences'] => [
  { how: 'value', property: 'owed', from: [`${action}: file:/a`], to: [] },
];
const upgrading = (name: string) =>
  withTransaction(change('packageUpdates', 'all', 'update'), {
    steps: [{ action: 'upgrade', name, from: '1', to: '2' }],
  });

const MEMBER = [
  resource('package', 'redis-server'),
  resource('service', 'redis-server', { running: true }),
  resource('service', 'backup.timer', { running: true }),
  resource('unit', 'proxy.service', { content: '[Unit]\nRequires=tunnel.service\n' }),
  resource('container', 'exporter', { engine: 'docker' }),
];
const stopsMember = (...args: Parameters<typeof stopsIn>) => stopOfMember(stopsIn(...args), MEMBER) !== undefined;

test.each([
  ['a restart', true, change('service', 'redis-server', 'update', pending('restart'))],
  ['a reload', false, change('service', 'redis-server', 'update', pending('reload'))],
  ['a removed service', true, change('service', 'redis-server', 'remove')],
  ['a restart of a required unit', true, change('service', 'tunnel', 'update', pending('restart'))],
  ['a restart of the container engine', true, change('service', 'docker', 'update', pending('restart'))],
  ['a restart of a timer', false, change('service', 'backup.timer', 'update', pending('restart'))],
  ['an upgrade of its package', true, upgrading('redis-server')],
  ['an upgrade of another package', false, upgrading('vim')],
  ['a reboot that is no longer declared', false, change('reboot', 'kernel', 'remove')],
])('%s stops the member: %s', (_name, expected, planned) => {
  expect(stopsMember([], [planned])).toBe(expected);
});

test.each([
  [['/bin/systemctl', '--no-block', 'try-restart', 'nginx', 'redis-server.service'], true],
  [['sh', '-c', 'sync && sudo service redis restart'], true],
  [['bash', '-ec', "if true; then systemctl disable --now 'redis-*'; fi"], true],
  [['sh', '-c', '"$@" || :', 'may fail', 'systemctl', 'stop', 'redis-server'], true],
  [['sudo', '-u', 'root', 'timeout', '-s', 'KILL', '30', 'systemctl', 'restart', 'redis'], true],
  [['shutdown', '-r', 'now'], true],
  [['systemd-run', '--on-active=3s', 'systemctl', 'reboot'], true],
  [['su', '-c', 'systemctl restart redis'], true],
  [['sh', '-c', 'until systemctl restart redis; do sleep 1; done'], true],
  [['systemctl', '--message', 'new kernel', 'reboot'], true],
  [['systemctl', 'start', 'reboot.target'], true],
  [['apt-get', '-y', 'dist-upgrade'], true],
  [['apt-get', 'install', 'redis-server=8'], true],
  [['sh', '-c', 'apt-get update && apt-get install vim && apt-get -s upgrade'], false],
  [['docker', 'compose', 'restart'], false],
  [['systemctl', 'reload', 'redis-server'], false],
  [['systemctl', 'restart', 'nginx'], false],
  [['sh', '-c', 'echo "done; reboot the host" # reboot'], false],
  [['sh', '-c', 'case $1 in\n  shutdown) true ;;\nesac'], false],
])('the command %j stops the member: %s', (argv, expected) => {
  expect(stopsMember([resource('command', 'x', { argv })], [change('command', 'x', 'run')])).toBe(expected);
});

test('a restart of Docker stops a Compose project', () => {
  const stops = stopsIn([], [change('service', 'docker', 'update', pending('restart'))]);
  expect(stopOfMember(stops, [resource('compose', 'shop')])).toMatchObject({ name: 'docker' });
});

test('finds a restart in an Ansible task', () => {
  const task = resource('ansible.task', 'x', { task: { calls: [{ args: { name: 'redis', state: 'restarted' } }] } });
  expect(stopsMember([task], [change('ansible.task', 'x', 'run')])).toBe(true);
});

test("expects a conditional reboot after another role's package, but not after a file", () => {
  const resources = [resource('reboot', 'updates', { when: 'required' })];
  expect(stopsMember(resources, [], [change('package', 'linux-image-amd64', 'update')])).toBe(true);
  expect(stopsMember(resources, [], [change('file', '/etc/motd', 'update')])).toBe(false);
});

test('expects an offline host to restart a service only if its configuration differs', () => {
  const catalog = (content: string) => [
    resource('file', '/a', { content }),
    resource('service', 'redis-server', { restartOn: ['file:/a'] }),
  ];
  expect(stopsMember([], likelyChanges(catalog('old'), catalog('new')))).toBe(true);
  expect(stopsMember([], likelyChanges(catalog('old'), catalog('old')))).toBe(false);
});

test.each([
  ['docker compose -p shop restart', true],
  ['docker-compose down', true],
  ['docker restart shop-db-1', true],
  ['docker restart blog-db-1', false],
  ['docker compose pull', false],
])('%s stops a Compose project: %s', (line, expected) => {
  const stops = stopsIn([resource('command', 'x', { argv: line.split(' ') })], [change('command', 'x', 'run')]);
  expect(stopOfMember(stops, [resource('compose', 'shop')]) !== undefined).toBe(expected);
});

test.each([
  [{ upgrade: 'dist' }, true],
  [{ name: ['vim', 'redis-server'], state: 'latest' }, true],
  [{ unit: 'redis-server', state: 'restarted' }, true],
  [{ name: 'vim', state: 'latest', upgrade: 'no' }, false],
])('an Ansible task with %j stops the member: %s', (args, expected) => {
  const task = resource('ansible.task', 'x', { task: { calls: [{ args }] } });
  expect(stopsMember([task], [change('ansible.task', 'x', 'run')])).toBe(expected);
});
