import { FakeHost } from '../../fake-host.ts';
import { read } from '../../package/read.ts';
import type { PackageParams } from '../../package/resource.ts';
import { dnfManager } from './manager.ts';
import { LIST_RPMS } from './rpm-database.ts';

/** Reads a package on a host where only postfix is installed. It provides MTA. */
async function readPackage(name: string, dnfReply: object) {
  const whatProvides = ['rpm', '--query', '--queryformat', '%{NAME}\\n', '--whatprovides'];
  const commands = [
    { argv: [...LIST_RPMS], stdout: 'postfix noarch 0:3-1 1\n' },
    { argv: [...whatProvides, 'MTA'], stdout: 'postfix\n' },
    { argv: [...whatProvides, 'nginx'], stdout: 'no package provides nginx\n', exitCode: 1 },
    { argv: ['/usr/libexec/platform-python', '…'], stdout: JSON.stringify({ names: [], offers: {}, ...dnfReply }) },
  ];
  const host = new FakeHost({ files: { '/usr/libexec/platform-python': '' }, commands });
  return (await read(dnfManager(host), [{ name } as PackageParams]))[0];
}

test.each(['postfix', 'MTA'])('reads whether an autoremove could delete %s', async (name) => {
  expect(await readPackage(name, {})).toMatchObject({ state: { status: 'installed', version: '3-1' } });
  expect(await readPackage(name, { names: ['postfix'] })).toMatchObject({
    state: { status: 'automatically installed' },
  });
});

test.each([
  ['nothing provides it', 'nginx', {}],
  ['a real package has the provided name', 'MTA', { offers: { MTA: { candidate: '1-1', versions: ['1-1'] } } }],
  ['there is no metadata to show that it is virtual', 'MTA', { failure: { code: 'no_metadata' } }],
])('a package is absent if %s', async (_, name, reply) => {
  expect(await readPackage(name, reply)).toEqual({ is: 'absent' });
});
