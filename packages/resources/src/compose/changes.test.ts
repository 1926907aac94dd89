import { FakeHost } from '../fake-host.ts';
import { changesOf, describe as describeChange } from './changes.ts';
import type { Container, Model, Project } from './model.ts';
import { detachedVolumes, lostMounts, replacedFiles } from './warnings.ts';

const RUNNING: Container = {
  ...{ id: 'c1', name: 'shop-db-1', service: 'db', hash: 'h', directory: '/opt/shop', imageId: 'i' },
  ...{ status: 'running', exitCode: 0, health: '', restarts: 0, mounts: [], files: [] },
};
const STOPPED = { ...RUNNING, status: 'exited' };

function projectOf(model: Model, container: Container, previous: object = {}): Project {
  const desired = { model, directory: '/opt/shop', hashes: { db: 'h' }, images: { db: { id: 'i' } } };
  return {
    name: 'shop',
    networks: [],
    volumes: [],
    desired,
    containers: [container],
    previous: { ...desired, id: 'r', labels: {}, outdated: [], ...previous },
  };
}
const withDb = (db: object = {}, rest: object = {}): Model => ({ services: { db: { image: 'db', ...db } }, ...rest });
const plan = (...args: Parameters<typeof projectOf>) => changesOf(projectOf(...args)).map(describeChange);

test('a running container that matches needs nothing', () => {
  expect(plan(withDb(), RUNNING)).toEqual([]);
});

test.each([undefined, 'on-failure', 'always'])('a server that exited with 0 is started (restart: %s)', (restart) => {
  expect(plan(withDb({ restart }), STOPPED)).toEqual(['start db (exited with 0)']);
});

test('a service that is meant to end is not run again', () => {
  expect(plan(withDb({ restart: 'no' }), STOPPED)).toEqual([]);
  const web = { image: 'db', scale: 0, depends_on: { db: { condition: 'service_completed_successfully' } } };
  expect(plan({ services: { ...withDb().services, web } }, STOPPED)).toEqual([]);
});

test("a changed config recreates the container, although Compose's checksum is the same", () => {
  const withConfig = (content: string) => withDb({ configs: [{ source: 'c' }] }, { configs: { c: { content } } });
  expect(plan(withConfig('new'), RUNNING, { model: withConfig('old') })).toEqual(['recreate db (changed configs)']);
  expect(plan(withConfig('new'), RUNNING, { outdated: ['c1'] })).toEqual([
    'recreate db (an earlier apply failed first)',
  ]);
});

test('a container that never started is recreated, because it may lack its secrets', () => {
  expect(plan(withDb(), { ...RUNNING, status: 'created' })).toEqual(['recreate db (it never started)']);
});

test.each([
  [true, ['restart db (it depends on cache)']],
  [false, []],
])('a dependent follows a new container only if it asks to (restart: %s)', (restart, expected) => {
  const services = { cache: { image: 'db' }, ...withDb({ depends_on: { cache: { restart } } }).services };
  expect(plan({ services }, RUNNING)).toEqual(['create cache (from db)', ...expected]);
});

test('a completed task runs again for a new container that waits for it', () => {
  const web = { image: 'db', depends_on: { db: { condition: 'service_completed_successfully' } } };
  expect(plan({ services: { ...withDb().services, web } }, STOPPED)).toContain('start db (web depends on it)');
});

test('warns about a directory that is no longer mounted, but not about the file of a secret', () => {
  const mounts = [
    { source: '/opt/shop/data', target: '/data' },
    { source: '/opt/shop/password', target: '/run/secrets/password' },
  ];
  const project = projectOf(withDb({ secrets: [{ source: 'password' }] }), { ...RUNNING, hash: 'old', mounts });
  expect(lostMounts(project, changesOf(project))).toEqual([
    'shop-db-1 will no longer have the data of /opt/shop/data in /data [code: volume_detached]',
  ]);
});

test('names the anonymous volumes that a removal detaches', () => {
  const mounts = ['a'.repeat(64), 'shop_data'].map((source) => ({ source, target: '/data' }));
  expect(detachedVolumes([{ ...RUNNING, mounts }])).toEqual([expect.stringContaining('a'.repeat(64))]);
});

test('warns that a renamed service leaves its anonymous volume behind', () => {
  const mounts = [{ source: 'a'.repeat(64), target: '/data' }];
  const project = projectOf({ services: { pg: { image: 'db' } } }, { ...RUNNING, mounts }, { model: withDb() });
  expect(lostMounts(project, changesOf(project))).toEqual([
    expect.stringContaining('which no new container will mount'),
  ]);
});

test('warns about a mounted file that was replaced on the host', async () => {
  const mounts = ['/a', '/b'].map((target) => ({ source: `/opt${target}`, target }));
  const host = new FakeHost({
    files: { '/proc/7/mountinfo': '2 1 8:1 /opt/a//deleted /a rw\n3 1 8:1 /opt/b /b rw\n' },
  });
  expect(await replacedFiles(host, projectOf(withDb(), { ...RUNNING, pid: 7, mounts }), [])).toEqual([
    expect.stringContaining('old content of /a [hint: run: docker restart shop-db-1]'),
  ]);
});
