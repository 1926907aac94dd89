import { evaluate } from './evaluator/testing.ts';
import { act, ask, defineRole, defineSite, type Host, type Recipe, step, z } from './index.ts';

const run = [act.command(['true'])];
const host = (name: string): Host => ({ name, address: '10.0.0.1', labels: {}, facts: {} });

/** Evaluates a backup recipe and returns the document that the controller would receive. */
function recipe(make: (members: readonly Host[]) => Recipe) {
  const role = defineRole({
    name: 'db',
    params: z.object({}),
    resources: () => [],
    recipes: { backup: ({ members }) => make(members) },
  });
  const call = evaluate(defineSite({ name: 's', hosts: { a: {}, b: {} }, use: () => void role.on(['a', 'b']) }));
  const request = { recipe: 'backup', use: 'db', host: null, to: null, given: {}, ticket: null, former: 'none' };
  const context = { use: 'db', params: {}, peers: [host('a'), host('b')], record: null, decided: {} };
  return call({ call: 'recipe', ...context, wish: request } as never);
}

test('serialises a recipe as plain data and prefixes its step names', () => {
  expect(recipe((on) => ({ steps: [step.run('keep', 'keep it', { on, run })] }))).toMatchObject({
    steps: [
      {
        does: 'run',
        name: 'backup-keep',
        title: 'keep it',
        on: ['a', 'b'],
        done: null,
        noReturn: null,
        limitMs: 120_000,
      },
    ],
    finally: [],
    locks: [{ of: 'cluster', cluster: 'db', lock: 'maintenance' }],
  });
});

test('allows exactly one host to take over the identity of a member', () => {
  const [a, b] = [host('a'), host('b')];
  expect(recipe(() => ({ steps: [step.apply('bring a in', a, { becomes: b })] }))).toMatchObject({
    steps: [{ does: 'apply', hosts: ['a'], becomes: 'b' }],
  });
  expect(() => recipe((on) => ({ steps: [step.apply('bring both in', on, { becomes: b })] }))).toThrow(
    'must be replaced by exactly one host',
  );
});

test('never reruns an interrupted step command automatically', () => {
  const made = recipe((on) => ({ steps: [step.run('keep', 'keep it', { on, run })] }));
  expect(JSON.stringify(made)).toContain('"onInterrupted":"fail"');
});

test('requires a drill to end with a verification step', () => {
  const role = (last: boolean) =>
    defineRole({
      name: 'db',
      params: z.object({}),
      resources: () => [],
      recipes: {
        drill: ({ members: on }) => ({
          steps: [step.apply('found it', on), ...(last ? [step.run('count', 'count', { on, run })] : [])],
        }),
      },
    });
  const drill = (last: boolean) => {
    const call = evaluate(defineSite({ name: 's', hosts: { a: {} }, use: () => void role(last).on(['a']) }));
    const request = {
      recipe: 'drill',
      use: 'db',
      host: null,
      to: null,
      given: {},
      on: ['b'],
      ticket: null,
      former: 'none',
    };
    const context = { use: 'db', params: {}, peers: [host('b')], record: null, decided: {} };
    return call({ call: 'recipe', ...context, wish: request } as never);
  };
  expect(drill(true)).toMatchObject({ locks: [{ of: 'cluster', cluster: 'db', lock: 'topology' }] });
  expect(() => drill(false)).toThrow('must end with a step.run() that verifies');
});

test.each<[string, (on: readonly Host[]) => Recipe, string]>([
  ['without steps', () => ({ steps: [] }), 'must return { steps }'],
  ['with something other than a step', () => ({ steps: [{} as never] }), 'must return { steps }'],
  [
    'with two steps of the same name',
    (on) => ({ steps: [step.run('it', 'x', { on, run }), step.wait('it', 'y', { on, ask: ask.tcp(1) })] }),
    'two steps for it',
  ],
  [
    'that applies a host twice',
    (on) => ({ steps: [step.apply('x', on), step.apply('y', on.slice(0, 1))] }),
    'two steps for the instance on a',
  ],
  [
    'with a step that has no hosts',
    () => ({ steps: [step.run('it', 'run it', { on: [], run })] }),
    'no member is available for step',
  ],
  ['with an invalid name', (on) => ({ steps: [step.run('No name', 'x', { on, run })] }), 'invalid step name'],
  ['without commands', (on) => ({ steps: [step.run('it', 'x', { on, run: [] })] }), 'at least one command'],
])('rejects a recipe %s', (_, make, message) => {
  expect(() => recipe(make)).toThrow(message);
});

test('a query can treat absence as success', () => {
  expect(ask.file('/data', { absent: 'holds' }).absentHolds).toBe(true);
  expect(ask.file('/data').absentHolds).toBe(false);
});
