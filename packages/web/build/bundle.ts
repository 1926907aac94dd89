import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { build } from 'esbuild';

const SOURCES = join(import.meta.dirname, '../src');

/** Bundles the web console into `index.html` and its content-hashed assets. */
export async function bundlePage(): Promise<ReadonlyMap<string, Uint8Array>> {
  const { outputFiles, metafile } = await build({
    entryPoints: [join(SOURCES, 'main.tsx')],
    outdir: '/web',
    entryNames: '[name]-[hash]',
    chunkNames: '[name]-[hash]',
    assetNames: '[name]-[hash]',
    bundle: true,
    splitting: true,
    format: 'esm',
    target: 'es2022',
    minify: true,
    metafile: true,
    write: false,
    jsx: 'automatic',
    jsxImportSource: 'preact',
    loader: { '.svg': 'file' },
    legalComments: 'none',
    logLevel: 'silent',
  });
  const files = new Map(outputFiles.map(({ path, contents }) => [basename(path), contents]));
  // Lazy-loaded pages also count as entry points.
  const isMain = ({ entryPoint }: { readonly entryPoint?: string }) => entryPoint?.endsWith('/main.tsx') === true;
  const [script, found] = Object.entries(metafile.outputs).find(([, output]) => isMain(output)) ?? [];
  const preloads = (found?.imports ?? [])
    .filter(({ kind }) => kind === 'import-statement')
    .map(({ path }) => `<link rel="modulepreload" href="/web/${basename(path)}">`);
  const document = readFileSync(join(SOURCES, 'index.html'), 'utf8')
    .replace('SCRIPT', basename(script ?? ''))
    .replace('STYLE', basename(found?.cssBundle ?? ''))
    .replace('<!-- PRELOADS -->', preloads.join(''));
  return files.set('index.html', new TextEncoder().encode(document));
}
