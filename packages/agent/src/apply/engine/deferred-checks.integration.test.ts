import { setTimeout as sleep } from 'node:timers/promises';
import type { CatalogResource } from '@rolecall/protocol';
import type { AnyProvider } from '@rolecall/resources';
import { ResourceError } from '@rolecall/resources/error';
import { resource } from '../../testing/memory.ts';
import { assignmentNamed, TestSite } from '../../testing/site.ts';

const daemon = (name: string) => resource('daemon', name, { value: 'on' });
const setting = (name: string) => resource('setting', name, { value: 'on' });

let site: TestSite;
/** Every watch lasts until this resolves. */
let watchEnd: () => Promise<unknown>;

async function watch(name: string): Promise<void> {
  await watchEnd();
  site.memory.log.push(`watched ${name}`);
  if (name === 'bad') throw new ResourceError('service_failed', 'bad has crashed');
}

function startAgent(): void {
  const overlapping: AnyProvider = { ...site.memory.setting, canOverlap: () => true };
  const watched: AnyProvider = {
    ...overlapping,
    async write(host, changes) {
      await overlapping.write(host, changes);
      for (const { params } of changes) {
        if (host.deferCheck === undefined) await watch(params.name);
        else host.deferCheck(params, watch(params.name));
      }
    },
    checkInterrupted: (_, { name }) => watch(name),
  };
  site.startAgent({ providers: { ...site.memory.providers, setting: overlapping, daemon: watched } });
}

async function written(name: string): Promise<void> {
  while (!site.memory.settings.has(name)) await sleep(5);
}

async function apply(resources: readonly CatalogResource[], attempt = 1) {
  const assignment = assignmentNamed(attempt);
  const reports = () => site.controller.messages('report').map(({ body }) => body);
  const finished = () => reports().find((body) => body.report === 'finished' && body.assignment === assignment);
  site.controller.send(site.applyMessage(resources, { assignment }));
  await site.controller.until(() => finished() !== undefined);
  const results = reports().flatMap((body) => (body.report === 'resource' ? `${body.outcome} ${body.change.key}` : []));
  return { ...finished(), results };
}

beforeEach(async () => {
  site = await TestSite.start();
  watchEnd = () => sleep(50);
  startAgent();
  await site.linked();
});
afterEach(() => site.end());

test('new services are watched together, and a command waits for them', async () => {
  watchEnd = () => written('c').then(() => sleep(50));
  const { results } = await apply([daemon('a'), setting('b'), daemon('c'), resource('command', 'true')]);
  expect(results).toEqual(['changed a', 'changed b', 'changed c', 'changed true']);
  expect(site.memory.log.map((line) => line.split(' ')[0])).toEqual(['set', 'set', 'set', 'watched', 'watched', 'run']);
});

test('a crash fails its own service, and leaves what existed before unchanged', async () => {
  site.memory.settings.set('existing', 'off');
  watchEnd = () => written('b').then(() => sleep(50));
  expect(await apply([daemon('bad'), setting('b'), setting('existing')])).toMatchObject({
    outcome: 'failed',
    fault: { code: 'service_failed' },
    counts: { ok: 0, changed: 1, failed: 1, skipped: 1 },
    results: ['failed bad', 'changed b'],
  });
});

test('the result waits for the last service', async () => {
  expect(await apply([daemon('bad')])).toMatchObject({ outcome: 'failed' });
});

test('nothing overlaps in an instance that was applied before', async () => {
  await apply([setting('a')]);
  await apply([setting('a'), daemon('bad'), setting('b')], 2);
  expect(site.memory.log).toEqual(['set a', 'set bad', 'watched bad']);
});

test('the next agent repeats an interrupted watch', async () => {
  const firstWatch = Promise.withResolvers<void>();
  watchEnd = () => firstWatch.promise;
  const applied = apply([daemon('bad'), setting('b')]);
  await written('b');
  await site.agent?.stop();
  watchEnd = async () => {};
  startAgent();
  expect(await applied).toMatchObject({ outcome: 'failed', results: ['failed bad'] });
  // Lets the first agent close its files.
  firstWatch.resolve();
});
