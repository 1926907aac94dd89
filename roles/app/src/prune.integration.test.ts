import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const root = mkdtempSync(join(tmpdir(), 'app-prune-'));
afterAll(() => rmSync(root, { recursive: true }));

const app = (task: string) =>
  execFileSync('bash', [join(import.meta.dirname, 'app.sh'), task, root, '2', 'next'], { encoding: 'utf8' });

test('pruning keeps and reports a release in which the server has written a file', () => {
  for (const name of ['clean', 'written']) {
    mkdirSync(`${root}/releases/${name}`, { recursive: true });
    for (const path of [`${name}/file`, `${name}/.rolecall-artifact`, `.started-${name}`])
      writeFileSync(`${root}/releases/${path}`, '');
  }
  const later = new Date(Date.now() + 60_000);
  utimesSync(`${root}/releases/written/file`, later, later);
  app('prune');
  expect(['clean', 'written'].filter((name) => existsSync(`${root}/releases/${name}`))).toEqual(['written']);
  expect(app('pruned') + app('held')).toBe(`held ${root}/releases/written\n`);
});
