import { isDeepStrictEqual } from 'node:util';
import { Installation } from './installation.ts';
import { LiveClient } from './live-client.ts';
import { batchesOf, type Choice, choose, chooseAll } from './params.ts';
import { References } from './references.ts';
import { loadSubject, type Observation, SUBJECT_NAMES } from './subject.ts';

// See transitions/README.md.
const STEP_MS = 1_800_000;
const RUN_ID = /(?<=^run )\d{8}-\d{6}-[a-z0-9]{5}\b/gm;
const NO_CHANGES = /^Plan: nothing to change/m;
/** A rollback may keep a resource, such as a checkout. The next apply only stops managing it. */
const NO_WRITES = /^Plan: (nothing to change|\d+ kept \(no longer declared\), \d+ unchanged)/m;

const names = process.env.TRANSITION_ROLES?.split(',') ?? SUBJECT_NAMES;
const subjects = await Promise.all(names.map(async (name) => [name, await loadSubject(name)] as const));

const pick = (observation: Observation, keys: readonly string[]) =>
  Object.fromEntries(keys.map((key) => [key, observation[key]]));

/** A rollback deletes no directory with contents, so the Node of a first host program stays until the next apply. */
const UNUSED_NODE = /^Removes: directory \/usr\/local\/lib\/rolecall\/node on h1 \(\w+\)\nPlan: 1 to remove, /m;

describe.each(subjects)('%s', (name, subject) => {
  const { transitions, refusals = {} } = subject;
  const references = new References(name, subject);

  async function expectLikeFresh(installation: Installation, client: LiveClient, choice: Choice, summary = NO_CHANGES) {
    await client.expectNothingLost();
    const expected = {};
    for (const [path, { shows }] of Object.entries(transitions))
      Object.assign(expected, pick(await references.of(choice[path] ?? 'a'), shows));
    expect(pick(await installation.observe(), Object.keys(expected))).toEqual(expected);
    const plan = await installation.controller('plan', installation.site);
    expect(summary === NO_WRITES ? plan.replace(UNUSED_NODE, 'Plan: ') : plan).toMatch(summary);
    expect(plan).not.toMatch(/is not in effect|could not be checked/);
  }

  describe('with data and a live client', () => {
    const cleanup = new AsyncDisposableStack();
    let installation: Installation;
    let client: LiveClient;
    let current = chooseAll(subject, 'a');

    function step(title: string, run: () => Promise<unknown>) {
      test(
        title,
        async () => {
          installation.log(`=== ${title}`);
          await run().catch((error) => {
            installation.log(`FAILED: ${error}`);
            throw error;
          });
        },
        STEP_MS,
      );
    }

    async function change(choice: Choice) {
      await installation.apply({ ...current, ...choice });
      current = { ...current, ...choice };
      await expectLikeFresh(installation, client, current);
    }

    async function omit(paths: readonly string[]) {
      const output = await installation.apply({ ...current, ...choose(paths, 'omitted') });
      for (const message of paths.flatMap((path) => transitions[path]?.kept ?? [])) expect(output).toMatch(message);
      const reset = paths.filter((path) => transitions[path]?.kept === undefined);
      await expectLikeFresh(installation, client, { ...current, ...choose(reset, 'omitted') });
      return output.match(RUN_ID) ?? [];
    }

    async function rollBack([run = '', ...laterRuns]: readonly string[], paths: readonly string[]) {
      const messages = paths.flatMap((path) => transitions[path]?.notRolledBack ?? []);
      await installation.edit(current);
      for (const later of laterRuns.toReversed()) await installation.controller('rollback', later, '-y');
      if (messages.length === 0) await installation.controller('rollback', run, '-y');
      else {
        const { output } = await installation.attempt('rollback', run, '-y');
        for (const message of messages) expect(output).toMatch(message);
        await installation.apply(current);
      }
      await expectLikeFresh(installation, client, current, NO_WRITES);
    }

    async function applyWith(values: Readonly<Record<string, unknown>>) {
      await installation.edit(current, values);
      const outcome = await installation.attempt('apply', installation.site, '-y');
      const run = outcome.output.match(RUN_ID)?.at(-1) ?? '';
      return { ...outcome, rollBack: () => installation.attempt('rollback', run, '-y') };
    }

    beforeAll(async () => {
      await references.of('b');
      await references.of('omitted');
      installation = cleanup.use(await Installation.start(name, subject));
      await references.install('a', installation);
      client = cleanup.use(new LiveClient(subject, installation));
      await client.expectNothingLost();
    }, STEP_MS);
    afterAll(() => cleanup.disposeAsync());

    step('shows the difference between the two values of each parameter', async () => {
      const [a, b] = [await references.of('a'), await references.of('b')];
      const unseen = Object.entries(transitions).filter(([, { shows }]) =>
        isDeepStrictEqual(pick(a, shows), pick(b, shows)),
      );
      expect(unseen.map(([path]) => path)).toEqual([]);
    });

    for (const [path, { message }] of Object.entries(refusals)) {
      step(`refuses to change ${path}`, async () => {
        await installation.edit({ ...current, [path]: 'b' });
        const { exitCode, output } = await installation.attempt('apply', installation.site, '-y');
        expect(output).toMatch(message);
        expect(exitCode).not.toBe(0);
        await installation.edit(current);
        await expectLikeFresh(installation, client, current);
      });
    }

    for (const [batch, paths] of batchesOf(subject)) {
      step(`changes ${batch}`, () => change(choose(paths, 'b')));
      step(`omits ${batch}, and rolls that back`, async () => rollBack(await omit(paths), paths));
    }

    step('ends up like a fresh installation in everything that is observed', async () => {
      expect(await installation.observe()).toEqual(await references.of('b'));
    });

    for (const pair of subject.pairs) step(`changes ${pair.join(' and ')} together`, () => change(choose(pair, 'a')));

    for (const [title, scenario] of Object.entries(subject.scenarios ?? {})) {
      step(title, async () => {
        await scenario({ ...installation, applyWith });
        await installation.edit(current);
        await expectLikeFresh(installation, client, current);
      });
    }
  });

  test(
    'takes over a hand-made installation',
    async () => {
      await references.of('a');
      await using installation = await Installation.start(name, subject);
      installation.log('=== a hand-made installation');
      await subject.installByHand(installation);
      await using client = new LiveClient(subject, installation);
      await client.expectNothingLost();
      const choice = chooseAll(subject, 'a');
      await installation.edit(choice);
      await (subject.takeOver?.(installation) ?? installation.apply(choice));
      await expectLikeFresh(installation, client, choice);
    },
    STEP_MS,
  );
});
