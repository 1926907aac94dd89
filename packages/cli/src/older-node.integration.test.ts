import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const BIN = join(import.meta.dirname, '../../controller/bin/controller.js');
/** Fakes an old Node version, which makes the launcher delegate to the bundled Node. */
const OLDER = `data:text/javascript,Object.defineProperty(process, 'versions', { value: { node: '18.19.0' } })`;

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'older-node-'));
  mkdirSync(join(dir, 'bin'));
  copyFileSync(BIN, join(dir, 'bin/controller.js'));
  writeFileSync(join(dir, 'package.json'), '{ "type": "module" }');
});
afterEach(() => rmSync(dir, { recursive: true }));

/** Runs the CLI with a shell script standing in for the Node binary that npm installs. */
function controller(script: string) {
  const binDir = join(dir, `node_modules/node-${process.platform}-${process.arch}/bin`);
  mkdirSync(binDir, { recursive: true });
  writeFileSync(join(binDir, 'node'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  return spawnSync(process.execPath, ['--import', OLDER, join(dir, 'bin/controller.js'), 'plan'], {
    encoding: 'utf8',
  });
}

test('delegates to the bundled Node when started with an older one', () => {
  expect(controller('[ "$1" != --version ] || exit 0; shift; echo "$@"; exit 3')).toMatchObject({
    status: 3,
    stdout: 'plan\n',
  });
});

test('starts the bundled Node only once for a command that succeeds', () => {
  expect(controller(`echo started >> ${dir}/starts`).status).toBe(0);
  expect(readFileSync(join(dir, 'starts'), 'utf8')).toBe('started\n');
});

test('names the package to install if the bundled Node is missing a library', () => {
  const message = 'error while loading shared libraries: libatomic.so.1: cannot open shared object file';
  const { status, stderr } = controller(`echo "${message}" >&2; exit 127`);
  expect([status, stderr]).toEqual([
    1,
    expect.stringMatching(/failed to start: .*\n {2}apt-get install libatomic1\n$/),
  ]);
});
