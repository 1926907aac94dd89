import { execFileSync } from 'node:child_process';
import { userInfo } from 'node:os';

const SCRIPT = `
import { runProgram } from '${new URL('./run-program.ts', import.meta.url)}';
process.stdout.write(await runProgram(['printenv', 'HOME'], { timeoutMs: 120_000 }));`;

test.each([
  [{}, userInfo().homedir],
  [{ HOME: '/srv/git' }, '/srv/git'],
])('if the controller has the environment %j, programs get the home directory %s', (env, home) => {
  expect(execFileSync(process.execPath, ['--input-type=module', '-e', SCRIPT], { env }).toString()).toBe(`${home}\n`);
});
