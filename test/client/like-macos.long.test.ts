import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { join } from 'node:path';
import { ensurePackages } from '../lab/requirements.ts';

const ROOT = join(import.meta.dirname, '../..');
const SCRIPT = join(import.meta.dirname, 'like-macos.sh');
const CLI = join(ROOT, 'packages/controller/bin/controller.js');
const TIMEOUT_MS = 1_800_000;

function likeMacos(...argv: readonly string[]): { readonly status: number | null; readonly output: string } {
  // The script pads this path to the length of macOS's TMPDIR.
  using scratch = mkdtempDisposableSync('/tmp/rolecall-');
  const { status, stdout, stderr } = spawnSync('unshare', ['--mount', 'sh', SCRIPT, scratch.path, ...argv], {
    ...{ cwd: ROOT, encoding: 'utf8', timeout: TIMEOUT_MS, maxBuffer: 2 ** 26 },
    env: { ...process.env, NODE_OPTIONS: '' },
  });
  return { status, output: stdout + stderr };
}

beforeAll(() => ensurePackages({ busybox: 'busybox-static', ps: 'procps' }));

test('the stand-in for macOS has no /proc, systemd or GNU tools', () => {
  const code = `console.log(JSON.stringify({
    paths: ['/proc/self/stat', '/proc/net', '/sys/class', '/run/systemd/system'].filter(fs.existsSync),
    tools: ['flock', 'setpriv', 'prlimit', 'timeout', 'tar', 'stat', 'readlink', 'systemctl', 'dpkg-deb']
      .filter((name) => child_process.spawnSync(name, ['--version']).error === undefined),
    length: process.env.TMPDIR.length,
    isLinked: fs.realpathSync(os.tmpdir()) !== os.tmpdir(),
  }))`;
  expect(JSON.parse(likeMacos('node', '--eval', code).output)).toEqual({
    paths: [],
    tools: [],
    length: 53,
    isLinked: true,
  });
});

test('install says that it needs Linux', () => {
  expect(likeMacos('node', CLI, 'install')).toEqual({ status: 1, output: expect.stringContaining('it needs Linux') });
});

test(
  "the client's tests pass",
  () => {
    // Jest's workers read their memory usage from /proc.
    const { status, output } = likeMacos('npm', 'run', 'test:client', '--', '--runInBand');
    if (status !== 0) throw new Error(`npm run test:client ended with ${status}:\n${output}`);
    console.log(output.slice(output.lastIndexOf('Test Suites:')));
  },
  TIMEOUT_MS,
);
