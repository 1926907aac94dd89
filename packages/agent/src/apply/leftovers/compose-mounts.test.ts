import { FakeHost } from '@rolecall/resources/fake-host';
import { resource } from '../../testing/memory.ts';
import { fakeRealpath, pathResource } from '../../testing/shared-host.ts';
import { withoutUsedPaths } from './used-paths.ts';

const container = { name: 'shop-db-1', labels: {}, mounts: [{ Source: '/srv/db/pg', Destination: '/data' }] };

/** Returns whether dropping /srv/db deletes it, next to a Compose project with this file. */
async function drop(content: string, isDockerUp = true): Promise<string> {
  const host = Object.assign(new FakeHost({ files: { '/usr/bin/docker': '', '/proc/1/mountinfo': '' } }), {
    async query(argv: readonly string[]) {
      const resolved = await fakeRealpath(argv);
      if (argv[0] !== 'docker') return resolved;
      if (!isDockerUp) return { ...resolved, exitCode: 1, stderr: 'Cannot connect to the Docker daemon' };
      return { ...resolved, stdout: argv[1] === 'ps' ? 'abc\n' : JSON.stringify(container) };
    },
  });
  const provider = { write: async () => 'deleted' };
  const leftover = { resource: pathResource('directory', '/srv/db'), instead: { do: 'remove' }, provider, host };
  const declared = [resource('compose', 'shop', { content, directory: '/opt/shop' })];
  const around = { instance: 'shop@h', declared, neighbours: [], knowsRun: true };
  const [checked] = await withoutUsedPaths([leftover as never], around as never);
  return (await checked?.provider.write(host, [])) as string;
}

const FROM_ENV = 'services: { db: { volumes: ["$DATA/pg:/data"] } }';

test.each([
  FROM_ENV,
  'services: { db: { volumes: ["~/../srv/db/pg:/data"] } }',
  'services: { db: { volumes: [{ type: bind, source: srv/../../../srv/db/pg, target: /data }] } }',
  'services: { db: { extends: { file: base.yaml, service: db } } }',
  'include: [db.yaml]',
])('spares the volume of %s', async (content) => {
  await expect(drop(content)).rejects.toThrow('shop@h declares compose shop, which uses /srv/db/pg');
});

test('needs Docker only if the file does not name all of its mounts', async () => {
  await expect(drop(FROM_ENV, false)).rejects.toThrow('Cannot connect to the Docker daemon');
  expect(await drop('services: { db: { volumes: ["./pg:/data"] } }', false)).toBe('deleted');
});
