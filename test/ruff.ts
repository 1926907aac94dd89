// Lints our Python with Ruff's WebAssembly build, which `npm ci` installs on every platform.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Diagnostic, PositionEncoding, Workspace } from '@astral-sh/ruff-wasm-nodejs';
import { projectFiles, ROOT } from './runner/files.ts';

const SETTINGS = {
  // The oldest version that Ruff knows. RHEL 8 runs some of these files with Python 3.6.
  'target-version': 'py37',
  lint: { select: ['E4', 'E7', 'E9', 'W', 'F', 'B', 'PLE'] },
};

const workspace = new Workspace(SETTINGS, PositionEncoding.Utf32);
for (const file of projectFiles().filter((name) => name.endsWith('.py'))) {
  const diagnostics: readonly Diagnostic[] = workspace.check(readFileSync(join(ROOT, file), 'utf8'));
  for (const { code, message, start_location: at } of diagnostics) {
    console.error(`${file}:${at.row}:${at.column}: ${code} ${message}`);
    process.exitCode = 1;
  }
}
