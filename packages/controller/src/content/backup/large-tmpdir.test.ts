import { largeTmpdir } from './large-tmpdir.ts';

const { env } = process;
afterEach(() => {
  process.env = env;
});

test.each([
  [{}, '/var/tmp'],
  [{ TMPDIR: '/srv/scratch' }, '/srv/scratch'],
])('with the environment %j, large files go to %s', async (environment, expected) => {
  process.env = environment;
  expect(await largeTmpdir()).toBe(expected);
});
