import { ConnectionError, ProgramError } from '../program/index.ts';
import { type Attempt, simulate, sweepFaults } from './index.ts';

const setup = () => ({ value: 0 });
const set = (world: { value: number }, attempt: Attempt, value: number) =>
  attempt.call('server', `set ${value}`, () => {
    world.value = value;
  });

test('injects each fault at each call', async () => {
  const outcomes = await sweepFaults({
    setup,
    run: (world, attempt) => attempt.context().retry(() => set(world, attempt, 1), { timeout: '1m' }),
    check: ({ value }) => expect(value).toBe(1),
  });
  expect(outcomes.map(({ fault, status, calls }) => [fault?.kind, status, calls.length])).toEqual([
    ['refusal', 'succeeded', 2],
    ['lost reply', 'succeeded', 2],
    ['stall', 'succeeded', 4],
    ['crash', 'crashed', 1],
  ]);
});

test('finds a retry that repeats its effect', async () => {
  const sweep = sweepFaults({
    setup,
    run: (world, attempt) =>
      attempt.context().retry(() => attempt.call('server', 'add', () => ++world.value), { timeout: '1m' }),
    check: ({ value }) => expect(value).toBe(1),
  });
  await expect(sweep).rejects.toThrow('after a lost reply at call 1 (server: add)');
});

test('finds a cleanup that a crash skips', async () => {
  const sweep = sweepFaults({
    setup,
    run: (world, attempt) => set(world, attempt, 1).finally(() => set(world, attempt, 0)),
    check: ({ value }) => expect(value).toBe(0),
  });
  await expect(sweep).rejects.toThrow('after a crash at call 1');
});

test('finds a request that takes effect after its timeout', async () => {
  const sweep = sweepFaults({
    setup: () => ({ value: 0, seen: 0 }),
    async run(world, attempt) {
      await set(world, attempt, 1).catch(() => undefined);
      world.seen = world.value;
    },
    check: ({ value, seen }) => expect(seen).toBe(value),
  });
  await expect(sweep).rejects.toThrow('after a stall at call 1');
});

test('finds a procedure that cannot be resumed', async () => {
  const sweep = sweepFaults({
    setup,
    async run(_world, attempt) {
      const { files } = attempt.context();
      if (await files.read('/lock')) throw new ProgramError('it is locked');
      await files.write('/lock', 'held');
      await files.remove('/lock');
    },
    check: () => undefined,
  });
  await expect(sweep).rejects.toThrow('(disk: write /lock): the next run failed: it is locked');
});

test('until backs off, tries once more at the deadline, and reports the last error', async () => {
  const { world, error } = await simulate({
    setup: (): number[] => [],
    run(times, attempt) {
      const { until, clock } = attempt.context();
      const check = async () => {
        times.push(clock.now() / 1000);
        throw new ConnectionError('refused', { wasSent: false });
      };
      return until('it is up', check, { timeout: '13s', maxInterval: '4s' });
    },
  });
  expect(world).toEqual([0, 1, 3, 7, 11, 13]);
  expect(error?.message).toBe('timed out after 13s waiting until it is up: refused');
});

test('until does not retry other errors', async () => {
  const denied = () => Promise.reject(new ProgramError('wrong password'));
  const { error } = await simulate({
    setup,
    run: (_, attempt) => attempt.context().until('up', denied, { timeout: '1h' }),
  });
  expect(error?.message).toBe('wrong password');
});
