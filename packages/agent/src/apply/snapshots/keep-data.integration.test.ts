import { execFileSync } from 'node:child_process';
import { linkSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { AssignmentId, CatalogResource, InstanceId, JsonObject, RunId } from '@rolecall/protocol';
import type { AnyProvider } from '@rolecall/resources';
import { FakeHost } from '@rolecall/resources/fake-host';
import { providers } from '@rolecall/resources/providers';
import type { AgentOptions } from '../../agent.ts';
import { unbound } from '../../testing/package-runs.ts';
import { TestSite } from '../../testing/site.ts';

const instance = 'redis@db-1' as InstanceId;
let site: TestSite;
let host: FakeHost;
let runs = 0;

beforeEach(async () => {
  host = new FakeHost({ files: { '/etc': { type: 'directory' }, '/srv': { type: 'directory' } } });
  site = await TestSite.start();
  const hostFor: AgentOptions['hostFor'] = (work) => ({
    ...site.hostFor(work),
    stat: (path) => host.stat(path),
    list: (path) => host.list(path),
    readFile: (path, only) => host.readFile(path, only),
    writeFile: (path, file) => host.writeFile(path, file),
    makeDirectory: (path, options) => host.makeDirectory(path, options),
    removeEntry: (path) => host.removeEntry(path),
  });
  const lossy: AnyProvider = {
    ...providers.file,
    unsaved: async (_host, { params }) => (params.path === '/srv/a' ? 'its history' : undefined),
  };
  site.startAgent({ providers: { ...providers, file: lossy, user: site.memory.setting as AnyProvider }, hostFor });
  await site.linked();
});
afterEach(() => site.end());

const declare = (kind: string, key: string, params: JsonObject) => unbound(kind, key, params, providers.file).resource;
const file = (path: string, content: string) => declare('file', path, { path, content, encoding: 'utf8' });

const OLD = [file('/etc/app.conf', 'old')];
const NEW = [
  declare('user', 'app', { name: 'app', value: 'on' }),
  file('/etc/app.conf', 'new'),
  declare('directory', '/srv/app', { path: '/srv/app' }),
  file('/srv/app/own', ''),
];

async function apply(resources: readonly CatalogResource[], undo: RunId | null = null) {
  const run = `r-${String(++runs).padStart(4, '0')}` as RunId;
  const assignment = `${run}/${instance}/converge/1` as AssignmentId;
  const before = site.controller.reports.length;
  site.controller.send(site.applyMessage([], { assignment, catalog: site.put(resources, { undo }) }));
  const { outcome } = await site.controller.until(() => site.controller.finished(assignment));
  const changes = site.controller.reports
    .slice(before)
    .flatMap(({ body }) => (body.report === 'resource' ? body.change : []))
    .map(({ action, key, reason }) => `${action} ${key}${reason === undefined ? '' : ` (${reason.split(';')[0]})`}`);
  return { run, outcome, changes };
}

async function warningsOfRollback(undo: RunId): Promise<readonly string[]> {
  const id = `p${++runs}`;
  site.controller.send({
    type: 'plan',
    id,
    instance,
    catalog: site.put([], { undo }),
    sealed: [],
    simulate: false,
  });
  const { warnings = [] } = await site.controller.until(() =>
    site.controller.messages('planned').find((answer) => answer.id === id && answer.last),
  );
  return warnings.map(({ key, sentence }) => `${key}: ${sentence}`);
}

test('a rollback keeps a new directory that holds data, and its possible owners, and restores the rest', async () => {
  await apply(OLD);
  const { run } = await apply(NEW);
  await host.writeFile('/srv/app/rows', { content: Buffer.from('500'), owner: 'root', group: 'root', mode: 0o600 });
  expect(await warningsOfRollback(run)).toEqual(['/srv/app: it will be kept if it still contains rows']);
  expect(await apply([], run)).toMatchObject({
    outcome: 'changed',
    changes: [
      'restore /srv/app/own',
      'keep /srv/app (it is not empty)',
      'restore /etc/app.conf',
      'keep app (it may own files in /srv/app)',
    ],
  });
  expect([await host.list('/srv/app'), `${Buffer.from(await host.readFile('/etc/app.conf'))}`]).toEqual([
    ['rows'],
    'old',
  ]);
  expect(site.memory.settings.has('app')).toBe(true);
  expect([(await apply(OLD)).outcome, await host.list('/srv/app')]).toEqual(['ok', ['rows']]);
});

test('a rollback reports if a later apply will delete the directory that it keeps', async () => {
  await apply(OLD);
  const { run } = await apply([
    ...OLD,
    { ...declare('directory', '/srv/app', { path: '/srv/app' }), remove: 'always' },
  ]);
  await host.writeFile('/srv/app/rows', { content: Buffer.from('500'), owner: 'root', group: 'root', mode: 0o600 });
  expect((await apply([], run)).changes).toEqual(['keep /srv/app (it is not empty)']);
  expect(JSON.stringify(site.controller.reports)).toContain('an apply that does not declare it will delete it');
  expect(await host.list('/srv/app')).toEqual(['rows']);
});

test("a rollback removes a new directory that holds only the run's own files", async () => {
  await apply(OLD);
  const { run } = await apply(NEW);
  expect(await warningsOfRollback(run)).toEqual([]);
  expect((await apply([], run)).outcome).toBe('changed');
  expect([await host.stat('/srv/app'), site.memory.settings.has('app')]).toEqual([undefined, false]);
});

test('a rollback warns about the state that a snapshot did not save, even if nothing else differs', async () => {
  const { run } = await apply([declare('file', '/srv/a', { path: '/srv/a', content: '', encoding: 'utf8' })]);
  await host.removeEntry('/srv/a');
  expect(await warningsOfRollback(run)).toEqual([expect.stringContaining('the rollback cannot restore its history')]);
});

test('a rollback names the hard links and extended attributes that deleted files had', async () => {
  const directory = mkdtempSync('/var/tmp/extras-');
  const [plain, special, shared] = [`${directory}/plain`, `${directory}/special`, `${directory}/shared`];
  try {
    host = new FakeHost({ files: { [plain]: '', [special]: '', [shared]: '' } });
    for (const path of [plain, special, shared]) writeFileSync(path, '');
    linkSync(special, `${directory}/link`);
    execFileSync('python3', ['-c', 'import os, sys; os.setxattr(sys.argv[1], "user.tag", b"1")', special]);
    const setAcl = `import os, struct, sys
entries = [(1, 6, -1), (2, 6, 1000), (4, 4, -1), (16, 6, -1), (32, 0, -1)]  # As after setfacl -m u:1000:rw
os.setxattr(sys.argv[1], "system.posix_acl_access", struct.pack("<I", 2) + b"".join(struct.pack("<HHi", *e) for e in entries))`;
    execFileSync('python3', ['-c', setAcl, shared]);
    const { run } = await apply([plain, special, shared].map((path) => declare('absent', path, { path })));
    // The apply deleted only the fake host's files, so nothing is lost yet.
    expect(await warningsOfRollback(run)).toEqual([]);
    for (const path of [plain, special, shared]) rmSync(path);
    expect((await warningsOfRollback(run)).toSorted()).toEqual([
      `${shared}: the rollback cannot restore the ACL (so the group may gain access) of ${shared}`,
      `${special}: the rollback cannot restore the hard links of ${special}, the extended attribute user.tag of ${special}`,
    ]);
  } finally {
    rmSync(directory, { recursive: true });
  }
});
