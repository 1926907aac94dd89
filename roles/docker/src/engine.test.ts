import { decide } from './engine.ts';
import { params } from './params.ts';

const engineWith = (settings: object, ...lines: readonly string[]) =>
  decide(params.parse({ settings }), [{ name: 'h' }] as never, { h: { is: 'value', value: lines } }).engines.h;
const MOVED = ['engine docker-ce', 'settings {"data-root": "/srv/docker", "log-opts": {"b": "2", "a": "1"}}'];

test('only an engine that the role installs gets its defaults', () => {
  expect(engineWith({})?.settings).toEqual({ 'live-restore': true, 'log-driver': 'local' });
  expect(engineWith({}, 'engine docker.io', 'defaults')?.settings).toHaveProperty('live-restore');
  expect(engineWith({}, 'engine docker.io')?.settings).toEqual({});
});

test('a take-over restarts the engine only for a new value that a reload does not apply', () => {
  expect(engineWith({ 'log-opts': { a: '1', b: '2' }, debug: true }, ...MOVED)?.tracksRestarts).toBe(false);
  expect(engineWith({ 'log-opts': { a: '2' } }, ...MOVED)?.tracksRestarts).toBe(true);
});

test('the data directory stays when the site omits it', () => {
  expect(engineWith({}, ...MOVED)?.settings).toEqual({ 'data-root': '/srv/docker' });
  expect(engineWith({ 'data-root': '/srv/d' }, 'engine docker.io', 'data-option /srv/d')?.settings).toEqual({});
});

test.each([
  { 'data-root': '/var/lib/docker' },
  { 'userns-remap': 'default' },
  { features: { 'containerd-snapshotter': true } },
])('refuses %j for an existing engine', (settings) =>
  expect(() => engineWith(settings, ...MOVED)).toThrow('would hide its containers and volumes'),
);
