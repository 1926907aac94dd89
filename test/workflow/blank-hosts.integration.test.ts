import type { Sha256 } from '@rolecall/protocol';
import { Environments } from '../access/environments.ts';

let fleet: Environments;
let bundle: Sha256;

beforeAll(async () => {
  fleet = await Environments.open();
  bundle = await fleet.upload('inspecting');
});
afterAll(() => fleet?.close());

test('validate accepts roles that a plan would have to inspect', async () => {
  expect((await fleet.call('site.validate', { bundle })).findings).toEqual([]);
});

test('an export has the packages of those roles', async () => {
  const { packages, unseen, external } = await fleet.call('site.contents', { bundle, like: 'prod-1' });
  expect(external).toEqual([expect.stringMatching(/^the repository of git \/opt\/app/)]);
  // The mesh waits for its keys, and the export reports that.
  expect(unseen.map(({ instance }) => instance).sort()).toEqual(['wireguard@prod-1', 'wireguard@staging-1']);
  expect(packages.map(({ name }) => name)).toEqual(
    expect.arrayContaining(['wireguard-tools', 'postgresql-15', 'mariadb-server', 'docker.io', 'libpq5', 'nginx']),
  );
});

const contentsOfExample = async (name: string) =>
  fleet.call('site.contents', { bundle: await fleet.upload(`../../../examples/${name}/site`), like: 'prod-1' });

test('the three-tier example can be exported before its hosts exist', async () => {
  expect((await contentsOfExample('three-tier')).packages).toContainEqual({ name: 'nginx', version: null });
});

test('the Kubernetes example is evaluated as far as its missing lock', async () => {
  await expect(contentsOfExample('kubernetes')).rejects.toThrow('linux-amd64.tar.gz is not in rolecall.lock');
});

test('a plan assumes nothing about a host that could not be inspected', async () => {
  fleet.hosts['prod-1'].agent.behaviour.answer = () => ({ is: 'absent', reason: 'no bash' });
  await expect(fleet.apply(bundle, undefined, { tags: ['postgresql'] })).rejects.toThrow('cannot inspect PostgreSQL');
});
