import { decide } from './engine.ts';
import { params } from './params.ts';
import { expectedSettings, unverified } from './read-back.ts';

const engineWith = (settings: object, ...lines: readonly string[]) =>
  decide(params.parse({ settings }), [{ name: 'h' }] as never, { h: { is: 'value', value: lines } }).engines.h;
const MOVED = ['engine docker-ce', 'settings {"data-root": "/srv/docker", "log-opts": {"b": "2", "a": "1"}}'];

test('only an engine that the role installs gets its defaults', () => {
  expect(engineWith({})?.settings).toEqual({ 'live-restore': true, 'log-driver': 'local' });
  expect(engineWith({}, 'engine docker.io', 'defaults')?.settings).toHaveProperty('live-restore');
  expect(engineWith({}, 'engine docker.io')?.settings).toEqual({});
});

test('a take-over restarts the engine only for a new value that a reload does not apply', () => {
  expect(engineWith({ 'log-opts': { a: '1', b: '2' }, debug: true }, ...MOVED)?.restarts).toBe(false);
  expect(engineWith({ 'log-opts': { a: '2' } }, ...MOVED)?.restarts).toBe(true);
});

test('the data directory stays when the site omits it', () => {
  expect(engineWith({}, ...MOVED)?.settings).toEqual({ 'data-root': '/srv/docker' });
  expect(engineWith({ 'data-root': '/srv/d' }, 'engine docker.io', 'data-option /srv/d')?.settings).toEqual({});
});

const applied = (settings: object, recorded = settings) => [
  'engine docker.io',
  `settings ${JSON.stringify({ ...settings, debug: true })}`,
  `restart-file ${JSON.stringify(recorded)}`,
];

test("an omitted setting is removed, but the host's own and the image store stay", () => {
  const features = { cdi: true, 'containerd-snapshotter': true };
  const engine = engineWith({}, ...applied({ mtu: 1400, features }), 'keys features mtu');
  expect(engine).toMatchObject({ removedKeys: ['mtu'], restarts: true });
  expect(engine?.settings).toEqual({ features: { 'containerd-snapshotter': true } });
  expect(engineWith({}, ...applied({ mtu: 1400 }))?.removedKeys).toEqual(['mtu']);
});

test('another order of the keys restarts nothing', () => {
  const settings = { mtu: 1400, 'data-root': '/srv/docker' };
  expect(engineWith(settings, ...applied(settings))).toMatchObject({
    restartFile: `${JSON.stringify(settings)}\n`,
    restarts: false,
    warnings: [],
  });
});

test('a credential, which the host does not report, is not warned of as a change', () => {
  const onHost = applied({ proxies: { 'http-proxy': 'http://proxy' } });
  expect(engineWith({ proxies: { 'http-proxy': 'http://ann:1234@proxy' } }, ...onHost)?.warnings).toEqual([]);
});

test('correcting an edit by hand restarts the engine', () => {
  expect(engineWith({ mtu: 1400 }, ...applied({ mtu: 1300 }, { mtu: 1400 }))?.wasEdited).toBe(true);
});

test('a restart without live-restore is announced, also if the same apply removes it', () => {
  const live = ['engine docker.io', 'settings {"live-restore": true}'];
  expect(engineWith({ experimental: true }, ...live)?.warnings).toEqual([]);
  expect(engineWith({ experimental: true }, ...live, 'keys live-restore')?.warnings).toEqual([
    expect.stringContaining('stops every container'),
  ]);
});

test("settings are read back in the engine's spelling", () => {
  const settings = {
    'registry-mirrors': ['https://b.test/', 'https://a.test'],
    'insecure-registries': ['http://a.test:5000', '10.31.2.3/12', '127.0.0.0/8'],
    labels: [],
    mtu: 0,
    icc: false,
  };
  expect(expectedSettings(settings)).toEqual({
    'registry-mirrors': 'https://a.test, https://b.test',
    'insecure-registries': '10.16.0.0/12, a.test:5000',
    labels: '',
    icc: 'false',
  });
});

test.each([
  { 'data-root': '/var/lib/docker' },
  { 'userns-remap': 'default' },
  { features: { 'containerd-snapshotter': true } },
])('refuses %j for an existing engine', (settings) =>
  expect(() => engineWith(settings, ...MOVED)).toThrow('would hide its containers and volumes'),
);

test('lists the settings that cannot be read back', () => {
  expect(unverified({ debug: true, dns: ['10.0.0.53'] })).toEqual({ unverifiedSettings: ['dns'] });
  expect(unverified({ debug: true })).toEqual({});
});
