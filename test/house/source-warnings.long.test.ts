import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Compiler } from '../../packages/compiler/src/types/compiler.ts';
import { editorConfigFor } from '../../packages/compiler/src/types/config.ts';
import { warningsIn } from '../../packages/compiler/src/types/find-errors.ts';
import { Project } from '../../packages/compiler/src/types/project.ts';
import { projectFiles, ROOT } from '../runner/files.ts';

test('bundled roles, examples and test sites have no unused resources or shell lines', async () => {
  const files = projectFiles()
    .filter((file) => /^(roles|examples|test\/.*sites?)\/.*(?<!\.test)\.ts$/.test(file))
    .map((file) => join(ROOT, file));
  expect(files.length).toBeGreaterThan(500);
  const directory = mkdtempSync(join(tmpdir(), 'source-warnings-'));
  try {
    const config = join(directory, 'tsconfig.json');
    writeFileSync(config, JSON.stringify({ ...editorConfigFor(join(ROOT, 'site.ts')), files }));
    using compiler = new Compiler(ROOT);
    expect(await warningsIn(await Project.open(compiler, config), files, ROOT)).toEqual([]);
  } finally {
    rmSync(directory, { recursive: true });
  }
});
