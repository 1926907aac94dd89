import type { Context } from '../context.ts';
import { runCommand } from './options.ts';
import type { StandaloneOptions } from './request.ts';

const run = (options: StandaloneOptions) =>
  runCommand({} as Context, options, { subject: { run: 'run' }, applies: true, action: async () => 7 });

test('without --ssh or --local, a command runs against the configured controller', async () => {
  expect(await run({})).toBe(7);
});

test.each<[StandaloneOptions, string]>([
  [{ image: true }, '--image requires --local'],
  [{ ssh: true, host: 'a' }, '--host requires --local'],
  [{ inventory: ['hosts.ini'] }, '--inventory requires --ssh'],
  [{ local: true, user: 'me' }, '--user requires --ssh'],
  [{ replace: ['a'] }, '--replace requires --ssh or --local'],
  [{ local: true, askApproval: true }, '--ask-approval needs a controller'],
  [{ ssh: true, detach: true }, '--detach needs a controller'],
])('rejects %j', async (options, message) => {
  await expect(run(options)).rejects.toThrow(message);
});

test('--local says that it needs Linux', async () => {
  const { platform } = process;
  Object.defineProperty(process, 'platform', { value: 'darwin' });
  try {
    await expect(run({ local: true })).rejects.toThrow('--local needs Linux');
  } finally {
    Object.defineProperty(process, 'platform', { value: platform });
  }
});
