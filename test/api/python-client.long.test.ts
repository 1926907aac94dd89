import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Environments } from '../access/environments.ts';
import { installFromPypi, outputOf } from './tools.ts';

let fleet: Environments;
let programs: string;

beforeAll(async () => {
  programs = installFromPypi('openapi-python-client', '0.29.1');
  fleet = await Environments.open();
  const parameters = { version: '1', schema: '7' };
  await fleet.apply(await fleet.upload('versions', parameters), undefined, { parameters });
  const { folder } = fleet.controller;
  writeFileSync(join(folder, 'openapi.json'), (await fleet.controller.ask('GET', '/openapi.json')).text);
  // The generator only warns about the parts of a document that it omits.
  const options = [
    '--path=openapi.json',
    '--meta=none',
    '--fail-on-warning',
    `--config=${import.meta.dirname}/client.yml`,
  ];
  await outputOf([join(programs, 'openapi-python-client'), 'generate', ...options], { cwd: folder });
}, 900_000);
afterAll(() => fleet?.close());

function deploy(token: string): Promise<string> {
  const { url, data, folder } = fleet.controller;
  const args = [url, join(data, 'ca/ca.crt'), 'cpu.count > 0', 'versions', 'version=2'];
  const env = { PYTHONPATH: folder, ROLECALL_TOKEN: token };
  return outputOf([join(programs, 'python'), join(import.meta.dirname, 'deploy.py'), ...args], { env });
}

test('a generated client queries hosts, deploys a parameter and waits for the result', async () => {
  await fleet.takeMessages();
  expect(await deploy(await fleet.token('deployer', { access: 'operate' }))).toBe(
    'prod-1 10.0.0.2\nstaging-1 10.0.0.1\nprod-spare unknown\nplan changed\napply changed\n',
  );
  expect((await fleet.call('site.history', { site: 'versions', limit: 1 })).versions).toMatchObject([
    { state: 'deployed', operator: 'deployer', parameters: { version: '2', schema: '7' } },
  ]);
  expect((await fleet.takeMessages())['prod-1']).toContainEqual(
    expect.objectContaining({ type: 'catalog', content: expect.stringContaining('"content":"2"') }),
  );
});

test('a generated client decodes errors', async () => {
  await expect(deploy('wrong')).rejects.toThrow('no_operator: ');
  await expect(deploy(await fleet.token('viewer', { access: 'view' }))).rejects.toThrow('not_allowed: ');
});
