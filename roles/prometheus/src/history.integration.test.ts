import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const DAY_MS = 86_400_000;
const root = mkdtempSync(join(tmpdir(), 'prometheus-history-'));
afterAll(() => rmSync(root, { recursive: true }));

const check = (days: number) =>
  spawnSync('sh', [join(import.meta.dirname, 'history.sh'), `${root}/settings`, root, `${days * DAY_MS}`]).status;

test('a new installation needs a retention that covers the blocks on its disk', () => {
  expect(check(15)).toBe(0);
  for (const day of [20_000, 20_300]) {
    const meta = { maxTime: day * DAY_MS, compaction: { parents: [{ maxTime: 0 }] } };
    mkdirSync(`${root}/${day}`);
    writeFileSync(`${root}/${day}/meta.json`, JSON.stringify(meta, null, '\t'));
  }
  expect([check(15), check(400)]).toEqual([1, 0]);
  writeFileSync(`${root}/settings`, '');
  expect(check(15)).toBe(0);
});
