import { FilterGuard } from './guard.ts';

/** A host whose only table holds one word. `answers` decides whether the controller is reachable under it. */
function hostWith(answers: (rule: string, attempt: number) => boolean, controller = 'ctl.example') {
  const state = { rule: 'open', attempts: 0 };
  const guard = new FilterGuard({
    controller: () => ({ host: controller, port: 7443 }),
    optOut: 'say so',
    system: {
      read: async () => [{ tool: 'nft', name: 'inet t', text: state.rule }],
      load: async ({ input }) => void Object.assign(state, { rule: input.split('\n').at(-1) }),
      reach: async () => (answers(state.rule, ++state.attempts) ? '192.0.2.1' : undefined),
    },
  });
  const step = async (rule: string) => {
    const check = await guard.watch();
    state.rule = rule;
    await check();
  };
  return { state, guard, step };
}

test('a step that leaves the rules alone does not contact the controller', async () => {
  const { state, step } = hostWith(() => true);
  await step('open');
  expect(state.attempts).toBe(0);
});

test('only the step that cuts the agent off is undone', async () => {
  const { state, step } = hostWith((rule) => rule !== 'closed');
  await step('tighter');
  await expect(step('closed')).rejects.toMatchObject({
    code: 'undone',
    hint: expect.stringMatching(/ip daddr 192\.0\.2\.1 tcp dport 7443 accept.*allow DNS so that ctl\.example resolves/),
  });
  expect(state.rule).toBe('tighter');
});

test.each([
  ['stays away', () => false],
  ['comes back while the old rules are in place', (_: string, attempt: number) => attempt > 1],
])('the new rules return if the controller %s', async (_, answers) => {
  const { state, step } = hostWith(answers);
  await step('tighter');
  expect(state.rule).toBe('tighter');
});

test('while the controller is away, further steps are not tried both ways', async () => {
  const { state, step } = hostWith(() => false);
  await step('tighter');
  state.attempts = 0;
  await step('tightest');
  expect(state).toEqual({ rule: 'tightest', attempts: 1 });
});

test('a step that overlaps an undo fails too', async () => {
  const { guard, step } = hostWith((rule) => rule !== 'closed');
  const check = await guard.watch();
  await step('closed').catch(() => {});
  await expect(check()).rejects.toMatchObject({ code: 'undone' });
});

test('the next agent finishes a check that was interrupted under the old rules', async () => {
  const { state, guard } = hostWith(() => true);
  const table = (text: string) => [{ tool: 'nft', name: 'inet t', text }];
  await guard.resume({ before: table('open'), after: table('tighter') }, () => {});
  expect(state.rule).toBe('tighter');
});

test("a controller on the host itself never makes the guard touch that machine's rules", async () => {
  const { state, step } = hostWith(() => false, '127.0.0.1');
  await step('closed');
  expect(state).toEqual({ rule: 'closed', attempts: 0 });
});
