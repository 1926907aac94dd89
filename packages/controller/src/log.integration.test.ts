import { spawnSync } from 'node:child_process';

const PROGRAM = `
const { openLog } = await import(${JSON.stringify(`${import.meta.dirname}/log.ts`)});
const log = openLog();
for (let i = 0; i < 500; i++) log.info('x'.repeat(500));
setTimeout(() => console.log('alive'), 200);`;

/** Node has no API to create a terminal. Python closes it after the first byte, or once the program is alive. */
const ON_TERMINAL = `
import os, pty, subprocess, sys
reader, terminal = pty.openpty()
child = subprocess.Popen(sys.argv[2:], stderr=terminal, stdout=subprocess.PIPE)
os.close(terminal)
try:
    if sys.argv[1] == 'paused':
        print(child.stdout.readline().decode(), end='')
    os.read(reader, 1)
    os.close(reader)
    print(child.communicate(timeout=60)[0].decode(), end='')
finally:
    child.kill()
sys.exit(child.returncode != 0)`;

test.each(['paused', 'closed'])('a process keeps running, and can exit, if its terminal is %s', (state) => {
  const argv = ['-c', ON_TERMINAL, state, process.execPath, '--input-type=module', '-e', PROGRAM];
  expect(spawnSync('python3', argv, { encoding: 'utf8', timeout: 120_000 })).toMatchObject({
    stdout: 'alive\n',
    status: 0,
  });
});
