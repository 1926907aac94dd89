import { parseDiagnostic } from '@rolecall/protocol/diagnostic';
import { describeWarning } from '@rolecall/protocol/run-diagnostics';
import { FakeHost } from '../fake-host.ts';
import { composeProvider } from './provider.ts';
import { compose } from './resource.ts';

const content = JSON.stringify({ services: { db: { image: 'db', pull_policy: 'never' } } });
const params = compose.params.parse({ name: 'shop', directory: '/opt/shop', content });
const VOLUME = 'a'.repeat(64);

/** Returns the diagnostics of a plan that creates or removes the project. `answers` maps an argument to the output. */
async function planFor(going: boolean, answers: Readonly<Record<string, string>>): Promise<readonly string[]> {
  const host = new FakeHost({ files: { '/usr/bin/docker': '' }, commands: [{ argv: ['docker', '…'] }] });
  const query = host.query.bind(host);
  host.query = async (argv, as) => {
    const stdout = Object.entries(answers).find(([argument]) => argv.includes(argument))?.[1];
    if (stdout === undefined) throw new Error('Docker is not running');
    return { ...(await query(argv, as)), stdout };
  };
  const texts = (await composeProvider.affects?.(host, { params, state: undefined, going })) ?? [];
  return texts
    .map((text) => describeWarning(parseDiagnostic(text), { subject: 'compose shop' }))
    .map(({ severity, message }) => `${severity}: ${message}`);
}

test('creating a container is a note', async () => {
  const answers = { '--format=json': content, '--hash=*': 'db h', image: 'i', ps: '' };
  expect(await planFor(false, answers)).toEqual([expect.stringMatching(/^note: create db/)]);
});

test('removing a container is a note, but leaving its data behind is a warning', async () => {
  const mounts = [{ Name: VOLUME, Source: '/var/lib/docker/a', Destination: '/data' }];
  expect(await planFor(true, { ps: 'c1', inspect: JSON.stringify({ name: 'shop-db-1', labels: {}, mounts }) })).toEqual(
    [
      'note: remove shop-db-1',
      `warning: shop-db-1 has /data in the volume ${VOLUME}, which no new container will mount`,
    ],
  );
});

test.each([false, true])('warns if the containers cannot be listed (removal: %s)', async (going) => {
  expect(await planFor(going, {})).toEqual(['warning: the containers are unknown: Docker is not running']);
});

test('a host without Docker has nothing to warn about', async () => {
  expect(await composeProvider.affects?.(new FakeHost({}), { params, state: undefined, going: false })).toEqual([]);
});
