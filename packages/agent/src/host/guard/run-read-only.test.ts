import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import type { Guard } from '@rolecall/resources';
import { Accounts } from '../accounts.ts';
import { runReadOnly } from './run-read-only.ts';

let outside: string;
let inTmp: string;

beforeEach(() => {
  outside = mkdtempSync('/var/tmp/rolecall-guard-');
  inTmp = mkdtempSync('/tmp/rolecall-guard-');
});
afterEach(() => {
  for (const directory of [outside, inTmp]) rmSync(directory, { recursive: true });
});

const run = (script: string, options: Omit<Guard, 'argv'> = {}) =>
  runReadOnly(new Accounts(), { argv: ['sh', '-c', script], ...options });

test.each([
  ['says so', (path: string) => `touch ${path}`],
  ['discards its errors', (path: string) => `touch ${path} 2>/dev/null`],
  ['writes from a subshell', (path: string) => `(echo x >${path}) 2>/dev/null || exit 3`],
])("a guard can't write, and the refusal is detected if it %s", async (_, script) => {
  const { exitCode, obstacle } = await run(script(`${outside}/marker`));
  expect(exitCode).not.toBe(0);
  expect(obstacle).toContain(`${outside}/marker`);
  expect(readdirSync(outside)).toEqual([]);
});

test('detects a refused write in a successful guard that triggers a change', async () => {
  const { exitCode, obstacle } = await run(`! touch ${outside}/marker 2>/dev/null`, { actsOnSuccess: true });
  expect([exitCode, obstacle]).toEqual([0, `it tried to write to ${outside}/marker`]);
});

test('a guard that fails for its own reasons has no obstacle', async () => {
  const { exitCode, obstacle } = await run(`test -e ${outside}/marker`);
  expect([exitCode, obstacle]).toEqual([1, undefined]);
  expect(await runReadOnly(new Accounts(), { argv: ['no-such-program'] })).toMatchObject({ exitCode: 127 });
});

test("a guard sees the host's files in /tmp, and what it writes there is discarded", async () => {
  writeFileSync(`${inTmp}/old`, 'old\n');
  const { stdout } = await run('echo more >>old && echo new >new && cat old new', { as: { directory: inTmp } });
  expect(stdout).toBe('old\nmore\nnew\n');
  expect([readdirSync(inTmp), readFileSync(`${inTmp}/old`, 'utf8')]).toEqual([['old'], 'old\n']);
});

test('a guard can connect to sockets, including in /tmp', async () => {
  for (const path of [`${outside}/socket`, `${inTmp}/socket`]) {
    await using server = createServer((socket) => socket.end('hello'));
    await once(server.listen(path), 'listening');
    const script = `perl -MIO::Socket::UNIX -e 'print readline IO::Socket::UNIX->new(Peer => "${path}")'`;
    expect(await run(script)).toMatchObject({ exitCode: 0, stdout: 'hello' });
  }
});

test('a guard runs as its user, with its environment', async () => {
  const as = { user: 'nobody', environment: { PORT: '5433' } };
  expect(await run('touch /tmp/own && echo "$(id -un) $PORT"', { as })).toMatchObject({ stdout: 'nobody 5433\n' });
});

/** Runs a program under a seccomp filter that makes ptrace(2) fail with EPERM, as some containers do. */
const WITHOUT_PTRACE = `my ($prctl, $ptrace) = (${process.arch === 'arm64' ? '167, 117' : '157, 101'});
my $filter = pack '(SCCL)4', 0x20, 0, 0, 0, 0x15, 0, 1, $ptrace, 6, 0, 0, 0x50001, 6, 0, 0, 0x7fff0000;
syscall($prctl, 22, 2, my $program = pack 'S x6 P', 4, $filter) == 0 or die $!;
exec @ARGV`;

test('reports that a failed guard could not be traced', async () => {
  const script = `import { Accounts } from '../accounts.ts';
    import { runReadOnly } from './run-read-only.ts';
    console.log(JSON.stringify(await runReadOnly(new Accounts(), { argv: ['false'] })));`;
  const args = ['-e', WITHOUT_PTRACE, process.execPath, '--input-type=module', '-e', script];
  const output = execFileSync('perl', args, { cwd: new URL('.', import.meta.url), encoding: 'utf8' });
  expect(JSON.parse(output)).toMatchObject({ exitCode: 1, untraced: 'cannot trace: Operation not permitted' });
  expect((await run('false')).untraced).toBeUndefined();
});
