import { unannounced } from './unannounced.ts';

const web = { name: 'web.service', stopsWith: ['web.service', 'shop.target'], sockets: [] };
const STOPPED = { services: [{ ...web, state: 'inactive', isUninstalled: false }] };
const UNINSTALLED = { services: [{ ...web, state: 'inactive', isUninstalled: true }] };
const CLOSED = { ports: [{ name: 'tcp/443', unit: 'web.service', program: 'web' }] };
const NARROWED = { ports: [{ ...CLOSED.ports[0], isReachable: true, isOnLoopback: true }] };
const KILLED = { containers: [{ engine: 'docker', name: 'worker', owner: 'shop' }] };

const wrote = (kind: string, key: string, params = {}) => ({ written: [{ resource: { kind, key, params } }] });
const ran = (script: string) => wrote('command', 'tidy up', { argv: ['sh', '-c', script] });
const restored = (key: string, running: boolean) => ({
  written: [
    {
      resource: { kind: 'service', key, params: {} },
      instead: { do: 'restore', there: true },
      provider: { want: () => ({ running }) },
    },
  ],
});
const RESTARTED = wrote('service', 'web', { running: true });

const namesIn = (losses: object, announcement: object) =>
  unannounced(
    { services: [web] } as never,
    { services: [], ports: [], containers: [], unchecked: [], ...losses },
    { written: [], mayStop: [], lines: { removed: [], added: [] }, ...announcement },
  ).map(({ name }) => name);

test.each([
  ['a service that a script stops', { ...STOPPED, ...CLOSED }, ran('/opt/tidy'), 'web.service'],
  ['a service that stays down after a restart', STOPPED, ran('systemctl restart web'), 'web.service'],
  ['a declared service that a later step stops', STOPPED, RESTARTED, 'web.service'],
  ['a service that autoremove deletes', UNINSTALLED, ran('apt-get autoremove'), 'web.service'],
  [
    'a port that no changed line names',
    CLOSED,
    { ...RESTARTED, lines: { removed: ['export TLS=4431', 'version 1.443'], added: ['listen 443'] } },
    'tcp/443',
  ],
  ['a port that only listens on loopback afterwards', NARROWED, RESTARTED, 'tcp/443'],
  ['a container that a restart of its engine stops', KILLED, wrote('service', 'docker'), 'container/worker'],
  ['a container that a rollback of its engine stops', KILLED, restored('docker', true), 'container/worker'],
  ['a service that a signal was meant to reload', STOPPED, ran('systemctl kill -s HUP web'), 'web.service'],
  ['a container of another project', KILLED, wrote('compose', 'blog'), 'container/worker'],
])('reports %s', (_, losses, announcement, name) => {
  expect(namesIn(losses, announcement)).toEqual([name]);
});

test.each([
  ['a declared stop', { ...STOPPED, ...CLOSED }, wrote('service', 'web', { running: false })],
  ['a part of a stopped target', STOPPED, wrote('service', 'shop.target', { running: false })],
  ['a stop that a command spells out', { ...STOPPED, ...KILLED }, ran('systemctl stop web; docker rm -f worker')],
  ['a rollback to a stopped service', STOPPED, restored('web', false)],
  ['a container module', KILLED, wrote('ansible.module', 'x', { module: 'community.docker.docker_container' })],
  ['a removed package', UNINSTALLED, wrote('package', 'web', { absent: true })],
  ['a port in a changed line', CLOSED, { lines: { removed: ['address = :443'], added: [] } }],
  ['a changed listener', CLOSED, { ...RESTARTED, lines: { removed: [], added: ['tls_port = 0'] } }],
  ['a declared move to loopback', NARROWED, { lines: { removed: ['url *:443'], added: ['url localhost:443'] } }],
  ['a container of a changed project', KILLED, wrote('compose', 'shop')],
  ['a stop in mayStop', KILLED, wrote('service', 'docker', { mayStop: ['container/*'] })],
  ['a stop that the site allows', { ...STOPPED, ...KILLED }, { mayStop: ['w*.service', 'container/worker'] }],
])('accepts %s', (_, losses, announcement) => {
  expect(namesIn(losses, announcement)).toEqual([]);
});
