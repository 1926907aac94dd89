import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { enrolled } from '../../../controller/src/testing/live-agent.ts';
import { LiveController } from '../../../controller/src/testing/live-controller.ts';

const BIN = join(import.meta.dirname, '../../../controller/bin/controller.js');

/** Records its input instead of running it, and prints the output of a host with that name. */
const SSH = `#!/bin/sh
cd "$(dirname "$0")"
while [ "$1" != -- ]; do shift; done
input=$(cat)
[ "$2" != down ] || { echo 'ssh: connect to host down port 22: Connection refused' >&2; exit 255; }
echo rolecall-connected
case $input in
  *rolecall_join*) printf '%s' "$input" >"$2.script"; echo 'rolecall: done' ;;
  *) echo "hostname=$2"; echo "machine=$2"; cat "$2.settings" 2>/dev/null || true ;;
esac
`;

let live: LiveController;
let bin: string;
beforeAll(async () => {
  live = await LiveController.open();
  bin = join(live.folder, 'bin');
  mkdirSync(bin);
  writeFileSync(join(bin, 'ssh'), SSH, { mode: 0o755 });
});
afterAll(() => live.close());

const enroll = (...args: readonly string[]) =>
  new Promise<{ code: unknown; stdout: string; stderr: string }>((resolve) => {
    const env = { ...process.env, PATH: `${bin}:${process.env.PATH}` };
    execFile(process.execPath, [BIN, '--data', live.data, 'enroll', ...args], { env }, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, stdout, stderr }),
    );
  });

test('reports each failure, continues with the other hosts, and leaves no usable token', async () => {
  const { hostId } = await enrolled(live, 'stopped');
  writeFileSync(join(bin, 'stopped.settings'), `controller=https://here\nhostId=${hostId}\n`);
  writeFileSync(join(bin, 'foreign.settings'), 'controller=https://there\nhostId=other\n');
  const hosts = ['down', 'foreign', 'me@Web.a', 'web.b', 'stopped'];
  const { code, stdout } = await enroll('--parallel', '1', '--ssh', ...hosts);
  expect(stdout.split('\n')).toEqual([
    expect.stringMatching(/^HOST +RESULT +CAUSE$/),
    expect.stringMatching(/^down +unreachable +connect to host down port 22: Connection refused$/),
    expect.stringMatching(/^foreign +failed +enrolled with another controller \(https:\/\/there\)/),
    expect.stringMatching(/^web.b +failed +me@Web.a is also named web/),
    '',
    'Hosts: 1 enrolled, 1 updated, 2 failed, 1 unreachable.',
    'Fix the causes, then run the same command again.',
    '',
  ]);
  expect(code).toBe(12);
  expect(readFileSync(join(bin, 'stopped.script'), 'utf8')).toContain('ROLECALL_UNLESS_ENROLLED=yes');
  expect(readFileSync(join(bin, 'me@Web.a.script'), 'utf8')).not.toContain('ROLECALL_UNLESS_ENROLLED=yes');
  expect(JSON.parse((await enroll('list', '--json')).stdout).tokens).toEqual([]);
});

test.each([
  [['--inventory', 'hosts'], '--inventory requires --ssh'],
  [['--ssh'], '--ssh needs hosts'],
  [['--ssh', 'a', 'b', '--host', 'c'], '--host names one host'],
])('rejects %j', async (args, message) => {
  expect(await enroll(...args)).toEqual({ code: 1, stdout: '', stderr: expect.stringContaining(message) });
});
