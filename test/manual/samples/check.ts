import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Compiler } from '../../../packages/compiler/src/types/compiler.ts';
import { editorConfigFor } from '../../../packages/compiler/src/types/config.ts';
import { type Diagnostic, findingOf } from '../../../packages/compiler/src/types/finding.ts';
import { Project } from '../../../packages/compiler/src/types/project.ts';
import { ROOT } from '../../runner/files.ts';
import { completeSample } from './complete.ts';
import type { Sample } from './extract.ts';

/** Maps each export of the bundled roles and the SDK to its package. If both have a name, the SDK wins. */
function findExporters(): ReadonlyMap<string, string> {
  const entryPoints = [...globSync('roles/*/src/index.ts', { cwd: ROOT }), 'packages/roles/src/index.ts'];
  return new Map(
    entryPoints.flatMap((file) =>
      [...readFileSync(join(ROOT, file), 'utf8').matchAll(/^export (?:type )?\{([^}]*)\}/gm)]
        .flatMap(([, names = '']) => names.match(/\w+(?=\s*(,|$))/g) ?? [])
        .map((name) => [name, `@rolecall/${file.split('/')[1]}`] as const),
    ),
  );
}

/** Type-checks samples with the settings for sites, and returns the errors as `PAGE:LINE: MESSAGE`. */
export async function checkSamples(samples: readonly Sample[]): Promise<readonly string[]> {
  mkdirSync(join(ROOT, '.cache'), { recursive: true });
  const directory = mkdtempSync(join(ROOT, '.cache/samples-'));
  try {
    const exporters = findExporters();
    const files = samples.map((sample) => {
      const file = join(directory, sample.page, sample.file);
      mkdirSync(dirname(file), { recursive: true });
      // Fail if two samples have the same name, because only one of them would be checked.
      writeFileSync(file, completeSample(sample, exporters), { flag: 'wx' });
      return file;
    });
    return await checkFiles(directory, files);
  } finally {
    rmSync(directory, { recursive: true });
  }
}

/** Checks only these files. Running tsc would also check every role that they import. */
async function checkFiles(directory: string, files: readonly string[]): Promise<readonly string[]> {
  const config = join(directory, 'tsconfig.json');
  writeFileSync(join(directory, 'site.json'), JSON.stringify(editorConfigFor(config)));
  // The added imports do not distinguish types from values.
  const compilerOptions = { verbatimModuleSyntax: false };
  writeFileSync(config, JSON.stringify({ extends: './site.json', compilerOptions, files }));
  using compiler = new Compiler(directory);
  const project = await Project.open(compiler, config);
  const requests = ['getSyntacticDiagnostics', 'getSemanticDiagnostics'].map((method) =>
    project.ask<readonly Diagnostic[] | null>(method, { files }),
  );
  return (await Promise.all(requests))
    .flatMap((diagnostics) => diagnostics ?? [])
    .map((diagnostic) => findingOf(diagnostic, directory))
    .map(({ at, message }) => `${at?.file.replace(/(?<=\.md)\/.*/, '')}:${at?.line}: ${message}`);
}
