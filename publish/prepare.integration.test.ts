import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

test("links the project's own Node if npm has not, and can run again", () => {
  const cwd = mkdtempSync(join(tmpdir(), 'rolecall-prepare-'));
  try {
    const bin = join(cwd, `node_modules/node-${process.platform}-${process.arch}/bin`);
    mkdirSync(bin, { recursive: true });
    writeFileSync(join(bin, 'node'), 'own Node');
    for (let run = 0; run < 2; run++) execFileSync('sh', [join(import.meta.dirname, 'prepare.sh')], { cwd });
    expect(readFileSync(join(cwd, 'node_modules/.bin/node'), 'utf8')).toBe('own Node');
  } finally {
    rmSync(cwd, { recursive: true });
  }
});
