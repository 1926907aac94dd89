import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'log-shipping-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

const run = (script: string, argument: string, journalctl = ':') =>
  spawnSync('sh', ['-c', `journalctl() { ${journalctl}; }; . "$0"`, join(import.meta.dirname, script), argument], {
    encoding: 'utf8',
  });

test('a start warns only if the last stop left a queue behind', () => {
  expect(run('report-gap.sh', directory)).toMatchObject({ status: 0, stderr: '' });
  writeFileSync(join(directory, 'to-2.qi'), '');
  expect(run('report-gap.sh', directory).stderr).toContain('Up to 24 messages');
});

const withMessage = (bytes: number): string =>
  `case $* in *--grep*) echo '{"__CURSOR":"s=1;i=2"}' ;; *) head -c ${bytes} /dev/zero ;; esac`;

test.each([
  ['no long message', 'return 1', 0, /^$/],
  ['nothing about a message that fits', withMessage(100_000), 0, /^$/],
  ['a long message', withMessage(2 ** 20), 1, /at most 1 MiB.*--cursor='s=1;i=2'/],
  ['an unreadable journal', 'echo damaged >&2; return 1', 1, /Could not check.*damaged/],
])('the size check reports %s', (_, journalctl, status, text) => {
  expect(run('check-sizes.sh', join(directory, 'stamp'), journalctl)).toMatchObject({
    status,
    stderr: expect.stringMatching(text),
  });
});
