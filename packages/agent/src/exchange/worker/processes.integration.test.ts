import { execFileSync } from 'node:child_process';
import { userInfo } from 'node:os';
import { MAX_EXCHANGE_BYTES } from '@rolecall/protocol/limits';
import { Processes } from './processes.ts';

const request = { process: 'p', stdoutAt: 0, stderrAt: 0 };
const start = (command: string) => ({ command, user: userInfo().username, tty: false });

test('neither duplicates input nor loses output when requests are repeated', async () => {
  const processes = new Processes();
  const input = { at: 0, bytes: btoa('one'), last: false };
  await processes.exchange({ ...request, input, start: start('cat; exit 3') });
  await processes.exchange({ ...request, input });
  await processes.exchange({ ...request, input: { at: 3, bytes: btoa('two'), last: true } });
  const result = await processes.exchange({ ...request, waitFor: 'exit' });
  expect(result).toMatchObject({ inputAt: 6, stdout: btoa('onetwo'), exitCode: 3 });
  expect(await processes.exchange(request)).toEqual(result);
});

test('reports the exit only with the last of the output', async () => {
  const processes = new Processes();
  await processes.exchange({ ...request, start: start(`head -c ${MAX_EXCHANGE_BYTES + 1} /dev/zero`) });
  expect(await processes.exchange({ ...request, waitFor: 'exit' })).toMatchObject({ exitCode: null });
  const rest = await processes.exchange({ ...request, stdoutAt: MAX_EXCHANGE_BYTES, waitFor: 'exit' });
  expect(rest).toMatchObject({ stdout: btoa('\0'), exitCode: 0 });
});

test('reports the result of an unknown process as unknown', async () => {
  expect(await new Processes().exchange(request)).toEqual({ failure: expect.stringContaining('unknown') });
});

test("a command gets a login's limit on open files, which Node has raised for itself", async () => {
  const login = process.getuid?.() === 0 ? ['/sbin/runuser', '-u', 'root', '--'] : [];
  const expected = execFileSync('prlimit', ['--nofile=1024:', ...login, 'sh', '-c', 'ulimit -n']);
  const result = await new Processes().exchange({ ...request, start: start('ulimit -n'), waitFor: 'exit' });
  expect(result).toMatchObject({ stdout: expected.toString('base64') });
});
