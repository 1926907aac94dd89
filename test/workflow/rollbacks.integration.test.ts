import type { RunId, Sha256 } from '@rolecall/protocol';
import { Environments, STAGING } from '../access/environments.ts';

/** The tests build on each other. */
let fleet: Environments;
let first: Sha256;
let second: Sha256;

const rollBack = (run: RunId, bundle: Sha256) => fleet.apply(bundle, undefined, { intent: { is: 'undo', run } });

async function runbookBundle(): Promise<Sha256 | undefined> {
  const { run } = await fleet.call('runbooks.plan', { name: 'echo', parameters: {} });
  await fleet.succeeded(run);
  return (await fleet.events(run)).find((event) => event.event === 'created')?.bundle;
}

beforeAll(async () => {
  fleet = await Environments.open();
  [first, second] = [await fleet.upload('versions'), await fleet.upload('versions', { version: '2' })];
});
afterAll(() => fleet?.close());

test('a runbook is withdrawn if the apply that published it is rolled back', async () => {
  await rollBack(await fleet.apply(first), first);
  await expect(runbookBundle()).rejects.toThrow('echo is not applied');
  expect(await fleet.call('runbooks.list', {})).toEqual([]);
});

test('two applies of the same bundle count as one deployed version', async () => {
  const run = await fleet.apply(first);
  await fleet.apply(first, undefined, { limit: 'prod-1' });
  const { versions } = await fleet.call('site.versions', { site: 'versions' });
  expect(versions.map(({ origin }) => origin?.run)).toEqual([run, run]);
});

test.each(['a rollback', 'a second rollback'])('%s restores the earlier runbook', async () => {
  const run = await fleet.apply(second);
  expect(await runbookBundle()).toBe(second);
  await rollBack(run, second);
  expect(await runbookBundle()).toBe(first);
});

test('the overview counts the sites that it omits for a limited operator', async () => {
  const token = await fleet.token('ann', { access: 'view', where: STAGING });
  expect(await fleet.call('overview', {}, token)).toMatchObject({ sites: 0, hiddenSites: 1 });
});
