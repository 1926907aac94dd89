import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, globSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Package, ROOT } from './packages.ts';

/** Tests, what only tests use, and what only this repository runs. */
export const LEFT_OUT = ['**/*.test.ts', '**/testing/**', '**/fixtures/**', 'build/generate.ts', 'build/reference.ts'];

/** Sources for browsers, which get them bundled (see web.ts). */
export const isForBrowsers = ({ folder }: Package, source: string): boolean =>
  folder === 'packages/web' && source === 'src';

const TSC = join(ROOT, 'node_modules/typescript/bin/tsc');
const WORK = join(ROOT, '.cache/publish');

/** Looks at the types of the whole workspace. Throws with the compiler's words. */
export const checkTypes = (): void => tsc(['-b']);

/** JavaScript and declarations of these packages, each in its own `dist` and laid out as its sources are. Types are not looked at. */
export function compile(packages: readonly Package[]): void {
  const out = join(WORK, 'out');
  const within = (patterns: readonly string[]): readonly string[] =>
    packages.flatMap((one) =>
      patterns.filter((pattern) => !isForBrowsers(one, pattern)).map((pattern) => join(ROOT, one.folder, pattern)),
    );
  const config = join(WORK, 'tsconfig.json');
  const content = {
    extends: join(ROOT, 'tsconfig.base.json'),
    compilerOptions: {
      composite: false,
      incremental: false,
      emitDeclarationOnly: false,
      sourceMap: false,
      allowImportingTsExtensions: false,
      rewriteRelativeImportExtensions: true,
      noCheck: true,
      typeRoots: [join(ROOT, 'node_modules/@types')],
      rootDir: ROOT,
      outDir: out,
    },
    files: packages.flatMap(exportedHelpers),
    include: within(['src', 'build', 'bin']),
    exclude: within(LEFT_OUT),
  };
  rmSync(out, { recursive: true, force: true });
  mkdirSync(WORK, { recursive: true });
  writeFileSync(config, JSON.stringify(content, null, 2));
  tsc(['-p', config]);
  for (const { folder } of packages) {
    if (existsSync(join(out, folder))) cpSync(join(out, folder), join(ROOT, folder, 'dist'), { recursive: true });
  }
}

/** A `testing` folder with an entry point is published: authors import it for the tests of their own roles. */
const exportedHelpers = ({ folder, manifest }: Package): readonly string[] =>
  Object.values(manifest.exports ?? {})
    .filter((source) => source.includes('/testing/'))
    .map((source) => join(ROOT, folder, dirname(source)))
    .flatMap((cwd) => globSync('**/*.ts', { cwd, exclude: ['**/*.test.ts'] }).map((name) => join(cwd, name)));

function tsc(words: readonly string[]): void {
  execFileSync(process.execPath, [TSC, ...words], { cwd: ROOT, stdio: ['ignore', 'inherit', 'inherit'] });
}
