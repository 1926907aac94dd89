import { copyFileSync, mkdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import type { GoRecipe } from '../recipe.ts';
import { SOURCES } from '../sources.ts';
import { pack } from './pack.ts';
import type { Place } from './place.ts';
import { requireProgram, runClient } from './program.ts';

/** Builds Go programs reproducibly, without embedding local paths. */
export async function makeGo(recipe: GoRecipe, { work, made }: Place): Promise<void> {
  await requireProgram('go', 'Go 1.27 or newer');
  if (recipe.cgo) await requireProgram('gcc', 'gcc and libc6-dev');
  for (const name of ['go.mod', 'go.sum']) copyFileSync(join(SOURCES, recipe.folder, name), join(work, name));
  const tree = join(work, 'tree');
  mkdirSync(join(tree, recipe.top ?? '.'), { recursive: true });
  const build = async (program: string, source: string, subcommand?: readonly string[]): Promise<void> => {
    const output = join(tree, recipe.top ?? '.', program);
    await runClient(goBuild(work, output, source, recipe, subcommand), {
      CGO_ENABLED: recipe.cgo ? '1' : '0',
      GOFLAGS: '',
    });
  };
  for (const [program, source] of Object.entries(recipe.programs)) await build(program, source);
  // Skip vet, which takes longer than the build.
  for (const [program, source] of Object.entries(recipe.tests ?? {})) {
    await build(program, source, ['test', '-c', '-vet=off']);
  }
  if (recipe.top === undefined) renameSync(join(tree, recipe.file), made);
  else await pack(tree, made);
}

/** Returns the command for one build. `-X` sets variables, and `-s -w` strip debug information. */
export function goBuild(
  directory: string,
  output: string,
  source: string,
  { variables = {}, tags = [], fastBuild }: Pick<GoRecipe, 'variables' | 'tags' | 'fastBuild'>,
  subcommand: readonly string[] = ['build'],
): readonly string[] {
  const set = Object.entries(variables).flatMap(([name, value]) => ['-X', `${name}=${value}`]);
  const flags = ['-mod=readonly', '-trimpath', '-buildvcs=false', '-ldflags', ['-s', '-w', ...set].join(' ')];
  const tagArgs = tags.length === 0 ? [] : ['-tags', tags.join(',')];
  const compilerArgs = fastBuild ? ['-gcflags', 'all=-l -dwarf=false'] : [];
  return ['go', '-C', directory, ...subcommand, ...flags, ...tagArgs, ...compilerArgs, '-o', output, source];
}
