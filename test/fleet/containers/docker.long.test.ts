import { ANY_ROLE_SITE, withRole } from '../harness/any-role.ts';
import { apply, CHANGED, failToApply, LONG_MS, longTest, outputOf, runIn, succeed } from '../harness/commands.ts';
import { DOCKER_PACKAGES, REGISTRY, startRegistry } from '../harness/docker.ts';
import { type Fleet, out, startFleet, until } from '../harness/fleet.ts';
import { installQuietly } from '../harness/web-services.ts';
import { runScript } from '../kinds/contract/host.ts';

/** Takes over a hand-made engine with its own data directory and a running project. The tests build on each other. */
const siteWith = (params: object) => [ANY_ROLE_SITE, ...withRole('docker', params)] as const;
const IMAGE = `${REGISTRY}/shop:stable`;
const TOKEN = `to$ken "it's"`;

const IDLE = { image: IMAGE, command: ['/busybox', 'sleep', '1d'], restart: 'unless-stopped', stop_signal: 'SIGKILL' };
const SERVICES = {
  db: { ...IDLE, volumes: ['data:/data', './files:/files'], env_file: 'db.env' },
  // biome-ignore lint/suspicious/noTemplateCurlyInString: Compose substitutes it
  web: { ...IDLE, environment: { TOKEN: '${TOKEN}' }, depends_on: ['db'] },
  sidecar: { ...IDLE, network_mode: 'service:web' },
};

let fleet: Fleet;

const host = () => fleet.host('host-1');
const docker = async (...args: readonly string[]) => (await out(host(), 'docker', ...args)).trim();
const idOf = (service: string) => docker('inspect', '--format={{.Id}} {{.State.StartedAt}}', `shop-${service}-1`);
const read = (service: string, path: string) => docker('exec', `shop-${service}-1`, '/busybox', 'cat', path);
const file = (services: object) => ({ services, volumes: { data: {} } });
const site = (services: object = SERVICES, more: object = {}, directory = '/srv/shop') => ({
  registries: { [REGISTRY]: { user: 'deploy', password: { secret: 'registry' } } },
  projects: { shop: { compose: file(services), directory, environment: { TOKEN: { secret: 'token' } } } },
  ...more,
});

/** Moves the tag in the registry without leaving the image on the host. Returns its digest. */
async function publish(version: string): Promise<string> {
  await runScript(
    host(),
    `export DOCKER_CONFIG=/root/publisher; echo registry-password | docker login -u deploy --password-stdin ${REGISTRY}
    mkdir -p /root/image; cd /root/image; cp /bin/busybox .; echo ${version} >version; old=$(docker images -q ${IMAGE})
    new=$(tar -c . | docker import - ${IMAGE}); docker push ${IMAGE} >/root/pushed; docker rmi -f $new
    [ -z "$old" ] || docker tag $old ${IMAGE}`,
  );
  return /sha256:\w+/.exec(await host().readFile('/root/pushed'))?.[0] ?? 'no digest';
}

beforeAll(async () => {
  fleet = await startFleet({ hosts: ['host-1'], suite: 'trixie', cachedPackages: DOCKER_PACKAGES });
  await succeed(fleet, ['secrets', 'set', 'registry'], { input: 'registry-password' });
  await succeed(fleet, ['secrets', 'set', 'token'], { input: TOKEN });
  await installQuietly(host(), DOCKER_PACKAGES);
  await startRegistry(host(), { deploy: 'registry-password' });
  await host().writeFile(
    '/etc/docker/daemon.json',
    '{ "data-root": "/var/lib/docker/moved", "labels": ["own=yes"] }\n',
  );
  await runScript(host(), 'systemctl start docker');
  await publish('one');
  await runScript(host(), 'mkdir -p /srv/shop/files; echo NAME=db >/srv/shop/db.env');
  const { sidecar: _, ...byHand } = SERVICES;
  await host().writeFile('/srv/shop/compose.yaml', JSON.stringify(file(byHand)));
  await out(
    host(),
    'env',
    '-C',
    '/srv/shop',
    'DOCKER_CONFIG=/root/publisher',
    `TOKEN=${TOKEN}`,
    'docker',
    'compose',
    'up',
    '-d',
  );
  await docker('exec', 'shop-db-1', '/busybox', 'sh', '-c', 'echo orders >/data/table; echo photo >/files/one');
}, LONG_MS);

afterAll(() => fleet?.remove(), 120_000);

longTest('a take-over keeps the data directory and the running containers', async () => {
  const before = [await idOf('db'), await idOf('web')];
  expect(await failToApply(fleet, ...siteWith({ settings: { 'data-root': '/var/lib/docker' } }))).toContain(
    'would hide its containers',
  );
  expect(await failToApply(fleet, ...siteWith(site(SERVICES, {}, '/opt/shop')))).toContain('was started in /srv/shop');
  await apply(fleet, ...siteWith(site()));
  expect([await idOf('db'), await idOf('web'), await read('sidecar', '/version')]).toEqual([...before, 'one']);
  expect(await apply(fleet, ...siteWith(site()))).not.toMatch(CHANGED);
});

longTest('the plan names the containers that a change recreates, and no others are', async () => {
  const before = [await idOf('db'), await idOf('web')];
  await succeed(fleet, ['secrets', 'set', 'token'], { input: `${TOKEN}2` });
  const planned = await outputOf(fleet, 'plan', ...siteWith(site()));
  expect(planned).toMatch(/recreate web \(changed environment\).*recreate sidecar \(it is attached to web\)/s);
  expect(planned).not.toMatch(/recreate db|to\$ken/);
  await apply(fleet, ...siteWith(site()));
  expect([await idOf('db'), (await idOf('web')) === before[1]]).toEqual([before[0], false]);
  expect(await docker('exec', 'shop-web-1', '/busybox', 'sh', '-c', 'echo "$TOKEN"')).toBe(`${TOKEN}2`);
  const renamed = { ...SERVICES, db: { ...SERVICES.db, volumes: ['data:/data', './other:/files'] } };
  expect(await outputOf(fleet, 'plan', ...siteWith(site(renamed)))).toContain(
    'will no longer have the data of /srv/shop/files',
  );
});

longTest('a tag that has moved is shown with its digest, and a rollback returns to the old image', async () => {
  const digest = await publish('two');
  expect(await outputOf(fleet, 'plan', ...siteWith(site()))).toContain(digest);
  const run = runIn(await apply(fleet, ...siteWith(site())));
  expect([await read('db', '/version'), await read('db', '/data/table')]).toEqual(['two', 'orders']);
  await outputOf(fleet, 'rollback', run, '-y');
  expect([await read('db', '/version'), await read('db', '/data/table')]).toEqual(['one', 'orders']);
});

longTest('a container that crashes fails the apply with its log, and a completed task does not', async () => {
  const script = (text: string, restart: string) => ({
    ...SERVICES,
    job: { image: IMAGE, command: ['/busybox', 'sh', '-c', text], restart },
  });
  expect(await failToApply(fleet, ...siteWith(site(script('echo no database; exit 3', 'always'))))).toMatch(
    /shop-job-1 did not come up.*no database/s,
  );
  await apply(fleet, ...siteWith(site(script('true', 'no'))));
  expect(await apply(fleet, ...siteWith(site(script('true', 'no'))))).not.toMatch(CHANGED);
  expect(await apply(fleet, ...siteWith(site()))).toContain('remove job');
  expect(await docker('ps', '--all', '--format={{.Names}}')).not.toContain('job');
});

longTest('a stopped container is started while the registry is down', async () => {
  await runScript(host(), 'systemctl stop docker-registry; docker stop shop-db-1');
  const output = await apply(fleet, ...siteWith(site())).finally(() =>
    runScript(host(), 'systemctl start docker-registry'),
  );
  expect(output).toContain(`using the host's copy of ${IMAGE}`);
  expect(await read('db', '/data/table')).toBe('orders');
});

longTest('settings are validated, and reloaded or restarted as they require', async () => {
  const pid = () => out(host(), 'systemctl', 'show', '-P', 'MainPID', 'docker');
  const [engine, container] = [await pid(), await idOf('db')];
  expect(await failToApply(fleet, ...siteWith(site(SERVICES, { settings: { 'live-restor': true } })))).toContain(
    'live-restor',
  );
  const settings = { 'live-restore': true };
  await apply(fleet, ...siteWith(site(SERVICES, { settings })));
  await until(
    'the engine has reloaded',
    async () => (await docker('info', '--format={{.LiveRestoreEnabled}} {{.Labels}}')) === 'true [own=yes]',
  );
  expect(await pid()).toBe(engine);
  await apply(fleet, ...siteWith(site(SERVICES, { settings, metrics: true })));
  expect(await out(host(), 'curl', '-sSf', 'localhost:9323/metrics')).toContain('engine_daemon');
  expect([(await pid()) === engine, await idOf('db')]).toEqual([false, container]);
});

longTest('a rollback resets a setting that the engine would keep across a reload', async () => {
  const settings = { 'live-restore': true, 'insecure-registries': ['127.0.0.1:5001'] };
  const run = runIn(await apply(fleet, ...siteWith(site(SERVICES, { settings, metrics: true }))));
  expect(await docker('info')).toContain('127.0.0.1:5001');
  await outputOf(fleet, 'rollback', run, '-y');
  expect(await docker('info')).not.toContain('127.0.0.1:5001');
});

longTest('the engine returns to its old settings if it does not start with the new ones', async () => {
  const container = await idOf('db');
  const settings = { 'live-restore': true, 'log-opts': { 'max-sise': '1m' } };
  expect(await failToApply(fleet, ...siteWith(site(SERVICES, { settings, metrics: true })))).toContain('max-sise');
  expect(await host().readFile('/etc/docker/daemon.json')).not.toContain('max-sise');
  expect(await idOf('db')).toBe(container);
});

longTest('a restart without live-restore is announced', async () => {
  await docker('run', '--detach', '--name=worker', '--stop-signal=KILL', '--publish=8081:80', IMAGE, ...IDLE.command);
  expect(await apply(fleet, ...siteWith(site()))).toContain('it may stop container/*');
  expect(await host().readFile('/etc/docker/daemon.json')).not.toMatch(/metrics|live-restore/);
  expect(await read('db', '/data/table')).toBe('orders');
});

longTest('live-restore takes effect before a restart in the same apply, and a bridge setting waits', async () => {
  await docker('start', 'worker');
  const container = await idOf('db');
  const params = site(SERVICES, { settings: { 'live-restore': true, bip: '172.29.0.1/24' }, metrics: true });
  const waiting = /bip is not in effect.*no container is running/s;
  expect(await apply(fleet, ...siteWith(params))).toMatch(waiting);
  expect(await outputOf(fleet, 'plan', ...siteWith(params))).toMatch(waiting);
  expect([await idOf('db'), await docker('inspect', '--format={{.State.Running}}', 'worker')]).toEqual([
    container,
    'true',
  ]);
});

longTest('removing the role stops only the project that it started, and keeps every volume', async () => {
  const params = site();
  const second = { compose: file({ db: { ...IDLE, volumes: ['data:/data'] } }) };
  const output = await apply(fleet, ...siteWith({ ...params, projects: { ...params.projects, second } }), '--diff');
  expect(output).toMatch(/create db \(from \S+@sha256:/);
  await apply(fleet, ANY_ROLE_SITE, ...withRole('none'));
  expect(await docker('volume', 'ls', '-q')).toBe('second_data\nshop_data');
  expect(await docker('ps', '--all', '--format={{.Names}}')).not.toContain('second');
  expect([await read('db', '/data/table'), await read('db', '/files/one')]).toEqual(['orders', 'photo']);
  expect(await host().readFile('/etc/docker/daemon.json')).toContain('/var/lib/docker/moved');
});

longTest('a host without Docker gets the engine with its defaults', async () => {
  await runScript(
    host(),
    `docker ps -q | xargs docker rm -f; systemctl stop docker.socket docker
    DEBIAN_FRONTEND=noninteractive apt-get purge -y -q docker.io docker-cli docker-compose; rm /etc/docker/daemon.json`,
  );
  await apply(fleet, ...siteWith(site()));
  expect(await docker('info', '--format={{.LiveRestoreEnabled}} {{.LoggingDriver}}')).toBe('true local');
  expect(await read('web', '/version')).toBe('two');
  expect(await apply(fleet, ...siteWith(site()))).not.toMatch(CHANGED);
});
