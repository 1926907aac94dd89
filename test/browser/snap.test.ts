import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isSnap } from './snap.ts';

const dir = mkdtempSync(join(tmpdir(), 'snap-'));
afterAll(() => rmSync(dir, { recursive: true }));

test("recognises a snap and its wrapper, but not Debian's wrapper", () => {
  writeFileSync(join(dir, 'snap'), '');
  symlinkSync('snap', join(dir, 'link'));
  writeFileSync(join(dir, 'ubuntu'), '#!/bin/sh\nexec /snap/bin/chromium "$@"\n');
  writeFileSync(join(dir, 'debian'), '#!/bin/sh\nexec /usr/lib/chromium/chromium "$@"\n');
  expect(['link', 'ubuntu', 'debian'].filter((name) => isSnap(join(dir, name)))).toEqual(['link', 'ubuntu']);
});
