import { resource } from '../../testing/memory.ts';
import { SharedHost } from '../../testing/shared-host.ts';

let host: SharedHost;
beforeEach(async () => {
  host = await SharedHost.start();
});
afterEach(() => host.site.end());

const conf = (value: string) => resource('setting', 'conf', { value });
const part = (value: string) => resource('part', 'conf', { value });
const web = (...restartOn: string[]) => resource('service', 'web', { restartOn });

/** Returns the writes and restarts since the last call. */
const effects = () => host.site.memory.log.splice(0).filter((line) => /^(set|remove|restore|restart) /.test(line));

async function begin(shared: ReturnType<typeof conf>, watcher = web(`${shared.kind}:conf`)) {
  await host.apply('web', [shared, watcher]);
  await host.apply('other', [shared]);
  effects();
}

test.each([
  ['already watches it', web('setting:conf')],
  ['only now starts to watch it', web()],
])('a role that %s restarts its service after another role has written the shared resource', async (_, before) => {
  await begin(conf('a'), before);
  const watching = [conf('b'), web('setting:conf')];
  expect((await host.plan('other', [conf('b')], { beside: { web: watching } })).lines).toEqual(['update conf']);
  await host.apply('other', [conf('b')], { beside: { web: watching } });
  expect(effects()).toEqual(['set conf']);
  await host.apply('web', watching);
  expect(effects()).toEqual(['restart web']);
});

test('a role that is not in the run has the restart in its next plan', async () => {
  await begin(conf('a'));
  await host.apply('other', [conf('b')]);
  expect((await host.plan('web', [conf('b'), web('setting:conf')])).lines).toEqual(['update web']);
});

test('the last role to drop a resource restarts the service of a role that dropped it earlier', async () => {
  await begin(conf('a'));
  const beside = { web: [web()] };
  expect((await host.plan('other', [], { beside })).lines).toEqual(['remove conf', 'update web']);
  await host.apply('web', [web()], { beside: { other: [] } });
  await host.apply('other', [], { beside, details: { applied: host.put('web', [conf('a'), web('setting:conf')]) } });
  expect(effects()).toEqual(['remove conf', 'restart web']);
});

test('a service that is dropped too is not restarted', async () => {
  await begin(conf('a'));
  expect((await host.plan('other', [], { beside: { web: [] } })).lines).toEqual(['remove conf']);
});

test("a rollback restarts another role's service", async () => {
  await begin(part('a'));
  const { run } = await host.apply('other', [part('b')]);
  effects();
  await host.apply('other', [], { undo: run });
  expect(effects()).toEqual(['restore conf', 'restart web']);
});

describe('a change to one part of a shared resource', () => {
  test("restarts another role's service once, as planned", async () => {
    await begin(part('a'));
    expect((await host.plan('other', [part('b')])).lines).toEqual(['update conf', 'update web']);
    await host.apply('other', [part('b')]);
    await host.apply('other', [part('b')]);
    expect(effects()).toEqual(['set conf', 'restart web']);
  });

  test("runs another role's command once", async () => {
    await begin(part('a'), resource('command', 'index', { argv: ['true'], timeoutMs: 60_000, runOn: ['part:conf'] }));
    const expected = { lines: ['update conf', 'run index'] };
    expect(await host.plan('other', [part('b')])).toMatchObject(expected);
    expect(await host.apply('other', [part('b')])).toMatchObject({ ...expected, fault: undefined });
    expect((await host.apply('other', [part('b')])).lines).toEqual([]);
  });

  test('leaves the restart to a role that is about to change its services', async () => {
    await begin(part('a'));
    const watching = [part('b'), web('part:conf')];
    await host.apply('other', [part('b')], { beside: { web: watching }, details: { due: true } });
    expect(effects()).toEqual(['set conf']);
    await host.apply('web', watching);
    expect(effects()).toEqual(['restart web']);
  });

  test('warns about a watcher that only its own role can run', async () => {
    await begin(part('a'), { ...web('part:conf'), guardWrites: true });
    expect(await host.plan('other', [part('b')])).toMatchObject({
      lines: ['update conf'],
      warnings: [{ key: 'web', sentence: expect.stringContaining('only web@db-1 can run it') }],
    });
  });
});

test("a restart that another role's own change left pending is not performed", async () => {
  await begin(part('a'));
  await host.site.memory.expect('web', 'restart', 'part:conf');
  await host.apply('other', [part('a')]);
  expect(effects()).toEqual([]);
});
