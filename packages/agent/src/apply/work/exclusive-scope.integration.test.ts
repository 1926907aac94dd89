import type { AssignmentId, CatalogResource, InstanceId, JsonObject, RunId, Sha256 } from '@rolecall/protocol';
import { FakeHost } from '@rolecall/resources/fake-host';
import { providers } from '@rolecall/resources/providers';
import type { AgentOptions } from '../../agent.ts';
import { unbound } from '../../testing/package-runs.ts';
import { fakeRealpath } from '../../testing/shared-host.ts';
import { TestSite } from '../../testing/site.ts';

let site: TestSite;
let host: FakeHost;
let runs = 0;

beforeEach(async () => {
  host = new FakeHost({
    files: {
      '/etc': { type: 'directory' },
      '/etc/d': { type: 'directory' },
      '/etc/d/README': 'packaged',
      '/etc/d/adopted': 'declared',
      '/etc/d/vendor': 'accepted',
      '/etc/d/extra': { content: 'by hand', mode: '0440' },
    },
    commands: [
      { argv: ['dpkg-query', '-S', '*/etc/d/*'], stdout: ['sudo: /etc/d/README'] },
      ...[['extra'], ['adopted', 'extra']].map((names) => ({
        argv: ['ls', '-ldbU', '--', ...names.map((name) => `/etc/d/${name}`)],
      })),
    ],
  });
  site = await TestSite.start();
  const hostFor: AgentOptions['hostFor'] = (work) => ({
    ...site.hostFor(work),
    stat: (path) => host.stat(path),
    list: (path) => host.list(path),
    query: (argv) => (argv[0] === 'realpath' ? fakeRealpath(argv) : host.query(argv)),
    readFile: (path, only) => host.readFile(path, only),
    writeFile: (path, file) => host.writeFile(path, file),
    makeDirectory: (path, options) => host.makeDirectory(path, options),
    removeEntry: (path) => host.removeEntry(path),
  });
  site.startAgent({ providers, hostFor });
  await site.linked();
});
afterEach(() => site.end());

const declare = (kind: string, key: string, params: JsonObject) => unbound(kind, key, params, providers.file).resource;
const file = (path: string) => declare('file', path, { path, content: 'declared', encoding: 'utf8' });
const names = async () => (await host.list('/etc/d')).toSorted();

async function apply(
  use: string,
  resources: readonly CatalogResource[],
  { undo = null as RunId | null, catalogs = [] as Sha256[], outcome = 'changed' } = {},
): Promise<RunId> {
  const [run, instance] = [`r-000${++runs}` as RunId, `${use}@db-1` as InstanceId];
  const assignment = `${run}/${instance}/converge/1` as AssignmentId;
  const exclusive = { catalogs, removable: ['/etc/d/extra'] };
  site.controller.send(
    site.applyMessage([], { assignment, exclusive, catalog: site.put(resources, { instance, undo }) }),
  );
  expect(await site.controller.until(() => site.controller.finished(assignment))).toMatchObject({ outcome });
  return run;
}

test('keeps what any role declares or accepts, and a rollback restores the rest', async () => {
  // An apply without changes is recorded only by the controller.
  site.controller.applied.push(site.put([file('/etc/d/adopted')]));
  const finding = 'file /etc/d/vend*';
  await apply('other', [file('/etc/d/other'), declare('unmanaged', finding, { finding, reason: 'x' })]);
  const run = await apply('tidy', [file('/etc/d/own'), declare('exclusive', '/etc/d', { path: '/etc/d', except: [] })]);
  expect(await names()).toEqual(['README', 'adopted', 'other', 'own', 'vendor']);
  await apply('tidy', [], { undo: run });
  expect(await names()).toEqual(['README', 'adopted', 'extra', 'other', 'vendor']);
  expect(await host.stat('/etc/d/extra')).toMatchObject({ mode: 0o440 });
  expect(Buffer.from(await host.readFile('/etc/d/extra')).toString()).toBe('by hand');
});

test('removes nothing if a file was not in the plan, unless another role of the run declares it', async () => {
  const tidy = [declare('exclusive', '/etc/d', { path: '/etc/d', except: ['vendor'] })];
  await apply('tidy', tidy, { outcome: 'failed' });
  expect(await names()).toEqual(['README', 'adopted', 'extra', 'vendor']);
  await apply('tidy', tidy, { catalogs: [site.put([file('/etc/d/adopted')])] });
  expect(await names()).toEqual(['README', 'adopted', 'vendor']);
});

test('a rollback does not overwrite a file that has been created again', async () => {
  const run = await apply('tidy', [declare('exclusive', '/etc/d', { path: '/etc/d', except: ['vendor', 'adopted'] })]);
  await apply('other', [file('/etc/d/extra')]);
  await apply('tidy', [], { undo: run, outcome: 'failed' });
  expect(Buffer.from(await host.readFile('/etc/d/extra')).toString()).toBe('declared');
});

test('keeps a file that is written after its snapshot', async () => {
  const read = host.readFile.bind(host);
  host.readFile = async (path, only) => {
    const content = await read(path, only);
    if (path === '/etc/d/extra')
      await host.writeFile(path, { content: Buffer.from('newer'), owner: 'root', group: 'root', mode: 0o440 });
    return content;
  };
  await apply('tidy', [declare('exclusive', '/etc/d', { path: '/etc/d', except: ['vendor', 'adopted'] })], {
    outcome: 'failed',
  });
  expect(Buffer.from(await read('/etc/d/extra')).toString()).toBe('newer');
});
