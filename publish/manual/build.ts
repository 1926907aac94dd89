import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { ROOT } from '../packages.ts';
import { brokenLinks } from './check-links.ts';
import { navigationOf } from './navigation.ts';
import { collectManual } from './pages.ts';

const PROJECT = join(ROOT, '.cache/manual');
const BUILT = join(PROJECT, '.vitepress/dist');

/**
 * Builds the manual into `target`. The default is where a controller in this checkout looks for it.
 * @throws Error if a link is broken, in which case `target` is unchanged
 */
export function buildManual(target = join(ROOT, 'dist/manual')): string {
  writeProject();
  execFileSync(process.execPath, [join(ROOT, 'node_modules/vitepress/bin/vitepress.js'), 'build', PROJECT], {
    // With any other value, Vite would bundle Vue's development build.
    env: { ...process.env, NODE_ENV: 'production' },
    stdio: ['ignore', 2, 2],
  });
  const broken = brokenLinks(readFiles(BUILT));
  if (broken.length > 0) throw new Error(`The manual has broken links:\n${broken.join('\n')}`);
  rmSync(target, { recursive: true, force: true });
  cpSync(BUILT, target, { recursive: true });
  return target;
}

/** Gathers the pages, which are spread over the repository, into one VitePress project. */
function writeProject(): void {
  const manual = collectManual(ROOT);
  rmSync(PROJECT, { recursive: true, force: true });
  for (const [route, { markdown }] of manual.pages) write(`${route === '/' ? 'index' : route}.md`, markdown);
  for (const [route, source] of manual.images) cpSync(join(ROOT, source), join(PROJECT, 'public', route));
  cpSync(join(import.meta.dirname, 'mark.svg'), join(PROJECT, 'public/mark.svg'));
  cpSync(join(import.meta.dirname, 'theme'), join(PROJECT, '.vitepress/theme'), { recursive: true });
  // A computed import is left to Node. Vite's own bundler is too old for our tsconfig.
  write(
    '.vitepress/config.mjs',
    `const { manualConfig } = await import(String(${JSON.stringify(new URL('./config.ts', import.meta.url))}));
export default manualConfig(${JSON.stringify(navigationOf(manual))});\n`,
  );
}

function write(name: string, content: string): void {
  mkdirSync(dirname(join(PROJECT, name)), { recursive: true });
  writeFileSync(join(PROJECT, name), content);
}

const readFiles = (directory: string): ReadonlyMap<string, string> =>
  new Map(
    readdirSync(directory, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => join(entry.parentPath, entry.name))
      .map((path) => [relative(directory, path), readFileSync(path, 'utf8')]),
  );

if (import.meta.main) console.log(buildManual());
